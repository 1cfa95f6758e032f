//! Starts a cluster without a page, for `etcdscope run`.

use cluster::{UnmodelledSetting, World};
use protocol::Config;
use std::rc::Rc;

/// Starts a new cluster, and runs it until it is ready. If `traced`, it keeps every trace and change.
///
/// `warn` receives the name of a process and each of its settings that is not modelled, including those that a script
/// later adds to the manifest.
///
/// # Errors
/// Fails if the configuration is invalid.
pub fn start_for_script(
    config: Config,
    traced: bool,
    warn: impl Fn(&str, &UnmodelledSetting) + 'static,
) -> Result<World, String> {
    let world = World::boot(config, None)?;
    let warn = Rc::new(warn);
    for pod in world.static_pods() {
        let (warn, name) = (warn.clone(), pod.name().to_owned());
        pod.on_not_modelled(move |setting| warn(&name, setting));
    }
    if traced {
        world.sim().trace().keep_all();
    }
    world.run_until_ready();
    Ok(world)
}
