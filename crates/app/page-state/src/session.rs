//! What the engine said: the newest content of every window, the terminals, and how far the world is.

use std::rc::Rc;

use protocol::lesson;
use protocol::query::{self, QueryResult};
use protocol::{Diagnostic, Event, Mode, RunProgress, SubscriptionId, TermId, TraceId};
use yew::Reducible;

use super::Ptr;
use super::course::{Course, CourseAction, request};
use super::highlight::{Slots, assign_slots};
use crate::news;

/// The windows of the page. One number each: a view that shows another thing subscribes its window again.
pub mod id {
    use protocol::SubscriptionId;
    pub const NOW: SubscriptionId = SubscriptionId(1);
    pub const STRIP: SubscriptionId = SubscriptionId(2);
    pub const REQUESTS: SubscriptionId = SubscriptionId(3);
    pub const PATH: SubscriptionId = SubscriptionId(4);
    pub const STAGE: SubscriptionId = SubscriptionId(5);
    pub const KEYS: SubscriptionId = SubscriptionId(6);
    pub const KEY: SubscriptionId = SubscriptionId(7);
    pub const VALUE: SubscriptionId = SubscriptionId(8);
    pub const CLUSTER: SubscriptionId = SubscriptionId(9);
    pub const FILES: SubscriptionId = SubscriptionId(10);
    pub const FILE: SubscriptionId = SubscriptionId(11);
    pub const DOWNLOAD: SubscriptionId = SubscriptionId(40);
    pub const TEXT: SubscriptionId = SubscriptionId(12);
    pub const CACHE: SubscriptionId = SubscriptionId(13);
    pub const ENCRYPTION: SubscriptionId = SubscriptionId(14);
    pub const MESSAGES: SubscriptionId = SubscriptionId(15);
    pub const AXIS: SubscriptionId = SubscriptionId(16);
    pub const METRICS: SubscriptionId = SubscriptionId(17);
    pub const LESSON: SubscriptionId = SubscriptionId(18);
    pub const COMPONENT_WRITES: SubscriptionId = SubscriptionId(20);
    pub const REPLICATION: SubscriptionId = SubscriptionId(21);
    pub const COMPARED: [SubscriptionId; 2] = [SubscriptionId(30), SubscriptionId(31)];
    pub const RECENT_MESSAGES: SubscriptionId = SubscriptionId(41);
    pub const DATABASE: SubscriptionId = SubscriptionId(22);
    pub const PAGE_MAP: SubscriptionId = SubscriptionId(23);
    pub const PAGE: SubscriptionId = SubscriptionId(24);
    pub const GUARANTEES: SubscriptionId = SubscriptionId(25);
    pub const OFFERED: SubscriptionId = SubscriptionId(19);
}

/// One of the two values that the Encryption view compares.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Compared {
    #[default]
    Loading,
    Absent,
    Found(Ptr<query::Value>),
}

/// A terminal as the engine left it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TermState {
    pub id: TermId,
    /// The command that runs.
    pub busy: Option<String>,
    /// The event at which it was entered: while the simulation is at that event, it has not begun.
    pub since: u64,
}

/// Something a person must know, beside what they requested. Texts of upstream or of the engine are shown unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// Key of the sentence around it.
    pub key: &'static str,
    pub text: String,
}

/// What is said of this tab's own world is shown until it is closed; anything else, until something else is said.
const STANDING: [&str; 5] =
    ["notice.elsewhere", "notice.unsaved", "notice.replaced", "notice.damaged", "notice.damaged-progress"];

/// `kubectl edit` and its like wait for a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditRequest {
    pub effect: u64,
    pub term: TermId,
    pub name: String,
    pub text: String,
}

#[derive(Clone, Debug, Default)]
pub struct Session {
    pub ready: bool,
    /// A world that was there before is being brought back.
    pub restoring: bool,
    /// Another world was requested and is not there yet.
    pub another: bool,
    /// Progress of the engine download.
    pub download_percent: u8,
    /// Why the engine download failed, until it is retried.
    pub download_error: Option<String>,
    /// Another time was requested and is not there yet.
    pub moving: bool,
    /// The event that was requested last, until the world is there: steps back count from it.
    pub towards: Option<u64>,
    pub ran: RunProgress,
    /// The event at which this world began: nothing before it can be gone back to.
    pub first: u64,
    /// The furthest event that has happened; beyond `ran.event` when looking back.
    pub newest: u64,
    /// The newest revision that has happened; beyond `ran.revision` when looking back.
    pub latest: u64,
    /// The future that was left when something was entered in the past: its last event, and what was typed first in it.
    pub left: Option<(u64, String)>,
    /// Raised when the engine's memory was put back: subscriptions are gone.
    pub restored: u32,
    /// How many worlds have begun.
    pub began: u32,
    pub now: Ptr<query::Now>,
    /// The request that is looked at, also when it ended long ago. It is sent to the engine again when its memory was put back.
    pub followed: Option<TraceId>,
    /// The terminal for whose command the cluster was paused, and whether the command has been entered.
    pub awaits: Option<(TermId, bool)>,
    pub strip: Ptr<query::Strip>,
    pub requests: Ptr<Vec<query::Request>>,
    /// The latest writes of controllers and other components.
    pub component_writes: Ptr<Vec<query::Request>>,
    pub path: Ptr<query::Path>,
    pub stage: Option<Ptr<query::StageDetail>>,
    pub keys: Ptr<query::Keys>,
    /// Keys that begin as the one that is being typed.
    pub offered: Ptr<query::Keys>,
    pub key: Option<Ptr<query::Key>>,
    pub value: Option<Ptr<query::Value>>,
    pub value_gone: Option<String>,
    /// The manifest in the editor.
    pub text: Option<Ptr<query::Value>>,
    pub cluster: Ptr<query::Cluster>,
    /// The newest thing that happened to the cluster itself.
    pub news: Option<trace::ClusterEvent>,
    /// Another time is shown: what the cluster's window says next is no news.
    pub rewound: bool,
    pub cache: Option<Ptr<query::cache::Cache>>,
    pub encryption: Option<Ptr<query::encryption::Encryption>>,
    pub compared: [Compared; 2],
    pub messages: Ptr<query::net::Messages>,
    /// The latest Raft messages including heartbeats, oldest first. Updated only while the cluster is paused.
    pub recent_messages: Ptr<Vec<query::net::Message>>,
    pub replication: Ptr<query::replication::Replication>,
    /// The latest run of the Guarantees panel.
    pub workload: Option<Ptr<query::guarantees::WorkloadRun>>,
    pub axis: Ptr<query::axis::Axis>,
    pub metrics: Option<Ptr<query::metrics::Metrics>>,
    pub database: Option<Ptr<query::storage::Database>>,
    /// The pages around the selected one.
    pub page_map: Option<Ptr<query::storage::PageMap>>,
    pub page: Option<Ptr<query::storage::Page>>,
    /// The entries of the listed folder, once they have arrived.
    pub files: Option<Ptr<Vec<query::FileEntry>>>,
    /// The last file read for a download, or the path that could not be read.
    pub download: Option<Ptr<Result<query::File, String>>>,
    pub file: Option<Ptr<query::File>>,
    /// The path that was requested and has no file.
    pub no_file: Option<String>,
    /// Another tab keeps the world; this one keeps nothing.
    pub elsewhere: bool,
    /// The world is somebody's else; the own one is kept beside it.
    pub guest: bool,
    /// The cluster runs a draft from the exercise editor.
    pub preview: bool,
    pub slots: Ptr<Slots>,
    pub terms: Vec<TermState>,
    pub diagnostics: Ptr<Vec<Diagnostic>>,
    pub saved: Option<u64>,
    /// Where the saved world was taken up again: requests before that are not known any more.
    pub loaded: Option<u64>,
    pub notices: Vec<Notice>,
    /// Whether the notice about the current settings that are not modelled has been closed.
    pub not_modelled_dismissed: bool,
    /// Whether the notice about static Pods that are down has been closed.
    pub outages_dismissed: bool,
    /// What came of asking for a link to this world: the link, or that there can be none.
    pub link: Option<Option<String>>,
    /// The running lesson.
    pub lesson: Option<Ptr<lesson::Lesson>>,
    /// What lessons say of themselves, by the number they were requested with.
    pub lessons: Ptr<Vec<(u32, Result<lesson::LessonSummary, String>)>>,
    pub course: Course,
    /// How many lessons a file of progress had that was just read.
    pub taken: Option<u32>,
    pub edit: Option<EditRequest>,
    /// The subscriptions whose results come from the open database file instead of the cluster.
    pub from_file: Vec<SubscriptionId>,
}

impl PartialEq for Session {
    /// Every response makes a new session: what shows it draws again, and only then.
    fn eq(&self, other: &Self) -> bool {
        core::ptr::eq(self, other)
    }
}

impl Session {
    /// Earlier than what has already happened.
    pub fn looking_back(&self) -> bool {
        self.ran.event < self.newest
    }

    pub fn paused(&self) -> bool {
        self.ran.mode == Mode::Paused
    }

    pub fn at_breakpoint(&self) -> bool {
        self.paused() && self.ran.at_breakpoint
    }

    /// Whether this world has an API server, running or not; until the processes are known it is taken to have one.
    pub fn has_api_server(&self) -> bool {
        self.cluster.processes.is_empty() || !self.cluster.apiservers.is_empty()
    }

    /// Where the last leader was elected, if that can be gone back to.
    pub fn election(&self) -> Option<u64> {
        Some(self.cluster.elected).filter(|event| *event > self.first)
    }

    /// Time runs on by itself, not only up to some end.
    pub fn in_real_time(&self) -> bool {
        matches!(self.ran.mode, Mode::RealTime { .. })
    }

    /// A step is under way: what was requested has not been reached.
    pub fn stepping(&self) -> bool {
        self.ran.mode == Mode::Fast
    }

    /// Returns the request that `path` describes.
    pub fn trace(&self) -> Option<TraceId> {
        Some(self.path.request.trace).filter(|trace| *trace != 0)
    }

    /// A terminal whose command was entered while time stood still, with that command.
    pub fn pending_command(&self) -> Option<(TermId, &str)> {
        let waits = |t: &&TermState| t.busy.is_some() && t.since == self.ran.event;
        let term = self.terms.iter().find(waits).filter(|_| self.paused() && !self.looking_back())?;
        Some((term.id, term.busy.as_deref()?))
    }

    /// A command runs in this terminal.
    pub fn busy(&self, term: TermId) -> bool {
        self.terms.iter().any(|t| t.id == term && t.busy.is_some())
    }

    fn tell(&mut self, notice: Notice) {
        self.notices.retain(|n| STANDING.contains(&n.key) && n.key != notice.key);
        self.notices.push(notice);
    }

    fn term(&mut self, id: TermId) -> &mut TermState {
        let at = match self.terms.iter().position(|t| t.id == id) {
            Some(at) => at,
            None => {
                self.terms.push(TermState { id, busy: None, since: 0 });
                self.terms.len() - 1
            }
        };
        &mut self.terms[at]
    }

    /// Changes which results come from the file. Those that change their source are cleared, so that the cluster's data never
    /// appears as the file's, or the reverse.
    fn set_from_file(&mut self, ids: Vec<SubscriptionId>) {
        let before = core::mem::replace(&mut self.from_file, ids.clone());
        for id in before.iter().chain(&ids).filter(|id| before.contains(id) != ids.contains(id)) {
            match *id {
                id::KEYS => self.keys = Ptr::default(),
                id::OFFERED => self.offered = Ptr::default(),
                id::AXIS => self.axis = Ptr::default(),
                id::VALUE => (self.value, self.value_gone) = (None, None),
                other => self.set_result(other, QueryResult::NotFound { reason: String::new() }),
            }
        }
    }

    fn set_result(&mut self, id: SubscriptionId, result: QueryResult) {
        match result {
            QueryResult::Now(now) => {
                // An unchanged request is no news: the engine may not have received the user's latest choice yet.
                if now.trace != self.now.trace {
                    self.followed = now.trace.or(self.followed);
                }
                self.now = Ptr::new(*now);
            }
            QueryResult::Strip(strip) => self.strip = Ptr::new(strip),
            QueryResult::Requests(list) if id == id::COMPONENT_WRITES => {
                self.component_writes = Ptr::new(list)
            }
            QueryResult::Requests(list) => self.requests = Ptr::new(list),
            QueryResult::Path(path) => self.path = Ptr::new(*path),
            QueryResult::Stage(stage) => self.stage = Some(Ptr::new(*stage)),
            QueryResult::Keys(keys) if id == id::OFFERED => self.offered = Ptr::new(keys),
            QueryResult::Keys(keys) => self.keys = Ptr::new(keys),
            QueryResult::Key(key) => self.key = Some(Ptr::new(key)),
            QueryResult::Value(value) if id::COMPARED.contains(&id) => {
                self.compared[usize::from(id == id::COMPARED[1])] = Compared::Found(Ptr::new(*value));
            }
            QueryResult::NotFound { .. } if id::COMPARED.contains(&id) => {
                self.compared[usize::from(id == id::COMPARED[1])] = Compared::Absent;
            }
            QueryResult::Value(value) if id == id::TEXT => {
                // A manifest that cannot be read keeps the looks it had.
                if !value.fields.is_empty() {
                    self.slots = Ptr::new(assign_slots(&value.fields));
                }
                self.text = Some(Ptr::new(*value));
            }
            QueryResult::Value(value) => {
                self.value_gone = None;
                self.value = Some(Ptr::new(*value));
            }
            QueryResult::Cluster(cluster) => {
                if !core::mem::take(&mut self.rewound) {
                    self.news = news::since(&self.cluster, &cluster, self.ran.now).or(self.news.take());
                }
                self.not_modelled_dismissed &= self.cluster.not_modelled == cluster.not_modelled;
                let was_down = |name: &String| self.cluster.outages.iter().any(|o| o.process == *name);
                self.outages_dismissed &= cluster.outages.iter().all(|outage| was_down(&outage.process));
                self.cluster = Ptr::new(cluster);
            }
            QueryResult::Cache(cache) => self.cache = Some(Ptr::new(*cache)),
            QueryResult::Encryption(encryption) => self.encryption = Some(Ptr::new(*encryption)),
            QueryResult::Messages(messages) if id == id::RECENT_MESSAGES => {
                self.recent_messages = Ptr::new(messages.list)
            }
            QueryResult::Messages(messages) => self.messages = Ptr::new(messages),
            QueryResult::Replication(replication) => self.replication = Ptr::new(*replication),
            QueryResult::Guarantees(run) => self.workload = run.map(|run| Ptr::new(*run)),
            QueryResult::Axis(axis) => self.axis = Ptr::new(axis),
            QueryResult::Metrics(metrics) => self.metrics = Some(Ptr::new(metrics)),
            QueryResult::Database(database) => self.database = Some(Ptr::new(*database)),
            QueryResult::PageMap(map) => self.page_map = Some(Ptr::new(map)),
            QueryResult::Page(page) => self.page = Some(Ptr::new(*page)),
            QueryResult::Files(files) => self.files = Some(Ptr::new(files)),
            QueryResult::File(file) if id == id::DOWNLOAD => self.download = Some(Ptr::new(Ok(file))),
            QueryResult::FileNotFound(path) if id == id::DOWNLOAD => {
                self.download = Some(Ptr::new(Err(path)))
            }
            QueryResult::File(file) => (self.file, self.no_file) = (Some(Ptr::new(file)), None),
            QueryResult::FileNotFound(path) => (self.file, self.no_file) = (None, Some(path)),
            QueryResult::Lesson(lesson) => self.lesson = Some(Ptr::new(*lesson)),
            QueryResult::NotFound { reason: why } => match id {
                id::PATH => self.path = Ptr::default(),
                id::STAGE => self.stage = None,
                id::LESSON => self.lesson = None,
                id::KEY => self.key = None,
                id::VALUE => {
                    self.value = None;
                    self.value_gone = Some(why);
                }
                id::CACHE => self.cache = None,
                id::DATABASE => self.database = None,
                id::PAGE_MAP => self.page_map = None,
                id::PAGE => self.page = None,
                _ => {}
            },
        }
    }
}

pub enum SessionAction {
    /// A response from the engine.
    Answer {
        ran: RunProgress,
        /// The event at which it was said; on the way to `ran.event` when that is reported again.
        at: u64,
        newest: u64,
        restored: bool,
        /// A world began: nothing of the one before is left.
        began: bool,
        /// Its inputs run again now; `restored` comes when it is where it was.
        again: bool,
        events: Vec<Event>,
    },
    /// There is a world to bring back.
    Restoring,
    /// Another world was requested; this one is shown until it is there, or refused.
    Another,
    DownloadProgress(u8),
    DownloadFailed(String),
    /// To another time; its event, if that is known.
    Moving(Option<u64>),
    Saved(u64),
    Loaded(u64),
    Notice(Notice),
    /// The notice with this key is done with.
    Heard(&'static str),
    /// Closes the notice about settings that are not modelled.
    DismissNotModelled,
    /// Closes the notice about static Pods that are down.
    DismissOutages,
    /// A link to this world, or that there can be none.
    Linked(Option<String>),
    Course(CourseAction),
    /// A file of progress was read, with so many lessons in it.
    Progressed(u32),
    EditTaken,
    /// Another request will be followed, or none.
    Follow(Option<TraceId>),
    Await(Option<(TermId, bool)>),
    /// The value shown so far is no longer the one requested.
    ForgetValue,
    /// Sets [`Session::from_file`].
    FromFile(Vec<SubscriptionId>),
    FileResult(SubscriptionId, Box<QueryResult>),
    ForgetFile,
    ForgetListing,
    Elsewhere,
    Guest,
    Preview,
    Left(Option<(u64, String)>),
}

impl Reducible for Session {
    type Action = SessionAction;

    fn reduce(self: Rc<Self>, action: SessionAction) -> Rc<Self> {
        let mut s = (*self).clone();
        match action {
            SessionAction::Answer { ran, at, newest, restored, began, again, events } => {
                if began {
                    let (restored, began, notices) =
                        (s.restored, s.began + 1, core::mem::take(&mut s.notices));
                    let (course, elsewhere) = (Course { running: None, ..s.course.clone() }, s.elsewhere);
                    let first = ran.event;
                    s = Session { first, restored, began, notices, course, elsewhere, ..Session::default() };
                }
                let before = core::mem::replace(&mut s.ran, ran).event;
                s.newest = newest.max(ran.event);
                if !s.looking_back() {
                    s.latest = ran.revision;
                }
                if restored {
                    s.moving = false;
                    s.towards = s.towards.filter(|event| (s.first..ran.event).contains(event));
                    s.restored += 1;
                    if before != ran.event {
                        s.rewound = true;
                        s.news = None;
                    }
                    s.stage = None;
                    s.restoring = again;
                }
                s.ready = !s.restoring;
                for event in events {
                    match event {
                        Event::Prompt { term, .. } => s.term(term).busy = None,
                        Event::Busy { term, command } => {
                            s.awaits =
                                s.awaits.map(|(awaited, entered)| (awaited, entered || awaited == term));
                            let term = s.term(term);
                            (term.busy, term.since) = (Some(command), at);
                        }
                        Event::QueryResult { id, .. } if s.from_file.contains(&id) => {}
                        Event::QueryResult { id, result } => s.set_result(id, *result),
                        Event::Lesson { request_id, about } => {
                            let mut all = (*s.lessons).clone();
                            all.retain(|(n, _)| *n != request_id);
                            all.push((request_id, about));
                            all.sort_by_key(|(n, _)| *n);
                            s.lessons = Ptr::new(all);
                        }
                        Event::Diagnostics { list, .. } => s.diagnostics = Ptr::new(list),
                        Event::Edit { effect, term, name, text } => {
                            s.edit = Some(EditRequest { effect, term, name, text })
                        }
                        Event::Rejected { subject: what, reason: why } => {
                            s.tell(Notice { key: "notice.refused", text: format!("{what}: {why}") });
                        }
                        Event::LeaderTransferFailed { process } => {
                            s.tell(Notice { key: "notice.stayed", text: process });
                        }
                        // Terminals and editors get theirs directly.
                        Event::Term { .. }
                        | Event::Clear { .. }
                        | Event::Running { .. }
                        | Event::Completions { .. }
                        | Event::Suggestions { .. } => {}
                    }
                }
            }
            SessionAction::Restoring => s.restoring = true,
            SessionAction::Another => s.another = true,
            SessionAction::DownloadProgress(percent) => {
                (s.download_percent, s.download_error) = (percent, None)
            }
            SessionAction::DownloadFailed(error) => s.download_error = Some(error),
            SessionAction::Moving(event) => (s.moving, s.towards) = (true, event),
            SessionAction::Saved(revision) => s.saved = Some(revision),
            SessionAction::Loaded(revision) => (s.saved, s.loaded) = (Some(revision), Some(revision)),
            SessionAction::Notice(notice) => {
                (s.another, s.moving, s.towards) = (false, false, None);
                s.tell(notice);
            }
            SessionAction::DismissNotModelled => s.not_modelled_dismissed = true,
            SessionAction::DismissOutages => s.outages_dismissed = true,
            SessionAction::Heard(key) => s.notices.retain(|n| n.key != key),
            SessionAction::Linked(link) => s.link = Some(link),
            SessionAction::Course(action) => {
                // The summaries of the previous files are obsolete.
                if matches!(action, CourseAction::Opened(_) | CourseAction::Assign(_)) {
                    let first = if matches!(action, CourseAction::Assign(_)) {
                        request::ASSIGNMENT
                    } else {
                        request::OPENED
                    };
                    s.lessons = Ptr::new(s.lessons.iter().filter(|(id, _)| *id < first).cloned().collect());
                }
                s.course.apply(action);
            }
            SessionAction::Progressed(lessons) => s.taken = Some(lessons),
            SessionAction::EditTaken => s.edit = None,
            SessionAction::Follow(trace) => {
                s.followed = trace;
                if trace.is_none() {
                    (s.path, s.stage) = (Ptr::default(), None);
                }
            }
            SessionAction::Await(write) => s.awaits = write,
            SessionAction::ForgetValue => {
                s.value = None;
                s.value_gone = None;
            }
            SessionAction::FromFile(ids) if ids == s.from_file => return self,
            SessionAction::FromFile(ids) => s.set_from_file(ids),
            SessionAction::FileResult(id, result) if s.from_file.contains(&id) => s.set_result(id, *result),
            SessionAction::FileResult(..) => return self,
            SessionAction::ForgetListing => s.files = None,
            SessionAction::ForgetFile => (s.file, s.no_file) = (None, None),
            SessionAction::Elsewhere => s.elsewhere = true,
            SessionAction::Guest => s.guest = true,
            SessionAction::Preview => s.preview = true,
            SessionAction::Left(left) => s.left = left,
        }
        s.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answer(s: Session, newest: u64, ran: RunProgress, events: Vec<Event>) -> Session {
        let next = Rc::new(s).reduce(SessionAction::Answer {
            ran,
            at: ran.event,
            newest,
            restored: false,
            began: false,
            again: false,
            events,
        });
        (*next).clone()
    }

    #[test]
    fn looking_back_is_before_the_newest_event() {
        let s = answer(Session::default(), 9, RunProgress { event: 5, ..RunProgress::default() }, vec![]);
        assert!(s.looking_back());
        let s = answer(s, 9, RunProgress { event: 9, ..RunProgress::default() }, vec![]);
        assert!(!s.looking_back());
    }

    #[test]
    fn what_the_cluster_does_is_no_news_only_after_going_back() {
        let cluster = |alive| {
            let process = query::Process { name: "m1".into(), alive, ..query::Process::default() };
            let cluster = query::Cluster { processes: vec![process], ..query::Cluster::default() };
            vec![Event::QueryResult { id: id::CLUSTER, result: Box::new(QueryResult::Cluster(cluster)) }]
        };
        let restored = |s: Session, event| {
            let ran = RunProgress { event, ..RunProgress::default() };
            let (newest, events) = (9, vec![]);
            let action = SessionAction::Answer {
                ran,
                at: event,
                newest,
                restored: true,
                began: false,
                again: false,
                events,
            };
            (*Rc::new(s).reduce(action)).clone()
        };
        let ran = RunProgress { event: 9, ..RunProgress::default() };
        let running = answer(Session::default(), 9, ran, cluster(true));
        // The same moment in another engine: the next window says that m1 was killed.
        assert!(answer(restored(running.clone(), 9), 9, ran, cluster(false)).news.is_some());
        assert!(answer(restored(running, 5), 9, ran, cluster(false)).news.is_none());
    }

    #[test]
    fn a_terminal_is_busy_until_its_prompt_comes() {
        let busy = Event::Busy { term: 2, command: "kubectl get pods -w".into() };
        let s = answer(Session::default(), 0, RunProgress::default(), vec![busy]);
        assert_eq!(s.terms, [TermState { id: 2, busy: Some("kubectl get pods -w".into()), since: 0 }]);
        assert_eq!(s.pending_command(), Some((2, "kubectl get pods -w")));
        let s = answer(
            s,
            0,
            RunProgress::default(),
            vec![Event::Prompt { term: 2, prompt: "~ $ ".into(), more: false }],
        );
        assert_eq!(s.terms, [TermState { id: 2, busy: None, since: 0 }]);
        assert_eq!(s.pending_command(), None);
    }

    #[test]
    fn a_tab_that_is_not_saved_goes_on_saying_so() {
        let tell = |s: Session, key| {
            let notice = Notice { key, text: String::new() };
            (*Rc::new(s).reduce(SessionAction::Notice(notice))).clone()
        };
        let s = tell(tell(Session::default(), "notice.elsewhere"), "notice.cut");
        let s = tell(s, "notice.refused");
        assert_eq!(
            s.notices.iter().map(|n| n.key).collect::<Vec<_>>(),
            ["notice.elsewhere", "notice.refused"]
        );
    }

    #[test]
    fn what_is_gone_is_forgotten_with_its_reason() {
        let gone = Event::QueryResult {
            id: id::VALUE,
            result: Box::new(QueryResult::NotFound { reason: "compacted".into() }),
        };
        let s = answer(Session::default(), 0, RunProgress::default(), vec![gone]);
        assert_eq!(s.value_gone.as_deref(), Some("compacted"));
    }
}
