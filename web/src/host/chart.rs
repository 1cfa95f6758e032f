//! Bindings to `web/js/chart.ts`, which draws time series. It is loaded on first use.

use js_sys::Promise;
use serde::Serialize;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope, js_name = plotter)]
    fn plotter() -> Promise;

    /// The loaded module.
    pub type Plotter;
    /// Creates an empty plot that fills `host`. `hooks` is a `PlotHooks`.
    #[wasm_bindgen(method)]
    pub fn open(this: &Plotter, host: &web_sys::HtmlElement, hooks: &JsValue) -> Plot;

    /// A uPlot instance.
    pub type Plot;
    #[wasm_bindgen(method, js_name = update)]
    fn update_values(this: &Plot, style: JsValue, times: &[f64], values: &[f64]);
    /// Removes the plot. Its hooks are not called again.
    #[wasm_bindgen(method, js_name = dispose)]
    pub fn dispose_plot(this: &Plot);
}

/// Everything in a plot but the samples.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Style {
    pub lines: Vec<LineStyle>,
    pub marks: Vec<MarkStyle>,
    pub threshold: Option<f64>,
    pub min_top: f64,
    /// Whether the y axis has only whole numbers.
    pub whole: bool,
}

/// The colour and pattern of a line.
#[derive(Serialize)]
pub struct LineStyle {
    /// The name of a CSS variable.
    pub color: String,
    /// Alternating lengths of dashes and gaps, in px.
    pub dash: &'static [u8],
}

/// A vertical line at a virtual time in seconds, with its symbol.
#[derive(Serialize)]
pub struct MarkStyle {
    pub time: f64,
    pub symbol: &'static str,
}

/// Loads the module.
pub fn load(done: impl FnOnce(Plotter) + 'static) {
    super::then(plotter(), |plotter| done(plotter.unchecked_into()));
}

impl Plot {
    /// Replaces the samples. `values` holds one line after the other, each as long as `times`.
    pub fn update(&self, style: &Style, times: &[f64], values: &[f64]) {
        let style = serde_wasm_bindgen::to_value(style).expect("a style has only JSON values");
        self.update_values(style, times, values);
    }
}
