//! The page: views of a world that runs in a worker. Yew draws; the engine is only spoken to through `protocol`.

mod actions;
mod app;
mod components;
mod effects;
mod host;
mod keys;
mod layout;
mod query;
mod receive;
mod state;
mod teach;
mod ui;
mod views;

use protocol::Config;
use protocol::host::Boot;

/// What the page will need, bytes; what is not used of it costs nothing.
const HEAP: usize = 12 << 20;

fn main() {
    console_error_panic_hook::set_once();
    // The memory grows once, not page by page: each time a browser thinks of collecting garbage, in the middle of a frame.
    drop(std::hint::black_box(Vec::<u8>::with_capacity(HEAP)));
    let boot = protocol::encode(&Boot { config: Config::page(), ..Boot::default() });
    host::pending::watch_renderer();
    host::start(&boot, !state::address::embedded());
    // The world begins while the page is drawn: the browser gives a new worker its messages between this thread's tasks.
    host::timeout(0, draw).forget();
}

fn draw() {
    let root = gloo::utils::document().get_element_by_id("app").expect("index.html has #app");
    yew::Renderer::<app::App>::with_root(root).render();
}
