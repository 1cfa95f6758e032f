//! Plays a sequence of movements. CSS animates each one, so a component renders once per movement and not per frame.
//!
//! The next movement starts on `animationend`. What they show has already happened in the cluster, so ending the
//! sequence early loses nothing.

use gloo::events::{EventListener, EventListenerOptions};
use yew::prelude::*;

use crate::state::components::motion::{Point, point_on};
use crate::state::ptr::Ptr;

/// The duration of a movement, and the limit for a sequence, in ms.
const HOP_MS: usize = 300;
const SEQUENCE_MS: usize = 1500;
/// The number of intervals in `@keyframes travel`.
const INTERVALS: usize = 8;

/// The movement in progress.
#[derive(Clone, PartialEq)]
pub struct Moving<F> {
    frames: Ptr<Vec<F>>,
    index: usize,
    advance: Callback<AnimationEvent>,
}

impl<F> Moving<F> {
    pub fn frame(&self) -> &F {
        &self.frames[self.index]
    }

    /// Wraps the movement's tokens. It ends with their animation.
    pub fn stage(&self, tokens: Html) -> Html {
        let style = format!("--hop:{}ms", HOP_MS.min(SEQUENCE_MS / self.frames.len()));
        // A new element starts its animations again.
        let key = format!("{:p}", self.frame());
        html! {
            <>
                <div {key} class="moving" aria-hidden="true" {style} onanimationend={&self.advance}>
                    { tokens }
                </div>
            </>
        }
    }
}

fn is_wanted() -> bool {
    let reduced = gloo::utils::window().match_media("(prefers-reduced-motion: reduce)").ok().flatten();
    !gloo::utils::document().hidden() && reduced.is_none_or(|query| !query.matches())
}

/// Plays the frames that `plan` returns whenever `key` changes. It is given the `state` of the previous render,
/// and whether that was moving.
///
/// A new sequence replaces the one in progress, and any key or click ends it. With reduced motion, nothing is played.
#[hook]
pub fn use_motion<K, S, F, P>(key: K, state: S, plan: P) -> Option<Moving<F>>
where
    K: PartialEq + 'static,
    S: 'static,
    F: 'static,
    P: FnOnce(&S, bool) -> Vec<F>,
{
    let previous = use_mut_ref(|| None::<(S, bool)>);
    let frames = use_memo(key, |_| {
        let last = previous.take().filter(|_| is_wanted());
        Ptr::new(last.map(|(state, was_moving)| plan(&state, was_moving)).unwrap_or_default())
    });
    let (frames, played) = ((*frames).clone(), use_state(|| (Ptr::<Vec<F>>::default(), 0)));
    let index = if played.0 == frames { played.1 } else { 0 };
    let active = Some(frames).filter(|frames| index < frames.len());
    previous.replace(Some((state, active.is_some())));

    let setter = played.setter();
    use_effect_with(active.clone(), move |active| {
        let listeners = active.as_ref().map(|frames| {
            ["keydown", "pointerdown", "visibilitychange"].map(|name| {
                let (setter, frames) = (setter.clone(), frames.clone());
                let finish = move |_: &Event| setter.set((frames.clone(), usize::MAX));
                EventListener::new_with_options(
                    &gloo::utils::window(),
                    name,
                    EventListenerOptions::run_in_capture_phase(),
                    finish,
                )
            })
        });
        move || drop(listeners)
    });
    active.map(|frames| {
        let next = (frames.clone(), index + 1);
        Moving { frames, index, advance: Callback::from(move |_| played.set(next.clone())) }
    })
}

/// Returns the style of a token that travels along a line at an even speed, or rests at its end.
pub fn travel(points: &[Point]) -> String {
    let stop = |index| {
        let (x, y) = point_on(points, index as f64 / INTERVALS as f64);
        format!("--p{index}:{x:.0}px {y:.0}px;")
    };
    (0..=INTERVALS).map(stop).collect()
}
