//! `kubectl api-versions`.

use crate::errors::KubectlError;
use crate::{Call, RunResult};
use gocompat::pflag::Flag;

pub(crate) const VERSIONS: &[Flag] = &[];

pub(crate) async fn versions(call: &Call) -> RunResult {
    if !call.flags.args.is_empty() {
        return Err(call.usage(format!("unexpected arguments: [{}]", call.flags.args.join(" "))));
    }
    let lists = call.fetch_discovery().await.map_err(|p| match p {
        KubectlError::Closed(_) | KubectlError::Raw(_) => p,
        p => KubectlError::text(format!("couldn't get available api versions from server: {}", p.message())),
    })?;
    let mut all: Vec<String> = Vec::new();
    for group in lists.iter().flat_map(|l| l.items_at("items")) {
        for v in group.items_at("versions") {
            let version = v.str_at("version");
            all.push(match group.str_at("metadata.name") {
                "" => version.to_owned(),
                g => format!("{g}/{version}"),
            });
        }
    }
    all.sort();
    for v in all {
        call.line(v).await?;
    }
    Ok(0)
}
