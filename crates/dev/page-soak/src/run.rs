//! Takes the steps of a plan, and checks every view after each.

use crate::advice;
use crate::page::Page;
use crate::{Advice, Plan, Reached, Step};
use explain_check::Screens;
use i18n::{T, terms};
use predict::turn_on::TurnOn;
use protocol::{Fault, Input, Tamper, ViewKind};
use sim::TraceId;

/// The result of a walk, which ends at its first violation.
#[derive(Debug, Default)]
pub struct Report {
    /// The number of steps that were taken.
    pub steps: usize,
    /// What was false after the last of them.
    pub violation: Option<Violation>,
    /// For each of [`Reached::ALL`], the number of steps after which it held.
    pub reached: [u64; Reached::ALL.len()],
    /// For each of [`Advice::KINDS`], the number of predictions that were compared with what happened.
    pub predictions: [u64; Advice::KINDS.len()],
}

/// Something false that the page said.
#[derive(Debug, PartialEq)]
pub struct Violation {
    /// The title of the view, or `Advice`.
    pub subject: &'static str,
    /// What it said, and the evidence against it.
    pub message: String,
}

/// Runs a plan.
///
/// # Errors
/// If its cluster cannot be started.
pub fn run(plan: &Plan) -> Result<Report, String> {
    let (mut page, mut report) = (Page::open(plan.config.clone())?, Report::default());
    let mut screens = page.screens(0);
    for step in &plan.steps {
        let verdict = take(&mut page, &screens, step);
        report.steps += 1;
        if let Step::Follow(advice) = step {
            report.predictions[advice.kind()] += u64::from(verdict.is_some());
        }
        // Storage stays on one member for several steps.
        screens = page.screens(report.steps / 8);
        for (count, state) in report.reached.iter_mut().zip(&Reached::ALL) {
            *count += u64::from((state.holds)(&screens));
        }
        let wrong_advice =
            verdict.and_then(Result::err).map(|message| Violation { subject: "Advice", message });
        report.violation = wrong_advice.or_else(|| check(&mut page, &screens));
        if report.violation.is_some() {
            return Ok(report);
        }
    }
    let of_changes = page.checker.check_changes(page.session.world()).into_iter().next();
    report.violation = of_changes.map(|message| violation(ViewKind::Changes, message));
    Ok(report)
}

fn check(page: &mut Page, screens: &Screens) -> Option<Violation> {
    let world = page.session.world();
    let mut violations = page.checker.check_views(world, screens);
    if let Some((path, _)) = screens.requests.first()
        && let Some(t) = world.sim().trace().get(TraceId(path.request.trace))
    {
        let of_overview = page.checker.check(world, &t, &path.explanation);
        violations.extend(of_overview.into_iter().map(|message| (ViewKind::Overview, message)));
    }
    let of_commands = page.checker.check_commands(world, "");
    violations.extend(of_commands.into_iter().map(|message| (ViewKind::Overview, message)));
    let (view, message) = violations.into_iter().next()?;
    Some(violation(view, message))
}

fn violation(view: ViewKind, message: String) -> Violation {
    Violation { subject: T::default().s(terms::view(view)), message }
}

/// Takes a step. Returns whether the page's prediction was right, if it made one.
fn take(page: &mut Page, screens: &Screens, step: &Step) -> Option<Result<(), String>> {
    match step {
        Step::Follow(advice) => return advice::follow(page, screens, advice),
        Step::Command(line, seconds) => page.command(line, *seconds),
        Step::Elsewhere(line) => page.start_elsewhere(line),
        Step::StepThrough(line, stages) => page.step_through(line, *stages),
        Step::Restore(line) => {
            page.command(line, 30);
            page.checker.allow_loss();
        }
        Step::Fault(fault) => page.input(Input::Fault(fault.clone())),
        Step::PauseReflectors(true) => {
            page.input(Input::Hold { trace: None, stage: trace::Stage::Reflector, process: None })
        }
        Step::PauseReflectors(false) => {
            page.input(Input::Release { trace: None, stage: trace::Stage::Reflector, process: None })
        }
        Step::Wait(ms) => page.wait(*ms),
        Step::Recover => {
            page.inject(screens.network().recovery());
            let others = screens
                .cluster
                .processes
                .iter()
                .filter(|p| !p.alive && screens.cluster.members.iter().all(|m| m.name != p.name));
            page.inject(others.map(|p| Fault::Restart { process: p.name.clone() }).collect());
            page.wait(5000);
        }
        Step::Encrypt => {
            let TurnOn::Configure(config) = TurnOn::plan(&screens.encryption, "secrets") else { return None };
            configure(page, &config);
        }
        Step::EnableKms => configure(page, screens.encryption.kms.as_ref()?.enable.as_ref()?),
        Step::Tamper(key, offset) => {
            let row = screens.keys.as_ref().ok()?.rows.iter().find(|row| row.key == key.as_bytes())?;
            page.input(Input::Tamper(Tamper::Flip {
                key: row.key.clone(),
                offset: row.size.checked_sub(1)?.min(*offset),
            }));
            page.wait(200);
        }
    }
    None
}

fn configure(page: &mut Page, config: &str) {
    page.input(Input::Encryption { config: Some(advice::with_secret(page, config)), server: None });
    advice::finish_restarting(page);
}
