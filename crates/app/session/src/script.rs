//! Runs a script without a page, for `etcdscope run`.

use cluster::{ScriptStatus, UnmodelledSetting, World};
use protocol::Config;
use std::rc::Rc;

/// Runs `script` in a new cluster, and returns the cluster as the script left it. If `traced`, that has every
/// trace and change.
///
/// `print` receives the script's output, and `warn` the name of a process and each of its settings that is not
/// modelled, including those that the script adds to the manifest.
///
/// # Errors
/// Fails if the configuration is invalid.
pub fn run_script(
    config: Config,
    script: &str,
    traced: bool,
    print: impl Fn(&[u8]) + 'static,
    warn: impl Fn(&str, &UnmodelledSetting) + 'static,
) -> Result<(ScriptStatus, World), String> {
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
    let status = world.run_script(script, print);
    Ok((status, world))
}
