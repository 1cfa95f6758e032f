//! The scenario of an answer: the commands that demonstrate it. See `docs/ANSWERS.md`.
//!
//! A scenario has a lesson's `world`, `files`, `setup`, moves and `evidence`, but no learner. Playing it gives the
//! output that the answer prints, and an input log from which the page builds the same cluster. A
//! [`crate::live_scenario`] is played in the running cluster instead.

use crate::evidence::Evidence;
use crate::format;
use crate::goal_context::GoalContext;
use crate::goal_scope::{GoalScope, Verdict};
use crate::lesson_session::LessonSession;
use crate::moves::Move;
use crate::player::{BACKEND_PAUSE, Player};
use crate::reader::{Diagnostics, Node, Rules};
use cel::Program;
use collect::CollectTree;
use protocol::Config;
use protocol::lesson::{self as page, EvidenceMark};
use session::CommandRecord;
use session::share_link::Run;

/// A validated scenario.
pub struct Scenario {
    /// The initial cluster configuration.
    pub config: Config,
    /// The `files`, followed by the `setup`.
    pub(crate) setup: Vec<Move>,
    pub(crate) steps: Vec<ScenarioStep>,
    evidence: Evidence,
    /// The file that the editor shows, if the scenario chooses one.
    open: Option<String>,
}

pub(crate) struct ScenarioStep {
    /// What it does, in Markdown; empty unless it is in one language.
    pub note: String,
    pub moves: Vec<Move>,
    /// What must be true after the moves.
    claims: Vec<Program>,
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
        let diagnostics = Diagnostics::new(text, Rules::Strict);
        let node = Node::root(&json, &diagnostics).get("scenario");
        node.allow_fields(&["world", "files", "setup", "steps", "evidence", "open"]);
        let config = format::config(&node.get("world"));
        let files = format::files(&node.get("files"));
        let open = node.get("open").json.as_str().map(str::to_owned);
        if !node.get("open").is_missing() && !files.iter().any(|(path, _)| Some(path) == open.as_ref()) {
            node.get("open").report("must be one of `files`");
        }
        let files = files.into_iter().map(|(path, text)| Move::File { path, text });
        let setup = files.chain(moves(&node.get("setup"))).collect();
        let steps: Vec<ScenarioStep> = node.get("steps").items().iter().map(step).collect();
        if steps.iter().all(|step| step.claims.is_empty()) {
            node.get("steps").report("needs `claims` for what the answer says");
        }
        let evidence = Evidence::parse(&node.get("evidence").required_if_strict());
        let problems: Vec<String> = diagnostics.into_list().iter().map(ToString::to_string).collect();
        let evidence = evidence.filter(|_| problems.is_empty()).ok_or_else(|| problems.join("\n"))?;
        Ok(Scenario { config, setup, steps, evidence, open })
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
        let mut context =
            GoalContext::new(&programs.flat_map(Program::names).collect_tree(), player.engine.session());
        self.play_steps(player, &mut context)
            .map_err(|reason| context.commands().fold(reason, |text, command| text + &transcript(&command)))
    }

    fn play_steps(&self, mut player: Player, context: &mut GoalContext) -> Result<Playback, String> {
        let mut commands = Vec::new();
        for step in &self.steps {
            let first = context.command_count();
            context.mark(player.engine.session());
            for m in &step.moves {
                player.play(m).map_err(|reason| format!("{}: {reason}", m.describe()))?;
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
        evidence.view.open = self.open.clone().unwrap_or_default();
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

fn moves(node: &Node) -> Vec<Move> {
    node.items().iter().filter_map(Move::parse).collect()
}

/// Reads a step. An answer prints only commands, so its `note` must describe any other move.
fn step(node: &Node) -> ScenarioStep {
    node.allow_fields(&["note", "moves", "claims"]);
    let moves = moves(&node.get("moves").required_if_strict());
    for m in &moves {
        match m {
            Move::Line { terminal: 1, wait: true, .. } | Move::Sleep(_) | Move::Wait { .. } => {}
            Move::Line { .. } => {
                node.report("an answer has one terminal; run the command with `&` or `timeout`")
            }
            _ if node.get("note").is_missing() => {
                node.report(format!("needs a `note` for: {}", m.describe()))
            }
            _ => {}
        }
    }
    let note = node.get("note").json.as_str().unwrap_or_default().to_owned();
    ScenarioStep {
        note,
        moves,
        claims: node.get("claims").items().iter().filter_map(Node::program).collect(),
    }
}
