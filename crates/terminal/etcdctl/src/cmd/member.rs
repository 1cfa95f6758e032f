//! `etcdctl member`.

use crate::printer::{self, Format, Obj};
use crate::{BAD_ARGS, Call, ExitError, GENERIC, RunResult, UNSUPPORTED};
use gocompat::strconv::quote_bytes;
use wire::etcdserverpb::*;

fn member_id(call: &Call) -> Result<u64, ExitError> {
    let [id] = call.args() else { return Err(ExitError(BAD_ARGS, "member ID is not provided".to_owned())) };
    gocompat::strconv::parse_uint(id, 16)
        .map_err(|e| ExitError(BAD_ARGS, format!("bad member ID arg ({e}), expecting ID in Hex")))
}

fn peer_urls(call: &Call) -> Result<Vec<String>, ExitError> {
    match call.flags.get("peer-urls") {
        "" => Err(ExitError(BAD_ARGS, "member peer urls not provided".to_owned())),
        urls => {
            let all: Vec<String> = urls.split(',').map(str::to_owned).collect();
            // clientv3 validates the URLs before sending the request.
            etcd_client::parse_urls(&all).map_err(|e| ExitError(GENERIC, e.to_string()))?;
            Ok(all)
        }
    }
}

/// Formats a response as JSON. With `hex`, its IDs are hexadecimal strings.
fn json(header: Option<&ResponseHeader>, added: Option<&Member>, members: &[Member], hex: bool) -> String {
    let id = |n: u64| if hex { format!("\"{n:x}\"") } else { n.to_string() };
    let member = |m: &Member| {
        let urls = |u: &[String]| u.iter().map(|s| printer::json_string(s)).collect::<Vec<_>>();
        let mut o = Obj::default();
        o.raw("ID", &id(m.id)).text("name", &m.name).list("peerURLs", &urls(&m.peer_urls));
        o.list("clientURLs", &urls(&m.client_urls)).bool("isLearner", m.is_learner);
        o.end()
    };
    let (h, mut head, mut o) = (header.copied().unwrap_or_default(), Obj::default(), Obj::default());
    head.raw("cluster_id", &id(h.cluster_id)).raw("member_id", &id(h.member_id));
    o.raw("header", &head.int("revision", h.revision).uint("raft_term", h.raft_term).end());
    if let Some(added) = added {
        o.raw("member", &member(added));
    }
    o.list("members", &members.iter().map(member).collect::<Vec<_>>()).end() + "\n"
}

/// Prints the response to a membership change.
async fn changed(
    call: &Call,
    r: &impl prost::Message,
    (header, member, members): (Option<&ResponseHeader>, Option<&Member>, &[Member]),
    simple: String,
) -> RunResult {
    super::get::no_table(call)?;
    let text = match call.format() {
        Format::Protobuf => r.encode_to_vec(),
        Format::Fields => {
            return Err(ExitError(UNSUPPORTED, "fields not supported as output format".to_owned()));
        }
        Format::Json => json(header, member, members, call.hex()).into_bytes(),
        _ => simple.into_bytes(),
    };
    call.print(text).await?;
    Ok(0)
}

fn cluster(h: Option<&ResponseHeader>) -> u64 {
    h.map_or(0, |h| h.cluster_id)
}

pub(crate) async fn add(call: &Call) -> RunResult {
    let name = match call.args() {
        [] => return Err(ExitError(BAD_ARGS, "member name not provided".to_owned())),
        [name] => name,
        all => {
            let urls = all.iter().filter(|a| a.to_lowercase().starts_with("http"));
            let hints: String = urls.map(|u| format!(", did you mean --peer-urls={u}")).collect();
            return Err(ExitError(BAD_ARGS, format!("too many arguments{hints}")));
        }
    };
    let req = MemberAddRequest { peer_urls: peer_urls(call)?, is_learner: call.flags.on("learner") };
    let r = call.client.member_add(None, req).await?;
    let new = r.member.clone().unwrap_or_default();
    let of = |m: &Member| {
        let n = if m.id == new.id { name } else { &m.name };
        m.peer_urls.iter().map(|u| format!("{n}={u}")).collect::<Vec<_>>()
    };
    let all: Vec<String> = r.members.iter().flat_map(of).collect();
    let role = if new.is_learner { " as learner " } else { " " };
    let text = format!(
        "Member {:16x} added{role}to cluster {:16x}\n\nETCD_NAME={}\nETCD_INITIAL_CLUSTER={}\nETCD_INITIAL_ADVERTISE_PEER_URLS={}\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n",
        new.id,
        cluster(r.header.as_ref()),
        quote_bytes(name.as_bytes()),
        quote_bytes(all.join(",").as_bytes()),
        quote_bytes(call.flags.get("peer-urls").as_bytes())
    );
    changed(call, &r, (r.header.as_ref(), r.member.as_ref(), &r.members), text).await
}

pub(crate) async fn remove(call: &Call) -> RunResult {
    let id = member_id(call)?;
    let r = call.client.member_remove(None, MemberRemoveRequest { id }).await?;
    let text = format!("Member {id:16x} removed from cluster {:16x}\n", cluster(r.header.as_ref()));
    changed(call, &r, (r.header.as_ref(), None, &r.members), text).await
}

pub(crate) async fn update(call: &Call) -> RunResult {
    let id = member_id(call)?;
    let req = MemberUpdateRequest { id, peer_urls: peer_urls(call)? };
    let r = call.client.member_update(None, req).await?;
    let text = format!("Member {id:16x} updated in cluster {:16x}\n", cluster(r.header.as_ref()));
    changed(call, &r, (r.header.as_ref(), None, &r.members), text).await
}

pub(crate) async fn promote(call: &Call) -> RunResult {
    let id = member_id(call)?;
    let r = call.client.member_promote(None, MemberPromoteRequest { id }).await?;
    let text = format!("Member {id:16x} promoted in cluster {:16x}\n", cluster(r.header.as_ref()));
    changed(call, &r, (r.header.as_ref(), None, &r.members), text).await
}

pub(crate) async fn list(call: &Call) -> RunResult {
    let linearizable = match call.flags.get("consistency") {
        "l" => true,
        "s" => false,
        // Upstream's message shows the default of `get --consistency` instead of the invalid value.
        _ => return Err(ExitError(UNSUPPORTED, "unknown consistency flag \"l\"".to_owned())),
    };
    let r = call.client.member_list(None, MemberListRequest { linearizable }).await?;
    if call.format() == Format::Protobuf {
        call.print(prost::Message::encode_to_vec(&r)).await?;
        return Ok(0);
    }
    let hex = call.hex();
    let status = |m: &Member| if m.name.is_empty() { "unstarted" } else { "started" };
    let row = |m: &Member| {
        vec![
            format!("{:x}", m.id),
            status(m).to_owned(),
            m.name.clone(),
            m.peer_urls.join(","),
            m.client_urls.join(","),
            m.is_learner.to_string(),
        ]
    };
    let text = match call.format() {
        Format::Json => json(r.header.as_ref(), None, &r.members, hex),
        Format::Fields => {
            let mut s = printer::header_fields(r.header.as_ref(), hex);
            for m in &r.members {
                s += &format!(
                    "\"ID\" : {}\n\"Name\" : {}\n",
                    printer::id(m.id, hex),
                    quote_bytes(m.name.as_bytes())
                );
                m.peer_urls
                    .iter()
                    .for_each(|u| s += &format!("\"PeerURL\" : {}\n", quote_bytes(u.as_bytes())));
                m.client_urls
                    .iter()
                    .for_each(|u| s += &format!("\"ClientURL\" : {}\n", quote_bytes(u.as_bytes())));
                s += &format!("\"IsLearner\" : {}\n\n", m.is_learner);
            }
            s
        }
        Format::Table => {
            let head = ["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"];
            printer::table(&head, &r.members.iter().map(row).collect::<Vec<_>>())
        }
        _ => r.members.iter().map(|m| row(m).join(", ") + "\n").collect(),
    };
    call.print(text).await?;
    Ok(0)
}
