//! The page: Yew views of a cluster that runs in a worker. It reaches the engine only through `protocol`.

mod address;
mod app;
mod components;
mod dom;
mod effects;
mod evidence;
mod frame;
mod highlight;
mod host;
mod keys;
mod learn;
mod links;
mod state;
mod store;
mod teach;
mod ui;
mod views;

/// The heap that is reserved at startup, in bytes. Unused pages cost nothing.
const HEAP: usize = 12 << 20;

fn main() {
    yew::set_custom_panic_hook(Box::new(|panic| {
        console_error_panic_hook::hook(panic);
        host::report_panic(&panic.to_string());
    }));
    // Grow the memory once, because each growth can trigger a garbage collection in the middle of a frame.
    drop(std::hint::black_box(Vec::<u8>::with_capacity(HEAP)));
    host::pending::watch_renderer();
    effects::start();
    // A new worker gets its messages only between this thread's tasks, so yield to start the cluster before rendering.
    host::timeout(0, draw).forget();
}

fn draw() {
    let root = gloo::utils::document().get_element_by_id("app").expect("index.html has #app");
    yew::Renderer::<app::App>::with_root(root).render();
}
