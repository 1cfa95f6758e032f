//! The Sizing view: the parameters being edited, and the runs. They outlast the user's cluster, but not the page.

mod charts;
mod headline;

use protocol::lesson::SizingTab;
use protocol::sizing::{
    MEMORY_LIMIT, Parameter, Parameters, Plan, Progress, Projection, Report, Sample, Tier, Update,
};

pub use self::charts::growth_chart;
use crate::ptr::Ptr;

/// The number of runs that are kept for comparison.
const MAX_RUNS: usize = 8;

/// What the user wants to know from a run. It decides the headline and the chart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Question {
    /// How large does the database get?
    #[default]
    Size,
    /// How much is written?
    Writes,
    /// How many watch events are sent?
    FanOut,
    /// How many reads reach etcd?
    Reads,
    /// How long do writes take?
    Latency,
}

impl Question {
    /// Every question, in the order shown.
    pub const ALL: [Question; 5] =
        [Question::Size, Question::Writes, Question::FanOut, Question::Reads, Question::Latency];
}

/// The parameters as the user typed them.
#[derive(Clone, Debug, PartialEq)]
pub struct Form {
    /// `None` once a parameter has been edited.
    pub tier: Option<Tier>,
    /// The last accepted value of each parameter.
    pub parameters: Parameters,
    /// The text of the fields that have been edited.
    typed: Vec<(Parameter, String)>,
    /// The parameters of the URL whose value is not one of the choices, as `name=value`.
    pub ignored: Vec<String>,
}

impl Default for Form {
    fn default() -> Self {
        Form::new(Tier::Small.parameters())
    }
}

impl Form {
    /// Returns a form with these values.
    pub fn new(parameters: Parameters) -> Form {
        let tier = Tier::ALL.into_iter().find(|tier| tier.parameters() == parameters);
        Form { tier, parameters, typed: Vec::new(), ignored: Vec::new() }
    }

    /// Reads the parameters of a URL: `tier`, and the flags of `etcdscope size`. An invalid number is shown as refused.
    pub fn from_params(param: impl Fn(&str) -> Option<String>) -> Form {
        let tier = Tier::ALL.into_iter().find(|tier| param("tier").as_deref() == Some(tier.name()));
        let watch_cache = param("watch-cache").as_deref() != Some("false");
        let mut form = Form::new(Parameters { watch_cache, ..tier.unwrap_or(Tier::Small).parameters() });
        for (name, choices) in [("tier", &Tier::ALL.map(Tier::name)[..]), ("watch-cache", &["true", "false"])]
        {
            let unknown = param(name).filter(|value| !choices.contains(&value.as_str()));
            form.ignored.extend(unknown.map(|value| format!("{name}={value}")));
        }
        for parameter in Parameter::ALL {
            if let Some(text) = param(parameter.name()) {
                form.edit(parameter, text);
            }
        }
        form
    }

    /// Returns the parameters of a URL for the accepted values. Those that [`Form::from_params`] would choose are left
    /// out.
    pub fn params(&self) -> Vec<(&'static str, String)> {
        let p = self.parameters;
        let tier =
            Tier::ALL.into_iter().rfind(|tier| tier.parameters().nodes <= p.nodes).unwrap_or(Tier::Small);
        let implied = Parameters {
            configmap_updates: Parameters::usual_configmap_updates(p.nodes),
            ..tier.parameters()
        };
        let changed = Parameter::ALL.into_iter().filter(|name| p.get(*name) != implied.get(*name));
        let mut params = vec![("tier", tier.name().to_owned())];
        params.extend(changed.map(|name| (name.name(), p.get(name).to_string())));
        params.extend((!p.watch_cache).then(|| ("watch-cache", "false".to_owned())));
        params
    }

    /// Returns the text of a field.
    pub fn text(&self, parameter: Parameter) -> String {
        self.typed(parameter).map_or_else(|| self.parameters.get(parameter).to_string(), str::to_owned)
    }

    /// Reports whether a field's text is outside the parameter's limit.
    pub fn is_refused(&self, parameter: Parameter) -> bool {
        self.typed(parameter).is_some_and(|text| parse(self.parameters, parameter, text).is_none())
    }

    /// Returns the run that the form describes, unless a field is refused.
    pub fn plan(&self) -> Option<Plan> {
        let valid = !Parameter::ALL.into_iter().any(|parameter| self.is_refused(parameter));
        valid.then(|| Plan::new(self.parameters, MEMORY_LIMIT))
    }

    /// Changes a field. The ConfigMap updates follow the number of nodes until they are set.
    pub fn edit(&mut self, parameter: Parameter, text: String) {
        let before = self.parameters;
        self.parameters = parse(before, parameter, &text).unwrap_or(before);
        self.typed.retain(|(other, _)| *other != parameter);
        self.typed.push((parameter, text));
        self.tier = None;
        if self.typed(Parameter::ConfigMapUpdates).is_none()
            && before.configmap_updates == Parameters::usual_configmap_updates(before.nodes)
        {
            self.parameters.configmap_updates = Parameters::usual_configmap_updates(self.parameters.nodes);
        }
    }

    fn has_problem(&self) -> bool {
        !self.ignored.is_empty() || Parameter::ALL.into_iter().any(|parameter| self.is_refused(parameter))
    }

    fn typed(&self, parameter: Parameter) -> Option<&str> {
        self.typed.iter().find(|(other, _)| *other == parameter).map(|(_, text)| text.as_str())
    }
}

/// Sets a parameter from a whole number, which may have commas between thousands as the page prints them.
fn parse(mut parameters: Parameters, parameter: Parameter, text: &str) -> Option<Parameters> {
    parameters.parse(parameter, &text.replace(',', "")).ok()?;
    (!text.contains(',') || text.trim() == i18n::num(parameters.get(parameter))).then_some(parameters)
}

/// Why a run has no report.
#[derive(Clone, Debug, PartialEq)]
pub enum Interruption {
    /// The user stopped it.
    Cancelled,
    /// The engine had `bytes` of memory, and could not have more.
    OutOfMemory {
        /// The size of its memory.
        bytes: u64,
    },
    /// The engine reported an error or panicked, or the worker did not load.
    Failed(String),
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq)]
pub enum RunStatus {
    /// The progress has the samples of all updates so far.
    Running(Progress),
    /// It has finished.
    Done {
        /// The measurements and projections.
        report: Box<Report>,
        /// The same as CSV.
        csv: String,
    },
    /// It ended early, with the samples taken until then.
    Interrupted(Interruption, Vec<Sample>),
}

/// A run of the sizing lab.
#[derive(Clone, Debug, PartialEq)]
pub struct SizingRun {
    /// Counts from 1.
    pub number: u32,
    /// What it measures.
    pub plan: Plan,
    /// How far it has got.
    pub status: RunStatus,
}

impl SizingRun {
    /// Returns the report of a finished run.
    pub fn report(&self) -> Option<&Report> {
        match &self.status {
            RunStatus::Done { report, .. } => Some(report),
            _ => None,
        }
    }

    /// Returns the projection of a finished run, unless the objects alone exceed the quota and leave no growth to draw.
    pub fn growth(&self) -> Option<&Projection> {
        Some(&self.report()?.projected.requested).filter(|projection| projection.seconds_to_quota > 0)
    }

    /// Returns the samples taken so far.
    pub fn samples(&self) -> &[Sample] {
        match &self.status {
            RunStatus::Running(Progress { samples, .. }) | RunStatus::Interrupted(_, samples) => samples,
            RunStatus::Done { report, .. } => &report.measured.samples,
        }
    }

    /// Returns a plan for the same cluster that measures at most a quarter as many objects.
    pub fn smaller_plan(&self) -> Plan {
        Plan { divisor: self.plan.divisor.saturating_mul(4), ..self.plan }
    }
}

/// The state of the Sizing view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sizing {
    /// The parameters of the next run.
    pub form: Form,
    /// It lasts while the parameters are edited.
    pub question: Question,
    /// The tab of the detail.
    pub tab: SizingTab,
    /// Oldest first. All but the last have a report.
    pub runs: Vec<Ptr<SizingRun>>,
    /// The numbers of the selected run, and of the one beside it.
    shown: Option<u32>,
    compared: Option<u32>,
    is_form_open: bool,
}

/// A change to the [`Sizing`].
#[derive(Clone)]
pub enum SizingAction {
    /// Replaces the whole form.
    Set(Form),
    /// Replaces the form with the parameters of a question, and starts their run.
    Ask(Question, Parameters),
    /// Selects a question about the same runs.
    Question(Question),
    /// Opens the form, or closes it and discards what it has refused.
    ShowForm(bool),
    /// Keeps the values, but no longer as a tier's.
    Customize,
    /// Sets the text of a field.
    Edit(Parameter, String),
    /// Turns the watch cache on or off.
    WatchCache(bool),
    /// Selects a tab.
    Tab(SizingTab),
    /// Starts a run in place of one that has no report.
    Start(Plan),
    /// Starts the run that the form describes, or shows a finished one with the same plan.
    EnsureRun,
    /// Updates, or ends, the run with this number if it is in progress.
    Update(u32, Update),
    /// Ends the run with this number without a report.
    Interrupt(u32, Interruption),
    /// Selects a run, or none.
    Show(Option<u32>),
    /// Selects the run to compare with, or none.
    Compare(Option<u32>),
}

impl Sizing {
    /// Applies an action.
    pub fn apply(&mut self, action: SizingAction) {
        match action {
            SizingAction::Set(form) => {
                (self.is_form_open, self.form, self.question) = (self.shows_form(), form, Question::Size)
            }
            SizingAction::Ask(question, parameters) => {
                self.apply(SizingAction::Start(Plan::new(parameters, MEMORY_LIMIT)));
                // The question about the size asks when the quota is reached, which only the projection shows.
                self.tab =
                    if question == Question::Size { SizingTab::Projected } else { SizingTab::Measured };
                (self.form, self.question) = (Form::new(parameters), question);
            }
            SizingAction::Question(question) => (self.question, self.tab) = (question, SizingTab::Measured),
            SizingAction::ShowForm(is_open) => {
                if self.form.has_problem() {
                    self.form = Form::new(self.form.parameters);
                }
                self.is_form_open = is_open;
            }
            SizingAction::Customize => self.form.tier = None,
            SizingAction::Edit(parameter, text) => {
                self.is_form_open = true;
                self.form.edit(parameter, text);
            }
            SizingAction::WatchCache(on) => (self.form.parameters.watch_cache, self.form.tier) = (on, None),
            SizingAction::Tab(SizingTab::Projected) => {
                (self.tab, self.question) = (SizingTab::Projected, Question::Size)
            }
            SizingAction::Tab(tab) => self.tab = tab,
            SizingAction::EnsureRun => {
                if let Some(plan) = self.form.plan() {
                    let done = self.runs.iter().find(|run| run.plan == plan && run.report().is_some());
                    self.apply(
                        done.map_or(SizingAction::Start(plan), |run| SizingAction::Show(Some(run.number))),
                    );
                }
            }
            SizingAction::Start(plan) => {
                let number = self.runs.last().map_or(1, |last| last.number + 1);
                (self.shown, self.is_form_open) = (Some(number), false);
                self.form.ignored.clear();
                self.runs.retain(|run| run.report().is_some());
                if self.runs.len() == MAX_RUNS {
                    self.runs.remove(usize::from(self.compared == Some(self.runs[0].number)));
                }
                let status = RunStatus::Running(Progress::default());
                self.runs.push(Ptr::new(SizingRun { number, plan, status }));
            }
            SizingAction::Update(number, update) => self.advance(number, |samples| match update {
                Update::Running(progress) => {
                    RunStatus::Running(Progress { samples: [samples, progress.samples].concat(), ..progress })
                }
                Update::Done { report, csv } => RunStatus::Done { report, csv },
            }),
            SizingAction::Interrupt(number, reason) => {
                self.advance(number, |samples| RunStatus::Interrupted(reason, samples));
            }
            SizingAction::Show(number) => {
                if number.is_some() && self.compared == number {
                    self.compared = self.shown;
                }
                (self.shown, self.is_form_open) = (number, false);
            }
            SizingAction::Compare(number) => self.compared = number,
        }
    }

    /// Deselects the run of the form's parameters, which would give away the prediction of a restarted step.
    pub(crate) fn hide_conclusion(&mut self) {
        if self.shown().map(|run| run.plan) == self.form.plan() {
            self.shown = None;
        }
    }

    /// Reports whether the form is open. A link with a value that is not valid opens it.
    pub fn shows_form(&self) -> bool {
        self.is_form_open || self.form.has_problem()
    }

    /// Reports whether the chart is the projected growth of the selected run.
    pub fn shows_projection(&self) -> bool {
        self.tab == SizingTab::Projected && self.shown().is_some_and(|run| run.growth().is_some())
    }

    /// Returns the selected run, after the one that it is compared with.
    pub fn selected_runs(&self) -> Vec<&SizingRun> {
        let compared = self.shown().and(self.compared());
        compared.into_iter().chain(self.shown()).map(|run| &**run).collect()
    }

    /// Returns the run that is in progress.
    pub fn running(&self) -> Option<(&SizingRun, &Progress)> {
        let run = self.runs.last()?;
        match &run.status {
            RunStatus::Running(progress) => Some((run, progress)),
            _ => None,
        }
    }

    /// Returns the selected run.
    pub fn shown(&self) -> Option<&Ptr<SizingRun>> {
        self.runs.iter().find(|run| Some(run.number) == self.shown)
    }

    /// Returns the run that it is compared with.
    pub fn compared(&self) -> Option<&Ptr<SizingRun>> {
        self.runs.iter().find(|run| Some(run.number) == self.compared)
    }

    fn advance(&mut self, number: u32, status: impl FnOnce(Vec<Sample>) -> RunStatus) {
        let Some((run, progress)) = self.running().filter(|(run, _)| run.number == number) else { return };
        let run = SizingRun { number, plan: run.plan, status: status(progress.samples.clone()) };
        self.runs.pop();
        self.runs.push(Ptr::new(run));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refused_field_prevents_a_run() {
        let mut form = Form::default();
        for (text, pods) in [("-1", None), ("150001", None), ("1,5", None), ("", None), ("5,000", Some(5000))]
        {
            form.edit(Parameter::Pods, text.into());
            assert_eq!(form.plan().map(|plan| plan.parameters.pods), pods, "{text}");
            assert_eq!(form.text(Parameter::Pods), text);
        }
    }

    #[test]
    fn configmap_updates_follow_the_nodes_until_they_are_set() {
        let mut form = Form::default();
        form.edit(Parameter::Nodes, "300".into());
        assert_eq!(form.text(Parameter::ConfigMapUpdates), "30");
        form.edit(Parameter::ConfigMapUpdates, "30".into());
        form.edit(Parameter::Nodes, "400".into());
        assert_eq!(form.parameters.configmap_updates, 30);
    }

    #[test]
    fn a_url_has_the_tier_and_what_differs_from_it() {
        let parameters =
            Parameters { nodes: 300, compaction_minutes: 0, watch_cache: false, ..Tier::Medium.parameters() };
        let params = Form::new(parameters).params();
        let pairs: Vec<_> = params.iter().map(|(name, value)| format!("{name}={value}")).collect();
        assert_eq!(
            pairs.join("&"),
            "tier=medium&nodes=300&configmap-updates=20&compaction-minutes=0&watch-cache=false"
        );
        let read = Form::from_params(|name| {
            params.iter().find(|(other, _)| *other == name).map(|(_, value)| value.clone())
        });
        assert_eq!((read.parameters, read.ignored), (parameters, vec![]));
    }

    #[test]
    fn unknown_choices_in_a_url_are_reported() {
        let form = Form::from_params(|name| ["tier", "watch-cache"].contains(&name).then(|| "off".into()));
        assert_eq!(form.ignored, ["tier=off", "watch-cache=off"]);
    }

    #[test]
    fn the_form_of_an_invalid_link_stays_open_until_it_is_closed() {
        let form = Form::from_params(|name| (name == "pods").then(|| "many".into()));
        let mut sizing = Sizing { form, ..Sizing::default() };
        assert!(sizing.shows_form());
        sizing.apply(SizingAction::Edit(Parameter::Pods, "5".into()));
        assert!(sizing.shows_form());
        sizing.apply(SizingAction::Edit(Parameter::Pods, "5x".into()));
        sizing.apply(SizingAction::ShowForm(false));
        assert_eq!((sizing.shows_form(), sizing.form.text(Parameter::Pods)), (false, "5".into()));
    }

    #[test]
    fn a_question_lasts_until_the_form_is_replaced() {
        let mut sizing = Sizing::default();
        let mut question_after = |action| {
            sizing.apply(action);
            sizing.apply(SizingAction::Start(sizing.form.plan().unwrap()));
            sizing.question
        };
        assert_eq!(
            question_after(SizingAction::Ask(Question::Latency, Tier::Small.parameters())),
            Question::Latency
        );
        assert_eq!(
            question_after(SizingAction::Edit(Parameter::DiskLatencyMs, "5".into())),
            Question::Latency
        );
        assert_eq!(question_after(SizingAction::Set(Form::default())), Question::Size);
    }

    #[test]
    fn samples_accumulate_and_late_updates_are_ignored() {
        let mut sizing = Sizing::default();
        let plan = sizing.form.plan().unwrap();
        let update = |run, seconds| {
            let samples = vec![Sample { seconds, ..Sample::default() }];
            SizingAction::Update(run, Update::Running(Progress { samples, ..Progress::default() }))
        };
        let mut times_after = |actions: Vec<SizingAction>| -> Vec<u32> {
            actions.into_iter().for_each(|action| sizing.apply(action));
            sizing.shown().unwrap().samples().iter().map(|sample| sample.seconds).collect()
        };
        assert_eq!(times_after(vec![SizingAction::Start(plan), update(1, 0), update(1, 10)]), [0, 10]);
        let cancel = SizingAction::Interrupt(1, Interruption::Cancelled);
        assert_eq!(times_after(vec![cancel, update(1, 20)]), [0, 10]);
        assert_eq!(times_after(vec![SizingAction::Start(plan), update(1, 30), update(2, 0)]), [0]);
        assert_eq!(sizing.runs.len(), 1, "the cancelled run is not kept");
    }
}
