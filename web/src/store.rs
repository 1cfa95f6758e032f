//! Connects the state of `page_state`, which does not depend on Yew, to the components.

use std::cell::RefCell;
use std::ops::Deref;
use std::rc::Rc;

use yew::prelude::*;

use crate::state::Ptr;
use crate::state::highlight::{Highlight, HighlightAction};
use crate::state::page::{Effect, Message, Page, update};
use crate::state::session::{Session, SessionAction};
use crate::state::teach::results::{self, Results};
use crate::state::view::{View, ViewAction};

/// Reads a state.
pub type Handle<T> = UseReducerHandle<Store<T>>;

/// Dispatches the actions of the highlighted field.
pub type HighlightDispatcher = UseReducerDispatcher<Store<Highlight>>;

/// Dispatches one type of action to the page. As a property, it does not change with the state.
pub type Dispatcher<A> = Ptr<Dispatch<A>>;

/// See [`Dispatcher`].
pub struct Dispatch<A>(Callback<A>);

impl<A> Dispatch<A> {
    /// Applies an action, and performs its effects.
    pub fn dispatch(&self, action: A) {
        self.0.emit(action);
    }
}

/// The ways into and out of the page's [`update`].
pub struct Channels {
    pub send: Callback<Message>,
    pub session: Dispatcher<SessionAction>,
    pub view: Dispatcher<ViewAction>,
    /// Performs the effects. The root component sets it whenever it renders.
    pub perform: Rc<RefCell<Callback<Effect>>>,
}

/// Owns the page's state. Its parts have separate handles, so that a component renders only for those that it takes.
#[hook]
pub fn use_page<F: FnOnce() -> Page>(initial: F) -> (Handle<Session>, Handle<View>, Rc<Channels>) {
    let page = use_mut_ref(initial);
    let session = use_reducer(|| Store(page.borrow().session().clone()));
    let view = use_reducer(|| Store(page.borrow().view().clone()));
    let channels = use_memo((), |()| {
        let perform = Rc::<RefCell<Callback<Effect>>>::default();
        let (session, view, performer) = (session.dispatcher(), view.dispatcher(), perform.clone());
        let send = Callback::from(move |message| {
            let effects = update(&mut page.borrow_mut(), message);
            session.dispatch(page.borrow().session().clone());
            view.dispatch(page.borrow().view().clone());
            let perform = performer.borrow().clone();
            effects.into_iter().for_each(|effect| perform.emit(effect));
        });
        let session = Ptr::new(Dispatch(send.reform(Message::Session)));
        Channels { session, view: Ptr::new(Dispatch(send.reform(Message::View))), send, perform }
    });
    (session, view, channels)
}

/// A state of `page_state`, wrapped so that this crate can implement [`Reducible`] for it.
#[derive(Default, PartialEq)]
pub struct Store<T>(Rc<T>);

impl<T> Store<T> {
    /// Runs a reducer. If that returns the same `Rc`, so does this, and Yew does not render.
    fn apply<A>(self: Rc<Self>, reduce: fn(Rc<T>, A) -> Rc<T>, action: A) -> Rc<Self> {
        let next = reduce(self.0.clone(), action);
        if Rc::ptr_eq(&next, &self.0) { self } else { Rc::new(Store(next)) }
    }
}

impl<T> Deref for Store<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl Reducible for Store<Session> {
    type Action = Rc<Session>;

    fn reduce(self: Rc<Self>, next: Self::Action) -> Rc<Self> {
        self.apply(|_, next| next, next)
    }
}

impl Reducible for Store<View> {
    type Action = Rc<View>;

    fn reduce(self: Rc<Self>, next: Self::Action) -> Rc<Self> {
        self.apply(|_, next| next, next)
    }
}

impl Reducible for Store<Highlight> {
    type Action = HighlightAction;

    fn reduce(self: Rc<Self>, action: Self::Action) -> Rc<Self> {
        self.apply(Highlight::reduce, action)
    }
}

impl Reducible for Store<Results> {
    type Action = results::Action;

    fn reduce(self: Rc<Self>, action: Self::Action) -> Rc<Self> {
        self.apply(Results::reduce, action)
    }
}
