//! Connects the reducers of `page_state`, which does not depend on Yew, to `use_reducer`.

use std::ops::Deref;
use std::rc::Rc;

use yew::{Reducible, UseReducerDispatcher, UseReducerHandle};

use crate::state::highlight::{Highlight, HighlightAction};
use crate::state::session::{Session, SessionAction};
use crate::state::teach::results::{self, Results};
use crate::state::view::{View, ViewAction};

/// Reads a state, and dispatches its actions.
pub type Handle<T> = UseReducerHandle<Store<T>>;

/// Dispatches a state's actions. As a property, it does not change with the state.
pub type Dispatcher<T> = UseReducerDispatcher<Store<T>>;

/// A state of `page_state`, wrapped so that this crate can implement [`Reducible`] for it.
#[derive(Default, PartialEq)]
pub struct Store<T>(Rc<T>);

impl<T> Store<T> {
    /// Wraps the initial state.
    pub fn new(state: T) -> Self {
        Store(Rc::new(state))
    }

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
    type Action = SessionAction;

    fn reduce(self: Rc<Self>, action: Self::Action) -> Rc<Self> {
        self.apply(Session::reduce, action)
    }
}

impl Reducible for Store<View> {
    type Action = ViewAction;

    fn reduce(self: Rc<Self>, action: Self::Action) -> Rc<Self> {
        self.apply(View::reduce, action)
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
