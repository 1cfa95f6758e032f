//! The clients that send a [`Workload`] to the simulated API server, and what they observe.

use crate::histogram::Histogram;
use crate::workload::{Action, Occurrence, Workload};
use apimachinery::codec::{json, proto};
use apimachinery::json::Json;
use cluster::ApiServerInstance;
use kube_client::transport::HttpClient;
use sim::{Duration, Sim};
use std::cell::RefCell;
use std::rc::Rc;
use wire::http::{Request, Response};

/// Concurrent clients that create the objects.
const CLIENTS: u32 = 64;
/// Limits the clients together to 10 MB/s. etcd checks the quota against its last commit, so a burst would
/// overshoot it.
const NANOS_PER_BYTE: u64 = 100 * CLIENTS as u64;
/// The time allowed for a CustomResourceDefinition to be established, and for watches to start.
const SETTLING_TIME: Duration = Duration::from_secs(1);

/// What the clients have observed so far.
#[derive(Default)]
pub struct Observations {
    pub objects_created: u32,
    /// The objects have been created, or creating them has failed, and the watches are open.
    pub loaded: bool,
    /// Successful changes, in the order of `Resource::ALL`.
    pub changes: [u64; 6],
    pub reads: u64,
    pub failures: u64,
    pub first_error: Option<String>,
    /// Writes of the steady load that were acknowledged since the last sample.
    pub latencies: Histogram,
}

/// A handle to the clients.
#[derive(Clone)]
pub struct Generator {
    sim: Sim,
    http: HttpClient,
    workload: Workload,
    pub observed: Rc<RefCell<Observations>>,
}

/// Returns the message of a Status.
fn status_message(response: &Response) -> String {
    let status = match proto::decode(&response.body) {
        Ok((_, status)) => Some(json::encode(&status)),
        Err(_) => Json::parse(&response.body).ok(),
    };
    let message = status.as_ref().and_then(|status| status.get("message")?.as_str());
    message.map_or_else(|| format!("HTTP {}", response.status), str::to_owned)
}

impl Generator {
    /// Starts to create the objects. [`Observations::loaded`] reports when that has ended.
    pub fn start(sim: &Sim, workload: Workload) -> Generator {
        let http = HttpClient::new(sim, &sim.process("load-generator"), &ApiServerInstance(0).address())
            .with_certificate("CN=load-generator,O=system:masters");
        let generator = Generator { sim: sim.clone(), http, workload, observed: Rc::default() };
        generator.http.process().spawn(generator.clone().load());
        generator
    }

    /// Starts the steady load. A step begins at its time even if earlier ones are still waiting for a response.
    pub fn start_steps(&self) {
        let (this, start) = (self.clone(), self.sim.now());
        self.http.process().spawn(async move {
            for step in this.workload.steps() {
                this.sim.sleep_until(start + step.at).await;
                this.http.process().spawn(this.clone().perform(step));
            }
        });
    }

    async fn load(self) {
        for request in self.workload.setup() {
            if !self.send(request).await {
                break;
            }
        }
        self.sim.sleep(SETTLING_TIME).await;
        let queue = Rc::new(RefCell::new(self.workload.objects()));
        let client = |_| {
            let (this, queue) = (self.clone(), queue.clone());
            self.http.process().spawn(async move {
                let next = || queue.borrow_mut().next();
                while let Some(request) = next() {
                    this.sim.sleep(Duration::from_nanos(request.body.len() as u64 * NANOS_PER_BYTE)).await;
                    if !this.send(request).await {
                        break;
                    }
                    this.observed.borrow_mut().objects_created += 1;
                }
            })
        };
        for task in (0..CLIENTS).map(client).collect::<Vec<_>>() {
            task.await.expect("the generator's process does not crash");
        }
        for request in self.workload.watches() {
            self.http.process().spawn(self.clone().watch(request));
        }
        self.sim.sleep(SETTLING_TIME).await;
        self.observed.borrow_mut().loaded = true;
    }

    /// Keeps a watch open and discards its events. One that ends counts as a failure.
    async fn watch(self, request: Request) {
        loop {
            if let Ok(mut stream) = self.http.stream(None, request.clone()).await {
                while let Ok(Some(_)) = stream.next().await {}
            }
            self.fail(|| "a watch was closed".to_owned());
            self.sim.sleep(SETTLING_TIME).await;
        }
    }

    async fn perform(self, step: Occurrence) {
        let changed = if let Action::Change(resource) = step.action { Some(resource) } else { None };
        self.observed.borrow_mut().reads += u64::from(changed.is_none());
        for request in step.requests {
            let start = self.sim.now();
            if !self.send(request).await {
                return;
            }
            if changed.is_some() {
                self.observed.borrow_mut().latencies.record(self.sim.now().since(start));
            }
        }
        if let Some(resource) = changed {
            self.observed.borrow_mut().changes[resource as usize] += 1;
        }
    }

    /// Sends a request and returns whether it succeeded.
    async fn send(&self, request: Request) -> bool {
        match self.http.request(None, request).await {
            Ok(response) if response.status < 300 => return true,
            Ok(response) => self.fail(|| status_message(&response)),
            Err(error) => self.fail(|| error.to_string()),
        }
        false
    }

    fn fail(&self, message: impl FnOnce() -> String) {
        let mut observed = self.observed.borrow_mut();
        observed.failures += 1;
        observed.first_error.get_or_insert_with(message);
    }
}
