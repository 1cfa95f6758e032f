//! The scenario of an answer: the commands that demonstrate it. See `docs/ANSWERS.md`.
//!
//! A scenario has a lesson's `world`, `files`, `setup`, moves and `evidence`, but no learner. Playing it gives the
//! output that the answer prints, and an input log from which the page builds the same cluster. A
//! [`crate::live_scenario`] is played in the running cluster instead.

use crate::format;
use crate::format::diagnostics::{Diagnostics, Node, Rules, to_value};
use crate::format::evidence::Evidence;
use crate::format::moves::check_all;
use crate::goal::context::GoalContext;
use crate::goal::expression::{Expression, Move};
use crate::goal::scope::{GoalScope, Verdict};
use crate::lesson_session::LessonSession;
use crate::player::{BACKEND_PAUSE, Player};
use collect::CollectTree;
use protocol::Config;
use protocol::lesson::{self as page, EvidenceMark};
use script::{Number, Script, Step, Text};
use session::CommandRecord;
use session::share_link::Run;

/// A validated scenario.
pub struct Scenario {
    /// The initial cluster configuration.
    pub config: Config,
    /// The `files`, followed by the `setup`.
    pub(crate) setup: Vec<Move>,
    pub(crate) steps: Vec<Step<Expression>>,
    evidence: Evidence,
    /// The file that the editor shows, or empty.
    open: String,
}

/// The result of [`Scenario::play`].
pub struct Playback {
    /// The commands of each step, with their output.
    pub commands: Vec<Vec<CommandRecord>>,
    /// Every input, including those of the set-up.
    pub run: Run,
    /// What the page opens and outlines.
    pub evidence: page::Evidence,
    /// The cluster after the last step.
    pub cluster: LessonSession,
}

impl Scenario {
    /// Reads the `scenario` field of a YAML or JSON document, and ignores the others.
    ///
    /// # Errors
    /// Returns all diagnostics, one in each line.
    pub fn parse(text: &str) -> Result<Scenario, String> {
        let json = apimachinery::yaml::to_json_strict(text.as_bytes()).map_err(|e| e.to_string())?;
        let (document, diagnostics) = (to_value(&json), Diagnostics::new(text, Rules::Strict));
        let node = Node::root(&document, &diagnostics).get("scenario");
        let scenario = node.read().and_then(|script| Scenario::new(script, &node));
        let problems: Vec<String> = diagnostics.into_list().iter().map(ToString::to_string).collect();
        scenario.filter(|_| problems.is_empty()).ok_or_else(|| problems.join("\n"))
    }

    fn new(script: Script<Expression>, node: &Node) -> Option<Scenario> {
        let Script { world, files, setup, mut steps, mut evidence, open, until } = script;
        if let Some(until) = until {
            node.require(until.steps.index() < steps.len(), "until", "has more steps than the scenario");
            steps.truncate(until.steps.0 as usize);
            evidence = Some(until.evidence);
        }
        node.require(open.is_empty() || files.contains_key(&open), "open", "must be one of `files`");
        let has_claims = steps.iter().any(|step| !step.claims.is_empty());
        node.require(has_claims, "steps", "needs `claims` for what the answer says");
        node.require(evidence.is_some(), "evidence", "is missing");
        let config = format::config(world, &files, node);
        let files = files.into_iter().map(|(file, text)| Move::File { file, text });
        Some(Scenario {
            config,
            setup: files.chain(check_all(setup, &node.get("setup"))).collect(),
            steps: node.get("steps").convert(steps, step),
            evidence: Evidence::new(evidence?, &node.get("evidence")),
            open,
        })
    }

    /// Returns the note of each step.
    pub fn notes(&self) -> impl Iterator<Item = Option<&Text>> {
        self.steps.iter().map(|step| step.note.as_ref())
    }

    /// Plays the scenario in a new cluster.
    ///
    /// # Errors
    /// Fails if a move or a command of the set-up fails, a claim is not true, or the evidence is missing. The message
    /// has the output so far.
    pub fn play(&self) -> Result<Playback, String> {
        let player = Player::set_up(LessonSession::without_attempt(self.config.clone())?, &self.setup)?;
        let setup = player.engine.session().command_log().take_finished();
        if let Some(command) = setup.iter().find(|command| command.status != Some(0)) {
            return Err(format!("the set-up failed{}", transcript(command)));
        }
        let programs = self.steps.iter().flat_map(|step| &step.claims).chain(self.evidence.programs());
        let mut context = GoalContext::new(
            &programs.flat_map(|program| program.names()).collect_tree(),
            player.engine.session(),
        );
        self.play_steps(player, &mut context)
            .map_err(|reason| context.commands().fold(reason, |text, command| text + &transcript(&command)))
    }

    fn play_steps(&self, mut player: Player, context: &mut GoalContext) -> Result<Playback, String> {
        let mut commands = Vec::new();
        for step in &self.steps {
            let first = context.command_count();
            context.mark(player.engine.session());
            for m in &step.moves {
                player.play(m).map_err(|reason| format!("{m}: {reason}"))?;
                context.update(player.engine.session());
            }
            player.wait(BACKEND_PAUSE, |_| false);
            context.update(player.engine.session());
            let scope = GoalScope { session: player.engine.session(), context };
            for claim in &step.claims {
                if let Verdict::Fails(error) | Verdict::Unknown(error) = scope.judge(claim) {
                    return Err(format!("this claim is not true: {} {error}", claim.source()));
                }
            }
            commands.push(context.commands().skip(first).collect());
        }
        let scope = GoalScope { session: player.engine.session(), context };
        let mut evidence = self.evidence.resolve(&scope).map_err(|reason| format!("evidence: {reason}"))?;
        evidence.view.open = self.open.clone();
        if let Some(EvidenceMark::Output { text, .. }) = &evidence.mark
            && !context.commands().any(|command| String::from_utf8_lossy(&command.output).contains(text))
        {
            return Err(format!("evidence: no command prints {text:?}"));
        }
        Ok(Playback {
            commands,
            evidence,
            run: Run { end: player.engine.progress().event, inputs: player.log },
            cluster: player.engine,
        })
    }
}

fn transcript(command: &CommandRecord) -> String {
    format!("\n$ {}\n{}", command.line, String::from_utf8_lossy(&command.output).trim_end())
}

/// Checks a step. An answer prints only commands, so its `note` must describe any other move.
fn step(step: Step<Expression>, node: &Node) -> Option<Step<Expression>> {
    node.allow_fields(&["note", "moves", "claims"]);
    node.require_fields(&["moves"]);
    for m in step.moves.iter().filter(|m| !m.is_wait()) {
        match m {
            Move::Line { terminal: Number(1), wait: true, .. } => {}
            Move::Line { .. } => {
                node.report("an answer has one terminal; run the command with `&` or `timeout`")
            }
            _ => node.require(step.note.is_some(), "", &format!("needs a `note` for: {m}")),
        }
    }
    Some(Step { moves: check_all(step.moves, &node.get("moves")), ..step })
}
