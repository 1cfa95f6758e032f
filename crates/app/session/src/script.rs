//! Runs a script without a page, for `etcdscope run`.

use cluster::{ScriptStatus, World};
use protocol::Config;

/// Runs `script` in a new cluster. If `traced`, also returns all traces as [`crate::traces_data`].
///
/// # Errors
/// Fails if the configuration is invalid.
pub fn run_script(
    config: Config,
    script: &str,
    traced: bool,
    print: impl Fn(&[u8]) + 'static,
) -> Result<(ScriptStatus, String), String> {
    let world = World::boot(config, None)?;
    if traced {
        world.sim().trace().keep_all();
    }
    world.run_until_ready();
    let status = world.run_script(script, print);
    Ok((status, if traced { crate::traces_data(world.sim()) } else { String::new() }))
}
