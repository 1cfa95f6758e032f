//! Connects the state of `page_state`, which does not depend on Yew, to the components.

use std::cell::{OnceCell, RefCell};
use std::ops::Deref;
use std::rc::Rc;

use yew::prelude::*;

use crate::state::highlight::Highlight;
use crate::state::page::{Effect, Message, Page, update};
use crate::state::session::Session;
use crate::state::view::View;

/// Reads a part of the state.
pub type Handle<T> = UseReducerHandle<Store<T>>;

/// Replaces a part of the state.
pub type Setter<T> = UseReducerDispatcher<Store<T>>;

/// Sends messages to the page. As a property, it does not change with the state.
#[derive(Clone)]
pub struct Dispatcher(Rc<Owner>);

struct Owner {
    page: RefCell<Page>,
    perform: fn(&Dispatcher, Effect),
    setters: OnceCell<(Setter<Session>, Setter<View>, Setter<Highlight>)>,
}

impl PartialEq for Dispatcher {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Dispatcher {
    /// Applies a message, and performs its effects. An effect that has its result at once is applied before the next.
    pub fn dispatch(&self, message: impl Into<Message>) {
        let effects = update(&mut self.0.page.borrow_mut(), message.into());
        self.publish(effects);
    }

    fn publish(&self, effects: Vec<Effect>) {
        let Owner { page, perform, setters } = &*self.0;
        let (session, view, highlight) = setters.get().expect("they are set before the first message");
        session.dispatch(page.borrow().session().clone());
        view.dispatch(page.borrow().view().clone());
        highlight.dispatch(page.borrow().highlight().clone());
        effects.into_iter().for_each(|effect| perform(self, effect));
    }
}

/// Owns the page's state. Its parts have separate handles, so that a component renders only for those that it takes.
#[hook]
pub fn use_page(
    highlight: Setter<Highlight>,
    load: fn() -> (Page, Vec<Effect>),
    perform: fn(&Dispatcher, Effect),
) -> (Handle<Session>, Handle<View>, Dispatcher) {
    let start = use_memo((), |()| {
        let (page, effects) = load();
        (
            Dispatcher(Rc::new(Owner { page: page.into(), perform, setters: OnceCell::new() })),
            RefCell::new(effects),
        )
    });
    let dispatcher = start.0.clone();
    let session = use_reducer(|| Store(dispatcher.0.page.borrow().session().clone()));
    let view = use_reducer(|| Store(dispatcher.0.page.borrow().view().clone()));
    dispatcher.0.setters.get_or_init(|| (session.dispatcher(), view.dispatcher(), highlight));
    use_effect_with((), move |()| start.0.publish(start.1.take()));
    (session, view, dispatcher)
}

/// A part of the state, wrapped so that this crate can implement [`Reducible`] for it.
#[derive(Default, PartialEq)]
pub struct Store<T>(Rc<T>);

impl<T> Deref for Store<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> Reducible for Store<T> {
    type Action = Rc<T>;

    /// Returns itself for the same `Rc`, so that Yew does not render.
    fn reduce(self: Rc<Self>, next: Rc<T>) -> Rc<Self> {
        if Rc::ptr_eq(&next, &self.0) { self } else { Rc::new(Store(next)) }
    }
}
