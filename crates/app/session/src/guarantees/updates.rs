//! Two clients that update one ConfigMap at the same moment, so that the API server's `mod_revision` comparison is
//! needed.
//!
//! Each reads the object and replaces it with the `resourceVersion` that it read, which is a compare-and-swap. The
//! value is stored in a data key that only this run uses.

use apimachinery::json::Json;
use bytes::Bytes;
use checker::history::History;
use checker::{RegisterInput, RegisterOutput};
use cluster::World;
use etcd_soak::LiveRun;
use kube_client::object;
use kube_client::transport::HttpClient;
use sim::{Ctx, Duration, Process};
use wire::http::{Request, Response};
use wire::rpc::{Code, Status};

const COLLECTION: &str = "/api/v1/namespaces/default/configmaps";
const NAME: &str = "soak";
/// The end of its etcd key, whatever the API server's `--etcd-prefix`.
pub const STORAGE_KEY: &str = "/configmaps/default/soak";
/// The name of the object in the history.
const KEY: Bytes = Bytes::from_static(b"configmap/soak");
const INTERVAL: Duration = Duration::from_secs(1);
const TIMEOUT: Duration = Duration::from_secs(2);

/// The running clients. Dropping it stops them.
pub struct Updaters(Process);

impl Updaters {
    /// Starts the clients, unless only etcd runs. With several API servers, they use different ones.
    pub fn start(world: &World, history: &History) -> Updaters {
        let (sim, process) = (world.sim().clone(), world.sim().process("updaters"));
        process.restart();
        let servers = world.apiservers().iter().cycle();
        let updater = |(number, server): (u32, &cluster::ApiServerSupervisor)| Updater {
            number,
            http: HttpClient::new(&sim, &process, &server.instance().address())
                .with_certificate("CN=soak,O=system:masters"),
            history: history.clone(),
            field: format!("run-{}", world.revision()),
        };
        let updaters: Vec<_> = (LiveRun::FREE_CLIENT..).zip(servers).take(2).map(updater).collect();
        process.spawn(async move {
            for round in 0..=u32::MAX {
                futures::future::join_all(updaters.iter().map(|updater| updater.update(round))).await;
                sim.sleep(INTERVAL).await;
            }
        });
        Updaters(process)
    }
}

impl Drop for Updaters {
    fn drop(&mut self) {
        self.0.crash();
    }
}

struct Updater {
    number: u32,
    http: HttpClient,
    history: History,
    field: String,
}

impl Updater {
    /// Reads the object, and then replaces or creates it. Errors are recorded in the history.
    async fn update(&self, round: u32) -> Option<()> {
        let (path, mut version) = (format!("{COLLECTION}/{NAME}"), None);
        let read = async |ctx| {
            let response = self.send(ctx, Request::new("GET", &path), [200, 404]).await?;
            let found = Json::parse(&response.body).ok().filter(|_| response.status == 200);
            version = found.as_ref().map(|object| object.str_at("metadata.resourceVersion").to_owned());
            let value = found.as_ref().and_then(|object| object.get("data")?.get(&self.field)?.as_str());
            Ok(RegisterOutput::Value(value.map(|text| text.to_owned().into())))
        };
        let described = trace::Request::http("GET", &path);
        let output = self.history.record(self.number, &KEY, RegisterInput::Read, described, read).await;
        let Ok(RegisterOutput::Value(expected)) = output else { return None };

        let value = format!("{}-{round}", self.number);
        let (method, target, success) =
            if version.is_some() { ("PUT", &*path, 200) } else { ("POST", COLLECTION, 201) };
        let version = version.map_or(Json::Null, |version| version.as_str().into());
        let body = object([
            ("apiVersion", "v1".into()),
            ("kind", "ConfigMap".into()),
            ("metadata", object([("name", NAME.into()), ("resourceVersion", version)])),
            ("data", object([(&*self.field, value.as_str().into())])),
        ]);
        let request = Request::new(method, target).with_header("Content-Type", "application/json");
        let write = async |ctx| {
            let response = self.send(ctx, request.with_body(body.to_string()), [success, 409]).await?;
            Ok(RegisterOutput::Swapped(response.status == success))
        };
        let (input, described) =
            (RegisterInput::Cas { expected, new: value.into() }, trace::Request::http(method, target));
        self.history.record(self.number, &KEY, input, described, write).await.ok().map(drop)
    }

    /// Sends a request. Without one of the `expected` status codes, its effect is unknown.
    async fn send(&self, ctx: Option<Ctx>, request: Request, expected: [u16; 2]) -> Result<Response, Status> {
        let message = match self.http.process().sim().timeout(TIMEOUT, self.http.request(ctx, request)).await
        {
            Ok(Ok(response)) if expected.contains(&response.status) => return Ok(response),
            Ok(Ok(response)) => format!("HTTP {}", response.status),
            Ok(Err(error)) => error.to_string(),
            Err(_) => return Err(etcd_client::deadline_exceeded()),
        };
        Err(Status::new(Code::Unknown, message))
    }
}
