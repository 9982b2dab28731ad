//! What Menagerie says when it can see only a part of an ensemble.

use std::net::SocketAddr;

use menagerie_model::{EnsembleName, alerts::Rule};
use menagerie_state::alerts::{Evaluation, evaluate_ensemble};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt, copy_bidirectional},
    net::{TcpListener, TcpStream},
    task::JoinSet,
};
use tokio_util::task::AbortOnDropHandle;

use super::*;
use crate::support::{
    actor,
    member_proxy::{MemberProxy, Mode},
};

/// Passes each connection to the next server in turn. Like some managed services, it can drop
/// four-letter commands.
pub(super) async fn start_proxy(
    listen: &str,
    servers: Vec<SocketAddr>,
    drops_commands: bool,
) -> (SocketAddr, AbortOnDropHandle<()>) {
    let listener = TcpListener::bind(listen).await.unwrap();
    let address = listener.local_addr().unwrap();
    let serve = async move {
        let mut connections = JoinSet::new();
        for server in servers.into_iter().cycle() {
            let (mut client, _) = listener.accept().await.unwrap();
            connections.spawn(async move {
                let mut start = [0; 4];
                client.read_exact(&mut start).await?;
                if drops_commands && start[0].is_ascii_lowercase() {
                    return Ok(());
                }
                let mut server = TcpStream::connect(server).await?;
                server.write_all(&start).await?;
                copy_bidirectional(&mut client, &mut server).await.map(drop)
            });
        }
    };
    (address, AbortOnDropHandle::new(tokio::spawn(serve)))
}

impl Fixture {
    fn is_unreachable_alert_due(&self) -> bool {
        let services = &self.server.app.services;
        let status = services.lookup().status_of(&EnsembleName::by_address("vm", "zk")).unwrap();
        let settings =
            Rule::Unreachable.effective_settings(&[], &"*".parse().unwrap(), &Default::default());
        matches!(
            evaluate_ensemble(Rule::Unreachable, settings, &status, false, services.clock.now()),
            Evaluation::Active(_)
        )
    }
}

fn states(ensemble: &Value) -> Vec<&str> {
    ensemble["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member["state"].as_str().unwrap())
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn load_balancer_leads_to_the_members_once_they_are_allowed() {
    let (fixture, machines) = tokio::join!(Fixture::new(), Machines::start("3.9.7", 3));
    let (balancer, proxy) =
        start_proxy("[::1]:0", (0..3).map(|ordinal| machines.address(ordinal)).collect(), false)
            .await;
    allow(&fixture.admin, "::1").await;
    fixture.add(json!({"connectString": balancer.to_string()})).await;

    let ensemble = fixture.wait_for_finding("It accepts sessions").await;
    assert!(ensemble["findings"].to_string().contains("isn't on the allowed list"), "{ensemble:#}");
    assert_eq!((&ensemble["health"], states(&ensemble)), (&json!("unknown"), vec!["unknown"; 3]));
    assert!(!fixture.is_unreachable_alert_due());
    assert_eq!(fixture.read("/missing").await, "no_znode");

    allow(&fixture.admin, &machines.subnet()).await;
    let ensemble = fixture.wait_for_health(HEALTHY).await;
    assert_eq!(ensemble["members"][2]["pod"], machines.address(2).to_string());

    // A replica that starts without the load balancer finds the members all the same.
    drop(proxy);
    let other = TestServer::start(config(&fixture.database.url(), Vec::new())).await;
    let reader = fixture.admin.with_url(&other.url);
    other
        .wait_until("the other replica polls the members", async || {
            reader.get(ENSEMBLE).await.1["health"] == HEALTHY
        })
        .await;

    let path = format!("/allowed-addresses?pattern={}", machines.subnet());
    assert_eq!(fixture.admin.request("DELETE", &path).send().await.unwrap().status(), 204);
    fixture.wait_for_health("unknown").await;
    fixture
        .server
        .wait_until("no session reaches a member", async || {
            fixture.read("/missing").await != "no_znode"
        })
        .await;
    assert!(fixture.is_unreachable_alert_due());
}

#[tokio::test(flavor = "multi_thread")]
async fn closed_commands_leave_the_health_unknown_and_the_znodes_readable() {
    let (fixture, mut machines) = tokio::join!(Fixture::new(), Machines::start("3.9.7", 1));
    let (address, _proxy) = start_proxy("127.0.0.1:0", vec![machines.address(0)], true).await;
    allow(&fixture.admin, "127.0.0.1").await;
    fixture.add(json!({"connectString": format!("localhost:{}", address.port())})).await;

    let ensemble = fixture.wait_for_finding("gave no answer to srvr").await;
    assert_eq!((&ensemble["health"], &ensemble["version"]), (&json!("unknown"), &Value::Null));
    assert!(!fixture.is_unreachable_alert_due());
    kazoo(&machines.connect_string(), "/app", &["zk.create(root, b'theirs')"]).await;
    assert_eq!(fixture.read("/app").await, "theirs");

    machines.kill(0);
    fixture.wait_for(|ensemble| !ensemble["findings"].to_string().contains("session")).await;
    assert!(fixture.is_unreachable_alert_due());
}

#[tokio::test(flavor = "multi_thread")]
async fn partial_list_of_an_old_release_is_not_judged() {
    let (fixture, machines) = tokio::join!(Fixture::new(), Machines::start("3.4.14", 3));
    allow(&fixture.admin, &machines.subnet()).await;
    for ordinals in [&[0][..], &[0, 1], &[1, 2], &[0, 2]] {
        let hosts: Vec<String> =
            ordinals.iter().map(|ordinal| machines.address(*ordinal).to_string()).collect();
        fixture.add(json!({"connectString": hosts.join(","), "sameTree": true})).await;
        let is_reported = |ensemble: &Value| {
            ensemble["findings"].to_string().contains("the connect string lacks members")
                && !states(ensemble).contains(&"unknown")
        };
        let ensemble = fixture.wait_for(is_reported).await;
        assert_eq!(ensemble["health"], "unknown", "{ordinals:?}");
        assert!(!fixture.is_unreachable_alert_due());
    }

    let (balancer, _proxy) = start_proxy(
        "127.0.0.1:0",
        (0..3).map(|ordinal| machines.address(ordinal)).collect(),
        false,
    )
    .await;
    allow(&fixture.admin, "127.0.0.1").await;
    fixture.add(json!({"connectString": balancer.to_string(), "sameTree": true})).await;
    fixture.wait_for_finding("Different servers answer").await;
    assert_eq!(fixture.read("/missing").await, "no_znode");
}

#[tokio::test(flavor = "multi_thread")]
async fn removal_from_the_allowed_list_cuts_a_session_that_is_in_use() {
    let (fixture, machines) = tokio::join!(Fixture::new(), Machines::start("3.9.7", 1));
    let proxy = MemberProxy::start(machines.address(0)).await;
    allow(&fixture.admin, "127.0.0.1").await;
    fixture.add(json!({"connectString": proxy.address.to_string()})).await;
    fixture.wait_for_health(HEALTHY).await;
    let (znodes, name, cx) = (
        fixture.server.app.services.znodes(),
        EnsembleName::by_address("vm", "zk"),
        actor::admin("admin"),
    );
    znodes.znode_data(&cx, &name, "/").await.unwrap();
    proxy.set_mode(Mode::HoldResponses);
    let mut read = Box::pin(znodes.znode_data(&cx, &name, "/"));
    assert!(futures::poll!(&mut read).is_pending());

    assert_eq!(
        fixture
            .admin
            .request("DELETE", "/allowed-addresses?pattern=127.0.0.1")
            .send()
            .await
            .unwrap()
            .status(),
        204
    );
    fixture.wait_for_finding("isn't on the allowed list").await;
    proxy.set_mode(Mode::Forward);

    assert!(read.await.is_err());
}

#[tokio::test(flavor = "multi_thread")]
async fn ready_replica_lists_every_address_although_they_hang() {
    let database = TestDatabase::new().await;
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let insert = "with allowed as (insert into allowed_address values ('127.0.0.1'))
        insert into ensemble_address (group_name, name, uid, connect_string, uses_tls, created_at)
        select 'vm', 'zk' || n, n, $1, false, now() from generate_series(1, 100) n";
    sqlx::query(insert)
        .bind(silent.local_addr().unwrap().to_string())
        .execute(&database.pool)
        .await
        .unwrap();

    let server = TestServer::start(config(&database.url(), Vec::new())).await;

    assert_eq!(server.app.services.state.statuses.statuses().len(), 100);
}
