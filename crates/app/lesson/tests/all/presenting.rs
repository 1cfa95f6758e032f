//! Gives a presentation in the page's state, with a stand-in for the worker that arrives at once.

use page_state::highlight::Highlight;
use page_state::learn::course::Course;
use page_state::learn::{LessonSource, LinkedLesson};
use page_state::page::{Effect, EffectResult, Message, Page, SlideIntent, update};
use page_state::view::{ClusterView, View};
use protocol::slides::{Deck, Script};
use protocol::teach::JobResult;
use protocol::worker::{self, Cause, ClusterKind, Request, Start};
use protocol::{Event, RunProgress, ViewKind, host};

/// What decides the screen: the cluster's position, and what is open, selected and highlighted.
type Screen = (u64, ViewKind, ClusterView, Highlight);

struct Hall<'a> {
    page: Page,
    deck: &'a Deck,
}

fn response(event: u64, kind: Option<ClusterKind>) -> worker::Message {
    let head = host::head(&RunProgress { event, ..RunProgress::default() });
    worker::Message::Response(worker::Response {
        bytes: [&head[..], &protocol::encode(&Vec::<Event>::new())].concat().into(),
        cause: if kind.is_some() { Cause::Started } else { Cause::Update },
        newest: event,
        sequence: 0,
        replayed_at: None,
        start: kind.map(|kind| Box::new(Start { kind, ..Start::default() })),
    })
}

impl Hall<'_> {
    /// Loads the page at the slide with this index.
    fn at<'a>(script: &Script, deck: &'a Deck, index: usize) -> Hall<'a> {
        let source = LessonSource::Slide(script.clone(), index);
        let link = LinkedLesson { source, is_shared: false, is_presented: false };
        let mut hall = Hall { page: Page::new(View::new("", ""), Course::default(), Some(link)).0, deck };
        hall.send(vec![response(0, Some(ClusterKind::Own))]);
        hall
    }

    fn send(&mut self, message: impl Into<Message>) {
        for effect in update(&mut self.page, message.into()) {
            match effect {
                Effect::Jobs(_, purpose) => self
                    .send(EffectResult::Jobs(vec![Ok(JobResult::Present(Ok(self.deck.clone())))], purpose)),
                Effect::Post(Request::Present { .. }) => {
                    self.send(vec![response(0, Some(ClusterKind::Presentation))])
                }
                Effect::Post(Request::Seek { event, .. }) => {
                    self.send(vec![response(event, None), worker::Message::Arrived])
                }
                _ => {}
            }
        }
    }

    fn screen(&self) -> Screen {
        let (view, event) = (self.page.view(), self.page.session().progress.event);
        (event, view.view_kind, view.cluster.clone(), (**self.page.highlight()).clone())
    }
}

/// Asserts that each slide is the same, whether it is reached forwards, backwards or directly.
pub fn assert_any_route_gives_the_same(script: &Script, deck: &Deck) {
    let direct: Vec<Screen> = (0..deck.slides.len()).map(|n| Hall::at(script, deck, n).screen()).collect();
    let mut hall = Hall::at(script, deck, 0);
    for (n, (screen, slide)) in direct.iter().zip(&deck.slides).enumerate() {
        assert_eq!((screen.0, screen.1), (slide.position.event, slide.figure.kind), "slide {n}");
        assert_eq!(&hall.screen(), screen, "slide {n}, forwards");
        hall.send(SlideIntent::Forward);
    }
    for (n, screen) in direct.iter().enumerate().rev() {
        assert_eq!(&hall.screen(), screen, "slide {n}, backwards");
        hall.send(SlideIntent::Back);
    }
}
