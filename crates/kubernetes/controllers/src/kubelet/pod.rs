//! The Pod worker, which takes one Pod from startup to deletion.

use super::status::{ContainerState, PodRuntime, full_image_name, pod_status};
use super::{Kubelet, Profile, Worker, program};
use apimachinery::json;
use apimachinery::patch::create_two_way;
use apimachinery::time::Time;
use apimachinery::types::corev1::{Container, Pod};
use apimachinery::types::metav1::{DeleteOptions, Preconditions};
use apimachinery::types::{ApiKind, OrZero};
use kube_client::{RequestError, now, reference, set_timer_cause};
use sim::{Duration, Origin};
use std::rc::Rc;

/// Delay before a new Pod's first status update.
const SYNC: Duration = Duration::from_millis(40);
/// Time to create the sandbox.
const SANDBOX: Duration = Duration::from_millis(280);
/// Time to create the sandbox on a hollow node (kubemark: 200 to 450 ms).
const HOLLOW_SANDBOX: Duration = Duration::from_millis(200);
/// Time to start a container.
const START: Duration = Duration::from_millis(20);
/// Default run time of an init container in the Full profile.
const INIT: Duration = Duration::from_millis(900);
/// Time for a container to exit after the stop signal.
const STOP: Duration = Duration::from_millis(20);
/// Time to clean up a Pod after its last container exits.
const CLEAN_UP: Duration = Duration::from_millis(150);
/// Delay before retrying a failed status update or sandbox creation.
const RETRY: Duration = Duration::from_secs(10);

/// The Pod is terminating or deleted.
pub(super) struct Interrupted;

pub(super) fn version(pod: &Pod) -> u64 {
    pod.resource_version().parse().unwrap_or(0)
}

impl Worker {
    pub(super) fn pod(&self) -> Pod {
        self.pod.borrow().clone()
    }

    fn ending(&self) -> bool {
        self.gone.get() || self.pod().is_terminating()
    }
}

impl Kubelet {
    pub(super) async fn run_pod_worker(self: Rc<Kubelet>, w: Rc<Worker>) {
        let pod = w.pod();
        if matches!(pod.status().phase(), "Succeeded" | "Failed") && !w.ending() {
            return self.until_ending_then_remove(&w).await;
        }
        let resumed = PodRuntime::from_status(&pod);
        let fresh = resumed.is_none();
        let mut rt = resumed.unwrap_or_else(|| PodRuntime::new(&pod, now(self.api.sim())));
        if self.full() {
            rt.host = self.node_address();
        }
        self.runtime.record(&pod, &rt);
        if fresh && !w.ending() {
            // A Pod interrupted during startup terminates like a running one.
            let _ = self.start_pod(&w, &mut rt).await;
        }
        while !w.ending() {
            let next = if self.full() { self.next_end(&w, &rt) } else { None };
            let Some((i, left, code)) = next else {
                self.live(&w, &mut rt).await;
                break;
            };
            if self.api.sim().timeout(left, self.live(&w, &mut rt)).await.is_ok() {
                break;
            }
            self.timer_fired();
            if let Some(ContainerState::Running(from)) = rt.containers.get(i).cloned() {
                rt.containers[i] = ContainerState::Terminated(from, now(self.api.sim()), code);
            }
            let pod = w.pod();
            if code != 0 && pod.spec().restart_policy() == "OnFailure" {
                let c = pod.spec().containers().get(i).or_zero();
                let text = "not modelled here: restarts of containers";
                self.event(&pod, c, "containers", false, "BackOff", text);
            } else if rt.containers.iter().all(|c| matches!(c, ContainerState::Terminated(..))) {
                rt.stopped = true;
                self.push(&w, &rt).await;
                return self.until_ending_then_remove(&w).await;
            }
            self.push(&w, &rt).await;
        }
        self.stop_pod(&w, &mut rt).await;
    }

    /// Stops the containers of the Pods that were deleted while no kubelet ran.
    pub(super) async fn stop_orphans(self: Rc<Kubelet>) {
        self.pods.synced().await;
        self.runtime.retain(|uid| self.workers.borrow().contains_key(uid));
    }

    /// Reports whether something else, such as the node controller or a restore, has replaced the status of `rt` since
    /// the kubelet wrote it (upstream's `needsReconcile`).
    fn needs_reconcile(&self, w: &Worker, rt: &PodRuntime) -> bool {
        let pod = w.pod();
        version(&pod) > w.synced.get()
            && *pod.status() != pod_status(&pod, rt, self.settings.profile, now(self.api.sim()))
    }

    /// Handles spec changes, and keeps the stored status true to `rt`, until the Pod terminates.
    async fn live(&self, w: &Worker, rt: &mut PodRuntime) {
        let mut generation = w.pod().metadata().generation();
        while !w.ending() {
            if self.needs_reconcile(w, rt) {
                set_timer_cause(self.api.sim(), &w.pod());
                self.push(w, rt).await;
            }
            w.signal.wait().await;
            let latest = w.pod().metadata().generation();
            if latest != generation && !w.ending() {
                generation = latest;
                self.follow_instruction(w);
                // An interruption means that the Pod is terminating.
                let _ = self.restart_changed(w, rt).await;
                self.push(w, rt).await;
            }
        }
    }

    /// Restarts containers whose image changed.
    async fn restart_changed(&self, w: &Worker, rt: &mut PodRuntime) -> Result<(), Interrupted> {
        let pod = w.pod();
        for (i, c) in pod.spec().containers().iter().enumerate() {
            let image = full_image_name(c.image());
            let (Some(ContainerState::Running(from)), Some(past)) =
                (rt.containers.get(i), rt.past.get_mut(i))
            else {
                continue;
            };
            if past.image == image {
                continue;
            }
            let text = format!("Container {} definition changed, will be restarted", c.name());
            self.event(&pod, c, "containers", true, "Killing", &text);
            past.last = Some((*from, now(self.api.sim()), 0));
            past.restarts += 1;
            past.image = image;
            self.pull(w, &pod, c, "containers").await?;
            self.created_and_started(&pod, c, "containers");
            rt.containers[i] = ContainerState::Running(now(self.api.sim()));
        }
        Ok(())
    }

    /// Returns the next container to exit, its remaining run time and its exit code.
    fn next_end(&self, w: &Worker, rt: &PodRuntime) -> Option<(usize, Duration, i64)> {
        let pod = w.pod();
        let now = self.api.sim().unix_nanos();
        let containers = pod.spec().containers().iter().zip(&rt.containers).enumerate();
        let ends = containers.filter_map(|(i, (c, state))| {
            let ContainerState::Running(from) = state else { return None };
            let end = program::end(&pod, c)?;
            // Whole seconds, as in the status, so that a kubelet restart does not move the exit.
            let since = if from.is_zero() { now } else { Time { nanos: 0, ..*from }.unix_nanos() };
            let passed = Duration::from_nanos(u64::try_from(now.saturating_sub(since)).unwrap_or(0));
            Some((i, end.after.saturating_sub(passed), end.code))
        });
        ends.min_by_key(|(_, left, _)| *left)
    }

    async fn until_ending_then_remove(&self, w: &Worker) {
        while !w.ending() {
            w.signal.wait().await;
        }
        self.follow_instruction(w);
        self.remove(w).await;
    }

    /// Makes the event that the worker is about to act on the cause of its work.
    fn follow_instruction(&self, w: &Worker) {
        self.api.sim().set_cause(w.instruction.borrow().clone());
    }

    fn timer_fired(&self) {
        self.api.sim().set_cause(self.api.sim().cause().deferred(Origin::Timer));
    }

    /// Waits for a step of the container runtime, unless the Pod starts terminating.
    pub(super) async fn step(&self, w: &Worker, d: Duration) -> Result<(), Interrupted> {
        self.sleep(w, d).await.inspect(|()| self.timer_fired())
    }

    /// Sleeps unless the Pod starts terminating.
    async fn sleep(&self, w: &Worker, d: Duration) -> Result<(), Interrupted> {
        let interrupted = async {
            while !w.ending() {
                w.signal.wait().await;
            }
        };
        match self.api.sim().timeout(d, interrupted).await {
            Ok(()) => Err(Interrupted),
            Err(_) => Ok(()),
        }
    }

    async fn start_pod(&self, w: &Worker, rt: &mut PodRuntime) -> Result<(), Interrupted> {
        self.sleep(w, SYNC).await?;
        self.push(w, rt).await;
        self.mount(w).await?;
        let hollow = self.settings.profile == Profile::Hollow;
        self.step(w, if hollow { HOLLOW_SANDBOX } else { SANDBOX }).await?;
        let address = self.wait_for_address(w).await?;
        rt.sandbox = true;
        self.push(w, rt).await;
        let pod = w.pod();
        rt.address = address;
        for (i, c) in pod.spec().init_containers().iter().enumerate() {
            self.pull(w, &pod, c, "initContainers").await?;
            self.created_and_started(&pod, c, "initContainers");
            self.step(w, START).await?;
            let from = now(self.api.sim());
            rt.init[i] = ContainerState::Running(from);
            self.push(w, rt).await;
            if self.settings.profile == Profile::Hollow {
                // Containers never exit on a fake runtime.
                loop {
                    self.step(w, Duration::from_secs(86_400)).await?;
                }
            }
            if c.restart_policy() == Some("Always") {
                continue;
            }
            self.step(w, INIT).await?;
            rt.init[i] = ContainerState::Terminated(from, now(self.api.sim()), 0);
            self.push(w, rt).await;
        }
        for (i, c) in pod.spec().containers().iter().enumerate() {
            self.pull(w, &pod, c, "containers").await?;
            self.created_and_started(&pod, c, "containers");
            if let (Some(s), Some(past)) = (rt.containers.get_mut(i), rt.past.get_mut(i)) {
                *s = ContainerState::Running(now(self.api.sim()));
                past.image = full_image_name(c.image());
            }
        }
        self.step(w, START).await?;
        self.push(w, rt).await;
        Ok(())
    }

    async fn wait_for_address(&self, w: &Worker) -> Result<String, Interrupted> {
        loop {
            if let Some(address) = self.pod_address(&w.pod()) {
                return Ok(address);
            }
            if let Some(recorder) = &self.recorder {
                let text = "Failed to create pod sandbox: no IP addresses available in the node's range";
                recorder.event(reference(&w.pod()), false, "FailedCreatePodSandBox", text);
            }
            self.step(w, RETRY).await?;
        }
    }

    fn event(&self, pod: &Pod, c: &Container, list: &str, normal: bool, reason: &str, message: &str) {
        let Some(recorder) = &self.recorder else { return };
        let about = reference(pod).with_field_path(format!("spec.{list}{{{}}}", c.name()));
        recorder.event(about, normal, reason, message);
    }

    async fn pull(&self, w: &Worker, pod: &Pod, c: &Container, list: &str) -> Result<(), Interrupted> {
        let image = c.image();
        let full = full_image_name(image);
        let cached = self.runtime.images.borrow().contains(&full);
        let policy = match c.image_pull_policy() {
            "" if full.ends_with(":latest") => "Always",
            "" => "IfNotPresent",
            p => p,
        };
        if cached && policy != "Always" {
            let text = format!("Container image {image:?} already present on machine");
            self.event(pod, c, list, true, "Pulled", &text);
            return Ok(());
        }
        if self.full() {
            self.event(pod, c, list, true, "Pulling", &format!("Pulling image {image:?}"));
            // A cached image needs only its manifest.
            let d = if cached { self.settings.image_pull / 10 } else { self.settings.image_pull };
            self.step(w, d).await?;
            let took = gocompat::time::format_std_duration(d);
            let text = format!(
                "Successfully pulled image {image:?} in {took} ({took} including waiting). Image size: 0 bytes."
            );
            self.event(pod, c, list, true, "Pulled", &text);
        }
        if self.runtime.images.borrow_mut().insert(full) {
            self.pulls.borrow_mut().merge(&self.api.sim().cause());
            self.status_changed.raise();
        }
        Ok(())
    }

    fn created_and_started(&self, pod: &Pod, c: &Container, list: &str) {
        self.event(pod, c, list, true, "Created", "Container created");
        self.event(pod, c, list, true, "Started", "Container started");
    }

    async fn stop_pod(&self, w: &Worker, rt: &mut PodRuntime) {
        self.follow_instruction(w);
        let pod = w.pod();
        if !w.gone.get() {
            self.push(w, rt).await;
        }
        for (c, s) in pod.spec().containers().iter().zip(&rt.containers) {
            if matches!(s, ContainerState::Running(_)) {
                let text = format!("Stopping container {}", c.name());
                self.event(&pod, c, "containers", true, "Killing", &text);
            }
        }
        self.api.sim().defer(STOP, Origin::ContainersStopped).await;
        let now = now(self.api.sim());
        for s in rt.containers.iter_mut().chain(&mut rt.init) {
            let from = match s {
                ContainerState::Running(from) => *from,
                ContainerState::Waiting(_) => now,
                ContainerState::Terminated(..) => continue,
            };
            *s = ContainerState::Terminated(from, now, 0);
        }
        rt.stopped = true;
        if w.gone.get() {
            return self.runtime.record(&pod, rt);
        }
        self.push(w, rt).await;
        self.api.sim().defer(CLEAN_UP, Origin::ContainersStopped).await;
        self.remove(w).await;
    }

    /// Deletes a Pod with a zero grace period.
    pub(super) async fn delete_now(&self, pod: &Pod) -> Result<(), RequestError> {
        let preconditions = Preconditions::new().with_uid(pod.uid());
        let options = DeleteOptions::new().with_grace_period_seconds(0).with_preconditions(preconditions);
        self.api.delete(pod, &options).await.map(drop)
    }

    /// Deletes the Pod, retrying until it is gone.
    async fn remove(&self, w: &Worker) {
        let pod = w.pod();
        while !w.gone.get() {
            match self.delete_now(&pod).await {
                Err(f) if f.code == 0 || f.code >= 500 || f.code == 429 => {
                    self.api.sim().defer(RETRY, Origin::Retry).await
                }
                _ => return,
            }
        }
    }

    /// Writes the status, retrying until it succeeds or the Pod is gone.
    async fn push(&self, w: &Worker, rt: &PodRuntime) {
        self.runtime.record(&w.pod(), rt);
        while !w.gone.get() {
            match self.try_push(w, rt).await {
                Err(f) if f.code == 0 || f.code >= 500 || f.code == 429 || f.code == 409 => {
                    self.api.sim().defer(RETRY, Origin::Retry).await;
                }
                _ => return,
            }
        }
    }

    async fn try_push(&self, w: &Worker, rt: &PodRuntime) -> Result<(), RequestError> {
        let seen = w.pod();
        let pod: Pod = self.api.get(seen.namespace(), seen.name()).await?;
        if pod.uid() != seen.uid() {
            return Ok(());
        }
        w.synced.set(version(&self.patch_status(&pod, rt).await?));
        Ok(())
    }

    /// Writes the status for `rt`, unless `pod` has it already. Returns the Pod as it is stored then.
    pub(super) async fn patch_status(&self, pod: &Pod, rt: &PodRuntime) -> Result<Pod, RequestError> {
        let new = pod_status(pod, rt, self.settings.profile, now(self.api.sim()));
        if *pod.status() == new {
            return Ok(pod.clone());
        }
        let before = json!({"status": (pod.status().to_json())});
        let after = json!({"metadata": {"uid": (pod.uid())}, "status": (new.to_json())});
        let patch =
            create_two_way(&Pod::registered_gvk(), &before, &after).map_err(RequestError::client_side)?;
        self.api.patch(pod, "status", &patch).await
    }
}
