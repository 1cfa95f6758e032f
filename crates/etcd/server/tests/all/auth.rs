//! Authentication and authorization across a cluster.

use crate::common::*;
use etcd_client::Client;
use sim::Duration;
use wire::authpb::Permission;
use wire::authpb::permission::Type;
use wire::etcdserverpb::*;
use wire::rpc::{Status, errors};

fn user(name: &str, password: &str) -> AuthUserAddRequest {
    AuthUserAddRequest { name: name.into(), password: password.into(), ..Default::default() }
}

/// Creates the users root and alice, lets alice read `/x/`, and enables authentication.
async fn set_up(c: &Client) -> Result<(), Status> {
    c.user_add(None, user("root", "pw")).await?;
    c.user_add(None, user("alice", "secret")).await?;
    c.role_add(None, AuthRoleAddRequest { name: "reader".into() }).await?;
    let perm = Permission { perm_type: Type::Read as i32, key: "/x/".into(), range_end: "/x0".into() };
    let grant = AuthRoleGrantPermissionRequest { name: "reader".into(), perm: Some(perm) };
    c.role_grant_permission(None, grant).await?;
    for (user, role) in [("alice", "reader"), ("root", "root")] {
        c.user_grant_role(None, AuthUserGrantRoleRequest { user: user.into(), role: role.into() }).await?;
    }
    c.auth_enable(None, AuthEnableRequest {}).await.map(drop)
}

#[test]
fn permissions_hold_on_every_member_and_over_restarts() {
    let w = World::new(1, 3);
    let c = w.client.with_timeout(Duration::from_secs(5));
    w.block({
        let c = c.clone();
        async move {
            set_up(&c).await.unwrap();
            assert_eq!(c.put(None, put("/x/1", "v")).await.unwrap_err(), errors::USER_EMPTY.status());
            assert_eq!(c.range(None, get("/x/1")).await.unwrap_err(), errors::USER_EMPTY.status());
            assert_eq!(c.login("alice", "wrong").await.err(), Some(errors::AUTH_FAILED.status()));
            let root = c.login("root", "pw").await.unwrap();
            root.put(None, put("/x/1", "v")).await.unwrap();
        }
    });
    (0..3).for_each(|i| w.cluster.crash(i));
    (0..3).for_each(|i| w.cluster.restart(i));
    w.settle();
    for member in w.cluster.client_urls() {
        let c =
            Client::new(&w.sim, &w.sim.process("client"), vec![member]).with_timeout(Duration::from_secs(5));
        w.block(async move {
            let alice = c.login("alice", "secret").await.unwrap();
            assert_eq!(&alice.range(None, get("/x/1")).await.unwrap().kvs[0].value[..], b"v");
            let denied = errors::PERMISSION_DENIED.status();
            assert_eq!(alice.range(None, get("/y")).await.unwrap_err(), denied);
            assert_eq!(alice.put(None, put("/x/1", "w")).await.unwrap_err(), denied);
            let txn = TxnRequest { failure: vec![op_put("/x/1", "w")], ..Default::default() };
            assert_eq!(
                alice.txn(None, txn).await.unwrap_err(),
                denied,
                "the branch that does not run counts, too"
            );
            assert_eq!(alice.user_list(None, AuthUserListRequest {}).await.unwrap_err(), denied);
            let me = alice.user_get(None, AuthUserGetRequest { name: "alice".into() }).await.unwrap();
            assert_eq!(me.roles, ["reader"]);
        });
    }
}

#[test]
fn grants_apply_to_existing_tokens() {
    let w = World::new(2, 3);
    let c = w.client.with_timeout(Duration::from_secs(5));
    w.block(async move {
        set_up(&c).await.unwrap();
        let (alice, root) = (c.login("alice", "secret").await.unwrap(), c.login("root", "pw").await.unwrap());
        assert!(alice.put(None, put("/x/2", "v")).await.is_err());
        let perm = Permission { perm_type: Type::ReadWrite as i32, key: "/x/2".into(), ..Default::default() };
        let grant = AuthRoleGrantPermissionRequest { name: "reader".into(), perm: Some(perm) };
        root.role_grant_permission(None, grant).await.unwrap();
        alice.put(None, put("/x/2", "v")).await.unwrap();
        let removed = AuthUserDeleteRequest { name: "root".into() };
        assert_eq!(root.user_delete(None, removed).await.unwrap_err(), errors::INVALID_AUTH_MGMT.status());
        root.auth_disable(None, AuthDisableRequest {}).await.unwrap();
        c.put(None, put("/y", "v")).await.unwrap();
    });
}

#[test]
fn a_token_outlives_a_snapshot_from_the_leader() {
    let w = World::with_flags(1, 3, "--snapshot-catchup-entries=1");
    let leader = w.cluster.leader().unwrap();
    let behind = (leader + 1) % 3;
    let names = [leader, behind].map(|member| w.cluster.process(member).name().to_owned());
    let [at_leader, at_follower] = [leader, behind].map(|member| member_client(&w, member));
    let (root, token) = w.block(async move {
        set_up(&at_leader).await.unwrap();
        let login = AuthenticateRequest { name: "alice".into(), password: "secret".into() };
        let token = at_leader.authenticate(None, login).await.unwrap().token;
        (at_leader.login("root", "pw").await.unwrap(), token)
    });
    w.settle();
    w.sim.net().cut(&names[0], &names[1]);
    w.block(async move {
        for _ in 0..120 {
            root.put(None, put("/x/1", "v")).await.unwrap();
        }
    });
    w.sim.net().heal(&names[0], &names[1]);
    w.settle();
    assert!(w.cluster.status(behind, 0).unwrap().first_index > 120);
    w.block(async move { at_follower.with_token(token).range(None, get("/x/1")).await }).unwrap();
}

#[test]
fn a_login_waits_until_a_restarted_member_is_ready() {
    let w = World::new(1, 3);
    let c = w.client.clone();
    w.block(async move { set_up(&c).await }).unwrap();
    (0..3).for_each(|i| w.cluster.crash(i));
    w.cluster.restart(0);
    let c = member_client(&w, 0);
    let login = AuthenticateRequest { name: "alice".into(), password: "secret".into() };
    let pending = w.sim.process("login").spawn(async move { c.authenticate(None, login).await });
    w.run(Duration::from_secs(20));
    w.cluster.restart(1);
    w.block(pending).unwrap().unwrap();
}
