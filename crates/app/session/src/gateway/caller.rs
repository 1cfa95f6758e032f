//! What every external call has: its program, its server and the queue for its replies.

use cluster::World;
use protocol::external::{CallId, Reply, Server};
use sim::{Attribution, Conn, Ctx, Process};
use std::cell::RefCell;
use std::rc::Rc;
use tls::{ClientConfig, Trust};

pub type Replies = Rc<RefCell<Vec<(CallId, Reply)>>>;

/// Where a server listens in the simulated network.
#[derive(Clone)]
pub struct Endpoint {
    pub address: String,
    pub tls: Option<ClientConfig>,
}

impl Endpoint {
    /// Returns `None` if the server does not exist, or has no address at present.
    pub fn of(server: Server, world: &World) -> Option<Endpoint> {
        match server {
            Server::ApiServer(index) => {
                let supervisor = world.apiservers().get(usize::from(index))?;
                let address = supervisor.with_server(|server| server.flags().listen_address().to_string())?;
                Some(Endpoint {
                    address,
                    tls: Some(ClientConfig { trust: Trust::Any, ..Default::default() }),
                })
            }
            Server::Member(index) => {
                let urls = world.etcd().client_urls();
                let (scheme, address) = urls.get(usize::from(index))?.split_once("://")?;
                Some(Endpoint {
                    address: address.to_owned(),
                    tls: (scheme == "https").then(tls::fixtures::client_config),
                })
            }
        }
    }
}

#[derive(Clone)]
pub struct Caller {
    pub id: CallId,
    pub program: String,
    pub process: Process,
    pub attribution: Attribution,
    pub endpoint: Option<Endpoint>,
    pub replies: Replies,
}

impl Caller {
    pub fn reply(&self, reply: Reply) {
        self.replies.borrow_mut().push((self.id, reply));
    }

    pub async fn dial(&self) -> Option<Conn> {
        let Endpoint { address, tls } = self.endpoint.as_ref()?;
        tls::dial(&self.process, address, tls.as_ref()).await.ok()
    }

    pub fn begin_trace(&self, request: trace::Request) -> Ctx {
        self.process.sim().trace().begin(request, trace::Client::External(self.program.clone()))
    }
}
