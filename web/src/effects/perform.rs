//! Performs the effects of the page's [`update`](crate::state::page::update).

use js_sys::{Array, Promise};
use protocol::worker::Request;
use wasm_bindgen::prelude::*;

use super::{editor, jobs, prefs, query, snapshot, storage, terminals, worker};
use crate::state::components::documents::DocumentAction;
use crate::state::components::notice::Topic;
use crate::state::frame::connection;
use crate::state::learn::course::{Course, CourseAction};
use crate::state::page::{Effect, EffectResult, FocusTarget, LinkTarget, Page};
use crate::state::ptr::Ptr;
use crate::state::session::{SessionAction, Share};
use crate::state::teach::results;
use crate::state::view::frame::FrameAction;
use crate::state::view::{Environment, View, ViewAction};
use crate::store::Dispatcher;
use crate::{address, dom, host};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn download(name: &str, bytes: &[u8]);
    /// Resolves to the texts of the built-in lessons.
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn lessons() -> Promise;
    /// Resolves to the reason if it fails.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = savePicture)]
    fn save_picture(name: &str) -> Promise;
    /// Reverses [`host::pack`]. Resolves to null if the input is damaged.
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn unpack(packed: &str) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = linkTo)]
    fn link_to(payload: &str) -> String;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = clearClassFiles)]
    fn clear_class();
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn reload();
}

/// Returns the state that the URL and the browser's storage describe, and its first effects.
pub fn load_page() -> (Page, Vec<Effect>) {
    let (lang, window) = (prefs::lang(), dom::window_size());
    let environment =
        Environment { lang, window, is_embedded: host::embedded(), has_links: host::has_links() };
    let view = address::read(View { environment, frame: prefs::saved_frame(), ..editor::initial_view() });
    Page::new(view, Course::load(storage::pref), address::linked_lesson())
}

/// Passes the workers' messages to the page, for its lifetime.
pub fn listen(page: &Dispatcher) {
    let (cluster, file) = (page.clone(), page.clone());
    worker::listen(move |messages| cluster.dispatch(messages));
    snapshot::listen(move |message| file.dispatch(message));
}

/// Performs an effect, and passes its result to the page.
pub fn perform(page: &Dispatcher, effect: Effect) {
    let page = page.clone();
    match effect {
        Effect::Send(command) => worker::send(&command),
        Effect::Post(request) => worker::post(&request),
        Effect::Stop => worker::stop(),
        Effect::CatchUp(relay) => {
            worker::post(&Request::CatchUp { time: connection::virtual_time(&relay, host::date()) })
        }
        Effect::Deliver(origin, id, result) => query::deliver(origin, id, result),
        Effect::OpenSnapshot(file, is_other) => {
            let file = file.downcast_ref().expect("an upload has the browser's file");
            if is_other { snapshot::open_other(file) } else { snapshot::open(file) }
        }
        Effect::Snapshot(Some(request)) => snapshot::request(&request),
        Effect::Snapshot(None) => snapshot::close(),
        Effect::Jobs(all, purpose) => {
            jobs::run(&all, move |outcomes| page.dispatch(EffectResult::Jobs(outcomes, purpose)))
        }
        Effect::Terminals(effect) => terminals::perform(&page, effect),
        Effect::After(ms, result) => _ = host::timeout(ms, move || page.dispatch(result)).forget(),
        Effect::Catalog(lang) => {
            host::learn::load_catalog(lang, move |all| page.dispatch(EffectResult::Catalog(Ptr::new(all))))
        }
        Effect::Lessons(purpose) => host::then(lessons(), move |list| {
            let files = Array::from(&list).iter().filter_map(|text| text.as_string()).collect();
            page.dispatch(EffectResult::Lessons(files, purpose))
        }),
        Effect::Unpack(packed, link) => host::then(unpack(&packed), move |text| {
            page.dispatch(EffectResult::Unpacked(text.as_string(), link))
        }),
        Effect::Assignments(change) => {
            let (all, is_unstored) = storage::assignments(change);
            page.dispatch(SessionAction::Course(CourseAction::Assign(all)));
            if is_unstored {
                page.dispatch(SessionAction::Notify(Topic::AssignmentUnsaved, String::new()));
            }
        }
        Effect::Library(change) => {
            let (all, is_stored) = storage::library(change);
            page.dispatch(EffectResult::Library(all, is_stored));
        }
        Effect::LoadClass => {
            let accepted = storage::pref(results::ACCEPTED_PREF).unwrap_or_default();
            let digests = accepted.split_whitespace().map(String::from).collect();
            page.dispatch(results::ResultsAction::Accept(digests, true));
            host::files::load_class(move |files| page.dispatch(results::ResultsAction::Add(files)))
        }
        Effect::ClearClass => clear_class(),
        Effect::Store(name, value) => _ = storage::set_pref(name, &value),
        Effect::PersistStorage => storage::persist(),
        Effect::DiscardText => {
            page.dispatch(ViewAction::Editor(DocumentAction::Replace(editor::initial_view().editor.into())));
            terminals::forget();
        }
        Effect::AddDraft(add, text) => add.call(text),
        Effect::Download(name, bytes) => download(&name, &bytes),
        Effect::SavePicture(name) => host::then(save_picture(&name), move |failure| {
            page.dispatch(FrameAction::Picture(false));
            if let Some(reason) = failure.as_string() {
                page.dispatch(SessionAction::Notify(Topic::PictureFailed, reason));
            }
        }),
        Effect::ReserveCopy => host::reserve_copy(),
        Effect::Copy(LinkTarget::Cluster(payload)) => copy(page, link_to(&payload)),
        Effect::Copy(LinkTarget::Lesson(id)) => copy(page, format!("{}#lesson={id}", host::place())),
        Effect::Copy(LinkTarget::Exercise(text)) => host::then(host::pack(&text), move |packed| {
            copy(page, format!("{}#pack={}", host::place(), packed.as_string().unwrap_or_default()))
        }),
        Effect::Copy(LinkTarget::Url(url)) => copy(page, url),
        Effect::Focus(FocusTarget::View) => _ = dom::focus("#region-main"),
        Effect::Focus(FocusTarget::Primary) => dom::focus_primary(),
        Effect::Focus(FocusTarget::NextPrimary) => _ = host::timeout(0, dom::focus_primary).forget(),
        Effect::Focus(FocusTarget::Terminal) => _ = host::timeout(0, || terminals::focus(1)).forget(),
        Effect::Reload => reload(),
    }
}

fn copy(page: Dispatcher, url: String) {
    page.dispatch(SessionAction::Shared(Share::Uncopied(url.clone())));
    host::then(host::copy_reserved(&url), move |copied| {
        if copied.is_truthy() {
            page.dispatch(SessionAction::Shared(Share::Link(url)));
        } else {
            dom::focus(".notice[data-link] input");
        }
    });
}
