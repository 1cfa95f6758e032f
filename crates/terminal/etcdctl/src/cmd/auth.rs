//! `auth`, `user`, `role` (etcdctl `auth_command.go`, `user_command.go`, `role_command.go`).

use super::get;
use crate::printer::{self, Format, Obj};
use crate::{BAD_ARGS, Call, ExitError, RunResult, UNSUPPORTED};
use bytes::Bytes;
use gocompat::strconv::quote_bytes;
use wire::authpb::permission::Type;
use wire::authpb::{Permission, UserAddOptions};
use wire::etcdserverpb::*;
use wire::rpc::errors;

fn bad(text: &str) -> ExitError {
    ExitError(BAD_ARGS, text.to_owned())
}

/// Prints a response. `json` and `fields` follow the header in those output formats.
async fn show(
    call: &Call,
    r: &impl prost::Message,
    header: Option<&ResponseHeader>,
    json: impl FnOnce(&mut Obj),
    fields: Option<String>,
    simple: String,
) -> RunResult {
    get::no_table(call)?;
    let text = match call.format() {
        Format::Protobuf => Bytes::from(r.encode_to_vec()),
        Format::Json => {
            let mut o = Obj::default();
            o.raw("header", &printer::header_json(header));
            json(&mut o);
            (o.end() + "\n").into()
        }
        Format::Fields => match fields {
            Some(f) => (printer::header_fields(header, call.hex()) + &f).into(),
            None => return Err(ExitError(UNSUPPORTED, "fields not supported as output format".to_owned())),
        },
        _ => simple.into(),
    };
    call.print(text).await?;
    Ok(0)
}

/// Calls [`show`] for a response that has only a header.
macro_rules! shown {
    ($call:expr, $r:expr, $($text:tt)*) => {
        show($call, &$r, $r.header.as_ref(), |_| {}, Some(String::new()), format!($($text)*)).await
    };
}

/// Returns exactly `N` arguments, or fails with the given message.
fn arguments<'a, const N: usize>(call: &'a Call, complaint: &str) -> Result<&'a [String; N], ExitError> {
    call.args().try_into().map_err(|_| bad(complaint))
}

/// `["a","b"]`
fn texts(list: &[String]) -> Vec<String> {
    list.iter().map(|s| printer::json_string(s)).collect()
}

pub(crate) async fn auth(call: &Call, what: &str) -> RunResult {
    arguments::<0>(call, &format!("auth {what} command does not accept any arguments"))?;
    let c = &call.client;
    match what {
        "status" => {
            let r = c.auth_status(None, AuthStatusRequest {}).await?;
            let json = |o: &mut Obj| {
                o.bool("enabled", r.enabled).uint("authRevision", r.auth_revision);
            };
            let text = format!("Authentication Status: {}\nAuthRevision: {}\n", r.enabled, r.auth_revision);
            show(call, &r, r.header.as_ref(), json, None, text).await
        }
        "enable" => {
            while let Err(e) = c.auth_enable(None, AuthEnableRequest {}).await {
                if !e.is(errors::ROOT_ROLE_NOT_EXIST) {
                    return Err(e.into());
                }
                c.auxiliary().role_add(None, AuthRoleAddRequest { name: "root".into() }).await?;
                let grant = AuthUserGrantRoleRequest { user: "root".into(), role: "root".into() };
                c.auxiliary().user_grant_role(None, grant).await?;
            }
            call.print("Authentication Enabled\n").await?;
            Ok(0)
        }
        _ => {
            c.auth_disable(None, AuthDisableRequest {}).await?;
            call.print("Authentication Disabled\n").await?;
            Ok(0)
        }
    }
}

/// Prompts for a password twice, or takes the first word of standard input.
async fn password(call: &Call, name: &str) -> Result<String, ExitError> {
    let read = || async { call.cmd.io.stdin.line().await.map(|l| String::from_utf8_lossy(&l).into_owned()) };
    if !call.flags.on("interactive") {
        return Ok(read().await.unwrap_or_default().split_whitespace().next().unwrap_or_default().to_owned());
    }
    call.print(format!("Password of {name}: ")).await?;
    let first = read().await.unwrap_or_default();
    call.print("\n").await?;
    if first.is_empty() {
        return Err(bad("empty password"));
    }
    call.print(format!("Type password of {name} again for confirmation: ")).await?;
    let second = read().await.unwrap_or_default();
    call.print("\n").await?;
    if first == second { Ok(first) } else { Err(bad("given passwords are different")) }
}

pub(crate) async fn user(call: &Call, what: &str) -> RunResult {
    let c = &call.client;
    match what {
        "add" => {
            let [arg] = arguments(call, "user add command requires user name as its argument")?;
            let no_password = call.flags.on("no-password");
            let flag = call.flags.get("new-user-password");
            let (name, password) = match arg.split_once(':') {
                _ if no_password => (arg.as_str(), String::new()),
                _ if !flag.is_empty() => (arg.as_str(), flag.to_owned()),
                Some(("", _)) => return Err(bad("empty user name is not allowed")),
                Some((name, password)) => (name, password.to_owned()),
                None => (arg.as_str(), password(call, arg).await?),
            };
            let options = Some(UserAddOptions { no_password });
            let req = AuthUserAddRequest { name: name.to_owned(), password, options, ..Default::default() };
            let r = c.user_add(None, req).await?;
            shown!(call, r, "User {name} created\n")
        }
        "delete" => {
            let [name] = arguments(call, "user delete command requires user name as its argument")?;
            let r = c.user_delete(None, AuthUserDeleteRequest { name: name.clone() }).await?;
            shown!(call, r, "User {name} deleted\n")
        }
        "get" => user_get(call).await,
        "list" => {
            arguments::<0>(call, "user list command requires no arguments")?;
            let r = c.user_list(None, AuthUserListRequest {}).await?;
            let json = |o: &mut Obj| {
                o.list("users", &texts(&r.users));
            };
            let simple = r.users.iter().map(|u| format!("{u}\n")).collect();
            show(call, &r, r.header.as_ref(), json, None, simple).await
        }
        "passwd" => {
            let [name] = arguments(call, "user passwd command requires user name as its argument")?;
            let password = password(call, name).await?;
            let req = AuthUserChangePasswordRequest { name: name.clone(), password, ..Default::default() };
            let r = c.user_change_password(None, req).await?;
            shown!(call, r, "Password updated\n")
        }
        "grant-role" => {
            let text = "user grant command requires user name and role name as its argument";
            let [user, role] = arguments(call, text)?;
            let req = AuthUserGrantRoleRequest { user: user.clone(), role: role.clone() };
            let r = c.user_grant_role(None, req).await?;
            shown!(call, r, "Role {role} is granted to user {user}\n")
        }
        _ => {
            let text = "user revoke-role requires user name and role name as its argument";
            let [name, role] = arguments(call, text)?;
            let req = AuthUserRevokeRoleRequest { name: name.clone(), role: role.clone() };
            let r = c.user_revoke_role(None, req).await?;
            shown!(call, r, "Role {role} is revoked from user {name}\n")
        }
    }
}

async fn user_get(call: &Call) -> RunResult {
    let [name] = arguments(call, "user get command requires user name as its argument")?;
    let r = call.client.user_get(None, AuthUserGetRequest { name: name.clone() }).await?;
    if !call.flags.on("detail") {
        let json = |o: &mut Obj| {
            o.list("roles", &texts(&r.roles));
        };
        let roles: String = r.roles.iter().map(|r| format!(" {r}")).collect();
        return show(call, &r, r.header.as_ref(), json, None, format!("User: {name}\nRoles:{roles}\n")).await;
    }
    call.print(format!("User: {name}\n")).await?;
    for role in &r.roles {
        call.print("\n").await?;
        role_get(call, &call.client.auxiliary(), role).await?;
    }
    Ok(0)
}

pub(crate) async fn role(call: &Call, what: &str) -> RunResult {
    let c = &call.client;
    match what {
        "add" => {
            let [name] = arguments(call, "role add command requires role name as its argument")?;
            let r = c.role_add(None, AuthRoleAddRequest { name: name.clone() }).await?;
            shown!(call, r, "Role {name} created\n")
        }
        "delete" => {
            let [role] = arguments(call, "role delete command requires role name as its argument")?;
            let r = c.role_delete(None, AuthRoleDeleteRequest { role: role.clone() }).await?;
            shown!(call, r, "Role {role} deleted\n")
        }
        "get" => {
            let [role] = arguments(call, "role get command requires role name as its argument")?;
            role_get(call, c, role).await
        }
        "list" => {
            arguments::<0>(call, "role list command requires no arguments")?;
            let r = c.role_list(None, AuthRoleListRequest {}).await?;
            let json = |o: &mut Obj| {
                o.list("roles", &texts(&r.roles));
            };
            let quoted: String = r.roles.iter().map(|r| format!(" {}", quote_bytes(r.as_bytes()))).collect();
            let simple = r.roles.iter().map(|r| format!("{r}\n")).collect();
            show(call, &r, r.header.as_ref(), json, Some(format!("\"Roles\" :{quoted}\n")), simple).await
        }
        "grant-permission" => {
            let [name, kind, range @ ..] = call.args() else { return Err(bad(GRANT)) };
            let perm_type = match kind.to_uppercase().as_str() {
                _ if range.is_empty() => return Err(bad(GRANT)),
                "READ" => Type::Read,
                "WRITE" => Type::Write,
                "READWRITE" => Type::ReadWrite,
                _ => return Err(ExitError(BAD_ARGS, format!("invalid permission type: {kind}"))),
            };
            let (key, range_end) = permission_range(call, range)?;
            let perm = Some(Permission { perm_type: perm_type as i32, key, range_end });
            let req = AuthRoleGrantPermissionRequest { name: name.clone(), perm };
            let r = c.role_grant_permission(None, req).await?;
            shown!(call, r, "Role {name} updated\n")
        }
        _ => {
            let [role, range @ ..] = call.args() else { return Err(bad(REVOKE)) };
            if range.is_empty() {
                return Err(bad(REVOKE));
            }
            let (key, end) = permission_range(call, range)?;
            let req = AuthRoleRevokePermissionRequest { role: role.clone(), key, range_end: end.clone() };
            let r = c.role_revoke_permission(None, req).await?;
            let (key, to) = (&range[0], String::from_utf8_lossy(&end));
            let what = match &end[..] {
                [] => format!("key {key}"),
                [0] => format!("range [{key}, <open ended>"),
                _ => format!("range [{key}, {to})"),
            };
            shown!(call, r, "Permission of {what} is revoked from role {role}\n")
        }
    }
}

const GRANT: &str =
    "role grant command requires role name, permission type, and key [endkey] as its argument";
const REVOKE: &str = "role revoke-permission command requires role name and key [endkey] as its argument";

/// Returns the key and range end of a permission.
fn permission_range(call: &Call, args: &[String]) -> Result<(Bytes, Bytes), ExitError> {
    let (prefix, from_key) = (call.flags.on("prefix"), call.flags.on("from-key"));
    let open = Bytes::from_static(&[0]);
    let exclusive = || bad("--from-key and --prefix flags are mutually exclusive");
    let key: Bytes = args[0].clone().into();
    match args.get(1) {
        _ if key.is_empty() && prefix && from_key => Err(exclusive()),
        // The empty prefix is the whole key space.
        _ if key.is_empty() => Ok((open.clone(), if prefix || from_key { open } else { Bytes::new() })),
        Some(_) if prefix => Err(bad("unexpected endkey argument with --prefix flag")),
        Some(_) if from_key => Err(bad("unexpected endkey argument with --from-key flag")),
        Some(end) => Ok((key, end.clone().into())),
        None if prefix && from_key => Err(exclusive()),
        None if prefix => Ok((key.clone(), wire::prefix_end(&key))),
        None => Ok((key, if from_key { open } else { Bytes::new() })),
    }
}

async fn role_get(call: &Call, client: &etcd_client::Client, role: &str) -> RunResult {
    let r = client.role_get(None, AuthRoleGetRequest { role: role.to_owned() }).await?;
    let item = |p: &Permission| {
        let mut o = Obj::default();
        o.int("permType", i64::from(p.perm_type)).bytes("key", &p.key).bytes("range_end", &p.range_end);
        o.end()
    };
    let json = |o: &mut Obj| {
        o.list("perm", &r.perm.iter().map(item).collect::<Vec<_>>());
    };
    let name = |p: &Permission| Type::try_from(p.perm_type).map_or("", Type::as_str_name);
    let field = |p: &Permission| {
        let (key, end) = (quote_bytes(&p.key), quote_bytes(&p.range_end));
        format!("\"PermType\" :  {}\n\"Key\" : {key}\n\"RangeEnd\" : {end}\n", name(p))
    };
    let fields = r.perm.iter().map(field).collect();
    let line = |p: &&Permission| {
        let (key, end) = (String::from_utf8_lossy(&p.key), String::from_utf8_lossy(&p.range_end));
        let of_prefix = !p.key.is_empty() && wire::prefix_end(&p.key) == p.range_end;
        let tail = if of_prefix { format!(" (prefix {key})") } else { String::new() };
        match &p.range_end[..] {
            [] => format!("\t{key}\n"),
            [0] => format!("\t[{key}, <open ended>{tail}\n"),
            _ => format!("\t[{key}, {end}){tail}\n"),
        }
    };
    let of = |kind: Type| -> String {
        let both = Type::ReadWrite as i32;
        r.perm
            .iter()
            .filter(|p| p.perm_type == kind as i32 || p.perm_type == both)
            .map(|p| line(&p))
            .collect()
    };
    let simple = format!("Role {role}\nKV Read:\n{}KV Write:\n{}", of(Type::Read), of(Type::Write));
    show(call, &r, r.header.as_ref(), json, Some(fields), simple).await
}

/// Returns the credentials from the values of `--user` and `--password`, showing `prompt` for a missing password.
pub(crate) async fn credentials(
    cmd: &shell::Cmd,
    user: &str,
    password: &str,
    prompt: &'static str,
) -> Result<Option<(String, String)>, ExitError> {
    if user.is_empty() {
        return Ok(None);
    }
    if !password.is_empty() {
        return Ok(Some((user.to_owned(), password.to_owned())));
    }
    if let Some((name, password)) = user.split_once(':') {
        return Ok(Some((name.to_owned(), password.to_owned())));
    }
    cmd.out(prompt).await?;
    let line = cmd.io.stdin.line().await.unwrap_or_default();
    cmd.out("\n").await?;
    Ok(Some((user.to_owned(), String::from_utf8_lossy(&line).into_owned())))
}
