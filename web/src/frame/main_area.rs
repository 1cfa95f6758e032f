//! The view's card: its head, the view at the size that remains, and its footer.

use i18n::terms;
use yew::prelude::*;

use super::navigation::ViewMenu;
use super::transport::Transport;
use crate::components::api_servers;
use crate::components::size::use_size;
use crate::components::upload;
use crate::effects::query::{self, use_query};
use crate::state::inspected::Inspected;
use crate::state::session::{Lifecycle, Session};
use crate::state::view::View;
use crate::store::Handle;
use crate::ui::Ui;
use crate::views;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
    pub inspected: Inspected,
    /// Whether the view's name opens the list of views.
    pub has_menu: bool,
    /// Whether it may have its footer.
    pub has_footer: bool,
}

#[component(MainArea)]
pub fn main_area(Props { ui, session, view, inspected, has_menu, has_footer }: &Props) -> Html {
    let node = use_node_ref();
    let size = use_size(&node);
    let (t, kind) = (ui.t, view.view_kind);
    let requests = use_query(view.shows_request().then(query::user_requests)).found().unwrap_or_default();
    let target = view.drop_target();
    html! {
        <main
            class={classes!("card", "main", view.frame.in_picture.then_some("in-picture"))}
            data-shows={kind.id()}
            inert={session.lifecycle == Lifecycle::Reopening}
            data-drop={target.as_ref().map(|target| upload::hint(ui, target))}
            ondrop={target.map(|target| upload::on_drop(ui, target))}
        >
            <div class="view-column">
                <header class="card-head view-head">
                    if *has_menu { <ViewMenu ui={ui.clone()} current={kind} /> }
                    { super::command::line(ui, session, view) }
                </header>
                { api_servers::bar(ui, session, view, requests) }
                <section
                    class="view"
                    id="region-main"
                    ref={node}
                    tabindex="-1"
                    aria-label={t.s(terms::view(kind))}
                >
                    <h2 class="visually-hidden">{ t.s(terms::view(kind)) }</h2>
                    if let Some(size) = size { { views::main(ui, session, view, inspected, size) } }
                </section>
            </div>
            if *has_footer { <Transport ui={ui.clone()} session={session.clone()} view={view.clone()} /> }
        </main>
    }
}
