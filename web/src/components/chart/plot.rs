//! Keeps a uPlot instance in step with a chart's data.

use std::rc::Rc;

use i18n::T;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::host::Hooks;
use crate::host::chart::{self, LineStyle, MarkStyle, Plot, Style};
use crate::state::components::chart::{ChartData, Unit, format_time};

/// Draws `data` in the element of `node`, and returns the index of the sample under the cursor.
#[hook]
pub fn use_plot(node: &NodeRef, t: T, group: &AttrValue, data: &Rc<ChartData>) -> Option<usize> {
    let cursor = use_state_eq(|| None);
    let plotter = use_state(|| None);
    let plot = use_mut_ref(|| None::<Plot>);
    let loaded = plotter.setter();
    use_effect_with((), move |()| chart::load(move |module| loaded.set(Some(module))));

    let options = (plotter.is_some(), t, data.unit, group.clone());
    let (node, setter, opened) = (node.clone(), cursor.setter(), plot.clone());
    use_effect_with(options.clone(), move |&(_, t, unit, ref group)| {
        let time = Closure::<dyn Fn(f64) -> String>::new(format_time);
        let value = Closure::<dyn Fn(f64) -> String>::new(move |value| unit.format(t, value));
        let moved = Closure::<dyn Fn(Option<usize>)>::new(move |index| setter.set(index));
        let hooks = Hooks::new()
            .value("group", group.as_str())
            .function("formatTime", time.as_ref().unchecked_ref())
            .function("formatValue", value.as_ref().unchecked_ref())
            .function("cursor", moved.as_ref().unchecked_ref());
        *opened.borrow_mut() =
            plotter.as_ref().zip(node.cast()).map(|(plotter, host)| plotter.open(&host, &hooks.js()));
        move || {
            opened.take().inspect(Plot::dispose_plot);
            drop((time, value, moved));
        }
    });
    use_effect_with((options, data.clone()), move |(_, data)| {
        if let Some(plot) = &*plot.borrow() {
            let values = data.series.iter().flat_map(|s| (0..data.times.len()).map(|index| s.at(index)));
            plot.update(&style(data), &data.times, &values.collect::<Vec<_>>());
        }
    });
    cursor.filter(|index| *index < data.times.len())
}

fn style(data: &ChartData) -> Style {
    let lines =
        data.series.iter().map(|s| LineStyle { color: s.color_variable(), dash: s.stroke.pattern().1 });
    Style {
        lines: lines.collect(),
        marks: data.visible_marks().map(|m| MarkStyle { time: m.time, symbol: m.kind.symbol() }).collect(),
        threshold: data.threshold.as_ref().map(|threshold| threshold.value),
        min_top: data.min_top,
        whole: matches!(data.unit, Unit::Count | Unit::Bytes | Unit::BytesPerSecond),
    }
}
