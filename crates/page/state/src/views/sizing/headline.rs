//! The headline of the Sizing view: the answer of the selected run, or why there is none.

use i18n::headline::{Headline, Tone};
use i18n::sizing::{self, period};
use i18n::{T, msg, say, size};

use super::{Interruption, Question, RunStatus, Sizing, SizingRun};

impl Sizing {
    /// Answers the selected question. The main sentence is about what the chart shows.
    pub fn headline(&self, t: T) -> Headline {
        let Some(run) = self.shown() else {
            return Headline::new(Tone::Plain, t.s(msg::SIZING_QUESTION), t.s(msg::SIZING_INTRODUCTION));
        };
        let report = match &run.status {
            RunStatus::Done { report, .. } => report,
            RunStatus::Interrupted(why, _) => return interruption(t, why),
            RunStatus::Running(_) => {
                let rest = measured_size(t, run).unwrap_or_else(|| t.s(msg::SIZING_NO_SAMPLES).into());
                return Headline::new(Tone::Plain, t.s(msg::SIZING_RUNNING), rest);
            }
        };
        let (summary, projection) = (&report.measured.summary, &report.projected.requested);
        let (measured, projected) =
            (measured_size(t, run).unwrap_or_default(), sizing::growth(t, projection));
        let [lead, rest] = match self.question {
            Question::Size if self.shows_projection() => [projected, measured],
            Question::Size => [measured, projected],
            Question::Writes => sizing::writes(t, summary),
            Question::FanOut => sizing::fan_out(t, summary),
            Question::Reads => sizing::reads(t, summary),
            Question::Latency => sizing::latency(t, summary),
        };
        let lead = match self.compared() {
            Some(_) => format!("{}: {lead}", say!(t, msg::SIZING_RUN_NAME, n = run.number)),
            None => lead,
        };
        Headline::new(Tone::Plain, lead, rest)
    }
}

fn measured_size(t: T, run: &SizingRun) -> Option<String> {
    let last = run.samples().last()?;
    let text = if run.plan.divisor > 1 { msg::SIZING_SIZE_SCALED } else { msg::SIZING_SIZE };
    Some(say!(t, text, size = size(last.db_size_bytes), time = period(t, last.seconds.into())))
}

fn interruption(t: T, why: &Interruption) -> Headline {
    let (tone, lead) = match why {
        Interruption::Cancelled => (Tone::Warning, t.s(msg::SIZING_CANCELLED).into()),
        Interruption::Failed(_) => (Tone::Failure, t.s(msg::SIZING_FAILED).into()),
        Interruption::OutOfMemory { bytes } => {
            (Tone::Failure, say!(t, msg::SIZING_OUT_OF_MEMORY, size = size(*bytes)))
        }
    };
    Headline::new(tone, lead, t.s(msg::SIZING_UNCHANGED))
}

#[test]
fn an_unfinished_run_has_no_answer() {
    use super::SizingAction;
    use protocol::sizing::{Progress, Sample, Update};

    let mut sizing = Sizing::default();
    let samples = vec![Sample { seconds: 10, db_size_bytes: 4_000_000, ..Sample::default() }];
    let actions = [
        SizingAction::EnsureRun,
        SizingAction::Update(1, Update::Running(Progress { samples, ..Progress::default() })),
        SizingAction::Interrupt(1, Interruption::Cancelled),
    ];
    let lines = actions.map(|action| {
        sizing.apply(action);
        let line = sizing.headline(T::default());
        format!("{} | {}", line.lead, line.rest).replace('\u{a0}', " ")
    });
    assert_eq!(
        lines,
        [
            "The run is in progress. | Measuring starts after the objects are created.",
            "The run is in progress. | The database measures 4.0 MB after 10 seconds.",
            "The run was cancelled. | Your own cluster is unchanged."
        ]
    );
}
