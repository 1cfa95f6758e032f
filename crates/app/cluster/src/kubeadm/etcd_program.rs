//! Runs an etcd member in a static Pod.

use super::etcd_instance::EtcdInstance;
use crate::etcd_launch::{format_log, launch};
use crate::static_pod::{Container, Failure, KUBELET, Program, StaticPod};
use apiserver::UnmodelledSetting;
use cluster_types::status::OutageCause;
use etcd_server::{Cluster, MemberConfig, ShutdownSignal};
use shell::Fs;
use sim::{Sim, Task};
use std::cell::RefCell;
use std::rc::Rc;

/// The member in one slot of the cluster. The slot is added when it is first needed.
pub(super) struct EtcdProgram {
    sim: Sim,
    fs: Fs,
    etcd: Cluster,
    index: usize,
    /// The task that waits for the member to exit by itself.
    monitor: RefCell<Option<Task<()>>>,
}

impl EtcdProgram {
    pub fn new(sim: &Sim, fs: &Fs, etcd: &Cluster, instance: EtcdInstance) -> EtcdProgram {
        let (sim, fs, etcd) = (sim.clone(), fs.clone(), etcd.clone());
        EtcdProgram { sim, fs, etcd, index: instance.0, monitor: RefCell::default() }
    }

    /// Adds the member's slot, and the missing ones before it.
    pub fn add_slot(&self) {
        for index in self.etcd.len()..=self.index {
            self.etcd.add_slot(&EtcdInstance(index).name());
        }
    }

    /// Ends the member with `end`, if it has a slot.
    fn end(&self, end: fn(&Cluster, usize)) {
        self.monitor.take().inspect(|task| task.abort());
        if self.index < self.etcd.len() {
            end(&self.etcd, self.index);
        }
    }

    /// Reports the flags of the started member that are not modelled. A read-only data directory is one.
    fn report_not_modelled(&self, pod: &StaticPod, container: &Container) {
        let Some(config) = self.etcd.config(self.index) else { return };
        let setting =
            |(flag, value): &(String, String)| UnmodelledSetting { flag: flag.clone(), value: value.clone() };
        let mut settings: Vec<_> = config.not_modelled.iter().map(setting).collect();
        if container.is_read_only(&config.data_dir) {
            let value = format!("{} (its volume is readOnly, which is ignored)", config.data_dir);
            let setting = UnmodelledSetting { flag: "data-dir".into(), value };
            pod.log(&format!("not modelled here: {setting}"));
            settings.push(setting);
        }
        pod.report_not_modelled(settings);
    }
}

impl Program for EtcdProgram {
    fn name(&self) -> &'static str {
        "etcd"
    }

    fn is_running(&self) -> bool {
        self.index < self.etcd.len() && self.etcd.process(self.index).alive()
    }

    fn launch(&self, pod: &Rc<StaticPod>, container: Container) -> Result<(), Failure> {
        self.add_slot();
        let (sim, log) = (self.sim.clone(), Rc::downgrade(pod));
        self.etcd.on_log(self.index, move |line| {
            log.upgrade().inspect(|pod| pod.log(format_log(&sim, line).trim_end()));
        });
        let volumes = container.clone();
        let host_path = move |path: &str| volumes.host_path(path);
        launch(&self.fs, &self.etcd, self.index, &container.args, &container.env, "/", host_path)
            .map_err(|reason| reason.to_string())?;
        self.report_not_modelled(pod, &container);
        let (etcd, index, pod) = (self.etcd.clone(), self.index, pod.clone());
        let monitor = async move {
            let reason = etcd.exited(index).await;
            pod.exited(reason.to_string(), reason.status());
        };
        self.monitor.replace(Some(self.sim.process(KUBELET).spawn(monitor)));
        Ok(())
    }

    fn missing_volume(&self, container: &Container) -> Option<OutageCause> {
        let path = match self.is_running() {
            true => self.etcd.config(self.index)?.data_dir.clone(),
            false => MemberConfig::parse(&container.args, &container.env).ok()?.data_dir,
        };
        container.is_unmounted(&path).then_some(OutageCause::DataNotMounted { path })
    }

    fn stop(&self) {
        self.end(|etcd, index| etcd.shut_down(index, ShutdownSignal::Terminate));
    }

    fn crash(&self) {
        self.end(Cluster::crash);
    }
}
