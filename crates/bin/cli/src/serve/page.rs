//! `etcdscope serve --page`: leads the ports to a cluster in a browser tab. Each tab starts a new one.

use super::{Engine, Options, announce, start_date, start_relay, stop_signal};
use crate::output::report;
use protocol::host::Boot;
use protocol::socket::{RelayInfo, Welcome};
use protocol::{Config, REPLAY_VERSION};
use relay::Page;
use sim::Detail;
use std::path::Path;

/// Serves until the process is interrupted or terminated.
pub async fn serve(options: &Options, config: Config, site: &Path) -> Result<(), String> {
    let mut page = Page::start(site, options.page_port).await.map_err(|e| e.to_string())?;
    if options.dir.canonicalize().ok() == site.canonicalize().ok() {
        return Err("--dir must differ from --page, whose files any local user can download".into());
    }
    // A mistake in the flags is reported here, and not only in the tab.
    Engine::start(config.clone(), Detail::Off)?;
    let mut relay = start_relay(options, &config).await?;
    let stopped = stop_signal().map_err(|e| e.to_string())?;
    relay.addresses.page = Some(page.link.clone());
    announce(options, &relay)?;
    let serve_tabs = async {
        loop {
            report(&format!("to start a cluster, open {}", page.link));
            let tab = page.next_tab(&mut relay).await;
            report("a tab has connected");
            let info = RelayInfo { setup: relay.addresses.setup_command(), start_date: start_date() };
            let config = Config { start_date: Some(info.start_date), samples: true, ..config.clone() };
            let boot = protocol::encode(&Boot { config, ..Boot::default() });
            tab.serve(&Welcome { replay_version: REPLAY_VERSION, boot, info }, &mut relay).await;
            report("the tab has disconnected, so the ports close every connection");
        }
    };
    tokio::select! {
        () = stopped => Ok(()),
        never = serve_tabs => never,
    }
}
