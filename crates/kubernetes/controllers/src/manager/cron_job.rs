//! The CronJob controller (`pkg/controller/cronjob`).

use super::job::outcome;
use super::owners::Owners;
use super::pods::{controlled_by, seconds};
use super::{Context, spawn};
use api::cron::Schedule;
use apimachinery::time::Time;
use apimachinery::types::List;
use apimachinery::types::batchv1::{CronJob, Job};
use apimachinery::types::corev1::ObjectReference;
use apimachinery::types::metav1::{DeleteOptions, ObjectMeta};
use jiff::Timestamp;
use jiff::tz::{TimeZone, TimeZoneDatabase};
use kube_client::{Change, Client, CoreRecorder, Informer, RequestError, key_of, owner_reference, reference};
use sim::Duration;
use std::rc::Rc;

const SCHEDULED: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";
/// Added to requeue delays to allow for clock skew.
const DELTA: Duration = Duration::from_millis(100);
/// Number of missed schedules that triggers a warning.
const MANY_MISSED: i64 = 100;

/// Jobs by the namespace and name of their controller.
const BY_CONTROLLER_NAME: kube_client::Index = kube_client::Index {
    name: "controller name",
    values: |job| Vec::from_iter(job.metadata().controller().map(|r| [job.namespace(), r.name()].join("/"))),
};

struct Controller {
    cron_jobs: Owners<CronJob>,
    jobs: Informer<Job>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        cron_jobs: Owners::new(context, Duration::ZERO, |_| None),
        jobs: context.informer(),
    });
    let c = me.clone();
    me.cron_jobs.all.add_handler(move |change| c.cron_job_changed(change));
    let c = me.clone();
    me.jobs.add_handler(move |change| {
        if change.object().metadata().controller().is_some() {
            c.cron_jobs.wake(change);
        }
    });
    let informers = vec![me.cron_jobs.all.untyped(), me.jobs.untyped()];
    spawn(context, "cronjob-controller", informers, |_, api| async move {
        let events = CoreRecorder::new(&api, "cronjob-controller", "");
        let queue = me.cron_jobs.queue.clone();
        queue
            .work(|key| {
                let (me, api, events) = (me.clone(), api.clone(), events.clone());
                async move {
                    let Some(cron_job) = me.cron_jobs.all.get(&key) else { return Ok(()) };
                    let reconciler =
                        Reconciler { me: &me, api: &api, events: &events, cron_job, changed: false };
                    if let Some(wait) = reconciler.run().await? {
                        me.cron_jobs.queue.add_after(&key, wait);
                    }
                    Ok(())
                }
            })
            .await;
    });
}

/// A schedule and its time zone.
struct Clock {
    schedule: Schedule,
    zone: TimeZone,
}

fn moment(seconds: i64) -> Timestamp {
    Timestamp::from_second(seconds).unwrap_or_default()
}

impl Clock {
    /// Returns the next activation. Daylight saving changes skip or repeat local times.
    fn next(&self, after: i64) -> Option<i64> {
        let (mut from, mut ahead) = (after, self.ahead(after));
        let mut changes = self.zone.following(moment(after));
        loop {
            let next = self.schedule.next(from + ahead)? - ahead;
            match changes.next().map(|change| change.timestamp().as_second()).filter(|at| *at <= next) {
                None => return Some(next),
                Some(change) => (from, ahead) = (change - 1, self.ahead(change)),
            }
        }
    }

    /// Seconds ahead of UTC.
    fn ahead(&self, at: i64) -> i64 {
        self.zone.to_offset(moment(at)).seconds().into()
    }

    /// RFC 3339 with the zone's offset.
    fn text(&self, at: i64) -> String {
        let ahead = self.ahead(at);
        let local = Time::from_unix(at + ahead).to_rfc3339();
        let (sign, minutes) = if ahead < 0 { ('-', -ahead / 60) } else { ('+', ahead / 60) };
        match minutes {
            0 => local,
            m => format!("{}{sign}{:02}:{:02}", local.trim_end_matches('Z'), m / 60, m % 60),
        }
    }
}

/// Returns the schedule's time zone, or `None` if it is unknown.
fn zone(cron_job: &CronJob) -> Option<TimeZone> {
    match cron_job.spec().time_zone().unwrap_or("") {
        "" => Some(TimeZone::UTC),
        name => TimeZoneDatabase::bundled().get(name).ok(),
    }
}

/// The result of `mostRecentScheduleTime`.
struct MissedSchedules {
    /// Start of the interval searched.
    earliest: i64,
    /// The most recent unmet schedule time.
    last: Option<i64>,
    count: i64,
}

const INTERVAL_TOO_SHORT: &str = "time difference between two schedules is less than 1 second";

fn missed(
    cron_job: &CronJob,
    now: i64,
    clock: &Clock,
    with_deadline: bool,
) -> Result<MissedSchedules, &'static str> {
    let created = cron_job.metadata().creation_timestamp();
    let mut earliest = seconds(cron_job.status().last_schedule_time().or(created));
    if let Some(deadline) = cron_job.spec().starting_deadline_seconds().filter(|_| with_deadline) {
        earliest = earliest.max(now - deadline);
    }
    let first = clock.next(earliest).ok_or(INTERVAL_TOO_SHORT)?;
    let second = clock.next(first).ok_or(INTERVAL_TOO_SHORT)?;
    if now < first {
        return Ok(MissedSchedules { earliest, last: None, count: 0 });
    }
    if now < second {
        return Ok(MissedSchedules { earliest, last: Some(first), count: 0 });
    }
    let interval = second - first;
    let count = (now - first) / interval + 1;
    let mut last = None;
    let mut at = first + (count - 2) * interval;
    while let Some(t) = clock.next(at).filter(|t| *t <= now) {
        last = Some(t);
        at = t;
    }
    Ok(MissedSchedules { earliest, last, count })
}

/// Returns the time until the next run (`nextScheduleTimeDuration`).
fn until_next(cron_job: &CronJob, now_nanos: i64, clock: &Clock) -> Duration {
    let now = now_nanos.div_euclid(1_000_000_000);
    let from = match missed(cron_job, now, clock, false) {
        Ok(MissedSchedules { last: Some(last), .. }) => last,
        Ok(MissedSchedules { earliest, count: 0, .. }) => earliest,
        _ => now,
    };
    let next = clock.next(from).unwrap_or(now);
    let wait = next.saturating_mul(1_000_000_000).saturating_sub(now_nanos);
    Duration::from_nanos(u64::try_from(wait).unwrap_or(0)) + DELTA
}

impl Controller {
    /// Requeues for the next activation if the schedule changed, and immediately otherwise.
    fn cron_job_changed(&self, change: &Change<CronJob>) {
        let new = change.object();
        let key = key_of(new);
        if let Change::Updated(old, _) = change
            && (old.spec().schedule(), old.spec().time_zone())
                != (new.spec().schedule(), new.spec().time_zone())
            && let (Ok(schedule), Some(zone)) = (Schedule::parse(new.spec().schedule()), zone(new))
        {
            let now = self.cron_jobs.queue.sim().unix_nanos();
            return self.cron_jobs.queue.add_after(&key, until_next(new, now, &Clock { schedule, zone }));
        }
        self.cron_jobs.queue.add(&key);
    }
}

/// The state of one CronJob sync.
struct Reconciler<'a> {
    me: &'a Controller,
    api: &'a Client,
    events: &'a CoreRecorder,
    /// A working copy with the new status.
    cron_job: CronJob,
    changed: bool,
}

impl Reconciler<'_> {
    fn event(&self, normal: bool, reason: &str, message: &str) {
        self.events.event(reference(&self.cron_job), normal, reason, message);
    }

    fn active(&self) -> List<'_, ObjectReference> {
        self.cron_job.status().active()
    }

    fn is_active(&self, job: &Job) -> bool {
        self.active().iter().any(|r| r.uid() == job.uid())
    }

    fn forget(&mut self, uid: &str) {
        self.cron_job.status_mut().active_mut().retain(|r| r.uid() != uid);
        self.changed = true;
    }

    /// Syncs the CronJob and returns the requeue delay, if any.
    async fn run(mut self) -> Result<Option<Duration>, RequestError> {
        let jobs = self.me.jobs.by_index(BY_CONTROLLER_NAME, &key_of(&self.cron_job));
        self.clean_up(&jobs).await;
        let next = self.step(&jobs).await;
        if self.changed {
            self.api.update_status(&self.cron_job).await?;
        }
        next
    }

    /// Deletes finished Jobs beyond the history limits, oldest first.
    async fn clean_up(&mut self, jobs: &[Job]) {
        let successful = self.cron_job.spec().successful_jobs_history_limit();
        let failed = self.cron_job.spec().failed_jobs_history_limit();
        for (how, limit) in [("Complete", successful), ("Failed", failed)] {
            let Some(limit) = limit.and_then(|n| usize::try_from(n).ok()) else { continue };
            let mut ended: Vec<&Job> = jobs.iter().filter(|j| outcome(j) == Some(how)).collect();
            ended.sort_by_cached_key(|j| {
                let started = j.status().start_time();
                (started.is_none(), seconds(started), j.name().to_owned())
            });
            let too_many = ended.len().saturating_sub(limit);
            for job in &ended[..too_many] {
                self.delete(job).await;
            }
        }
    }

    async fn delete(&mut self, job: &Job) -> bool {
        match self.api.delete(job, &DeleteOptions::new().with_propagation_policy("Background")).await {
            Ok(_) => {
                self.forget(job.uid());
                self.event(true, "SuccessfulDelete", &format!("Deleted job {}", job.name()));
                true
            }
            Err(f) => {
                self.event(false, "FailedDelete", &format!("Deleted job: {f}"));
                false
            }
        }
    }

    /// Brings the list of running Jobs up to date.
    async fn compare(&mut self, jobs: &[Job]) -> Result<(), RequestError> {
        for job in jobs {
            let name = job.name();
            let Some(how) = outcome(job) else {
                if !self.is_active(job) {
                    let fresh: CronJob =
                        self.api.get(self.cron_job.namespace(), self.cron_job.name()).await?;
                    if fresh.status().active().iter().any(|r| r.uid() == job.uid()) {
                        self.cron_job = fresh;
                        continue;
                    }
                    let text = format!("Saw a job that the controller did not create or forgot: {name}");
                    self.event(false, "UnexpectedJob", &text);
                }
                continue;
            };
            if self.is_active(job) {
                self.forget(job.uid());
                let text = format!("Saw completed job: {name}, condition: {how}");
                self.event(true, "SawCompletedJob", &text);
            }
            let ended = job.status().completion_time();
            if how == "Complete" && seconds(ended) > seconds(self.cron_job.status().last_successful_time()) {
                self.cron_job.status_mut().set_last_successful_time(ended);
                self.changed = true;
            }
        }
        for r in self.active().to_vec() {
            let uid = r.uid();
            if jobs.iter().any(|j| j.uid() == uid) {
                continue;
            }
            match self.api.get::<Job>(r.namespace(), r.name()).await {
                Err(f) if f.is_not_found() => {
                    self.event(true, "MissingJob", &format!("Active job went missing: {}", r.name()));
                    self.forget(uid);
                }
                other => {
                    other?;
                }
            }
        }
        Ok(())
    }

    async fn step(&mut self, jobs: &[Job]) -> Result<Option<Duration>, RequestError> {
        let now_nanos = self.api.sim().unix_nanos();
        let now = now_nanos.div_euclid(1_000_000_000);
        self.compare(jobs).await?;
        if self.cron_job.is_terminating() || self.cron_job.spec().suspend() == Some(true) {
            return Ok(None);
        }
        let Some(zone) = zone(&self.cron_job) else {
            let name = self.cron_job.spec().time_zone().unwrap_or("");
            let text = format!("invalid timeZone: {name:?}: unknown time zone {name}");
            self.event(false, "UnknownTimeZone", &text);
            return Ok(None);
        };
        let text = self.cron_job.spec().schedule().to_owned();
        let schedule = match Schedule::parse(&text) {
            Ok(schedule) => schedule,
            Err(e) => {
                self.event(false, "UnparseableSchedule", &format!("unparseable schedule: {text:?} : {e}"));
                return Ok(None);
            }
        };
        let clock = Clock { schedule, zone };
        let due = match missed(&self.cron_job, now, &clock, true) {
            Ok(due) => due,
            Err(e) => {
                self.event(false, "InvalidSchedule", &format!("invalid schedule: {text} : {e}"));
                return Ok(None);
            }
        };
        if due.count > MANY_MISSED && due.last.is_some() {
            let text = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew";
            self.event(false, "TooManyMissedTimes", text);
        }
        if let Some(at) = due.last
            && !self.start(at, now, &clock).await?
        {
            return Ok(None);
        }
        Ok(Some(until_next(&self.cron_job, now_nanos, &clock)))
    }

    /// Creates the scheduled Job if it is due and allowed. Returns whether to requeue.
    async fn start(&mut self, at: i64, now: i64, clock: &Clock) -> Result<bool, RequestError> {
        let c = &self.cron_job;
        if c.spec().starting_deadline_seconds().is_some_and(|deadline| at + deadline < now) {
            let text = format!("Missed scheduled time to start a job: {}", rfc1123(at));
            self.event(false, "MissSchedule", &text);
            return Ok(true);
        }
        let name = format!("{}-{}", c.name(), at / 60);
        let known = self.active().iter().any(|r| r.name() == name);
        if known || seconds(c.status().last_schedule_time()) == at {
            return Ok(true);
        }
        match c.spec().concurrency_policy() {
            "Forbid" if !self.active().is_empty() => {
                let text =
                    "Not starting job because prior execution is running and concurrency policy is Forbid";
                self.event(true, "JobAlreadyActive", text);
                return Ok(true);
            }
            "Replace" => {
                for r in self.active().to_vec() {
                    let job = self.api.get::<Job>(r.namespace(), r.name()).await;
                    if let Err(f) = &job {
                        self.event(false, "FailedGet", &format!("Get job: {f}"));
                    }
                    let job = job?;
                    if !self.delete(&job).await {
                        let message = format!("could not replace job {}", key_of(&job));
                        return Err(RequestError::client_side(message));
                    }
                }
            }
            _ => {}
        }
        let job = self.job(&name, clock.text(at));
        let namespace = self.cron_job.namespace();
        let job = match self.api.create(namespace, &job).await {
            Ok(job) => {
                self.event(true, "SuccessfulCreate", &format!("Created job {name}"));
                job
            }
            Err(f) if f.is_already_exists() => {
                let there = self.api.get::<Job>(namespace, &name).await?;
                if !controlled_by(&there, &self.cron_job) || self.is_active(&there) {
                    return Ok(false);
                }
                there
            }
            Err(f) => {
                if !f.is_namespace_terminating() {
                    self.event(false, "FailedCreate", &format!("Error creating job: {f}"));
                }
                return Err(f);
            }
        };
        self.cron_job.status_mut().active_mut().push(reference(&job));
        self.cron_job.status_mut().set_last_schedule_time(Time::from_unix(at));
        self.changed = true;
        Ok(true)
    }

    fn job(&self, name: &str, scheduled: String) -> Job {
        let template = self.cron_job.spec().job_template();
        let mut metadata = ObjectMeta::new()
            .with_name(name)
            .with_labels(template.metadata().labels())
            .with_annotations(template.metadata().annotations())
            .with_owner_references([owner_reference(&self.cron_job)]);
        metadata.annotations_mut().insert(SCHEDULED, scheduled);
        Job::new().with_metadata(metadata).with_spec(template.spec())
    }
}

/// Go's `time.RFC1123Z` in UTC.
fn rfc1123(at: i64) -> String {
    let days = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let (year, month, day, hour, minute, second) = apimachinery::time::civil(at);
    let weekday = usize::try_from(at.div_euclid(86_400).rem_euclid(7)).map_or("", |d| days[d]);
    let month = months[month as usize - 1];
    format!("{weekday}, {day:02} {month} {year} {hour:02}:{minute:02}:{second:02} +0000")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The next times of a schedule in Berlin, as `robfig/cron` gives them.
    fn berlin(schedule: &str, after: i64) -> Vec<i64> {
        let zone = TimeZoneDatabase::bundled().get("Europe/Berlin").unwrap();
        let clock = Clock { schedule: Schedule::parse(schedule).unwrap(), zone };
        let next = |at: &i64| clock.next(*at);
        std::iter::successors(Some(after), next).skip(1).take(3).collect()
    }

    #[test]
    fn half_past_two_is_left_out_in_march_and_comes_twice_in_october() {
        // 2026-03-28 22:00 UTC; 2026-10-24 23:00 UTC
        assert_eq!(berlin("30 2 * * *", 1_774_735_200), [1_774_830_600, 1_774_917_000, 1_775_003_400]);
        assert_eq!(berlin("30 2 * * *", 1_792_882_800), [1_792_888_200, 1_792_891_800, 1_792_978_200]);
        assert_eq!(berlin("0 * * * *", 1_792_882_800), [1_792_886_400, 1_792_890_000, 1_792_893_600]);
        assert_eq!(berlin("0 9 29 2 *", 1_767_225_600), [1_835_424_000, 1_961_654_400, 2_087_884_800]);
        assert_eq!(berlin("0 0 * * 1-5", 1_774_735_200), [1_774_821_600, 1_774_908_000, 1_774_994_400]);
    }
}
