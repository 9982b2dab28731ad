//! Discovers and tracks a real ensemble with hand-written manifests, and connects to its member by
//! both routes.

use std::time::Duration;

use kube::api::DeleteParams;
use menagerie_core::{
    config::Route,
    observed::{Mode, ProbeOutcome},
};
use menagerie_kubernetes::ConnectError;
use menagerie_model::ensemble::driver::{DriverKind, ScalingMethod};
use menagerie_zookeeper::four_letter;

use crate::support::kube::TestNamespace;

const HAND_WRITTEN: &str = include_str!("../../fixtures/by_hand.yaml");
/// Another ensemble whose pods have the label that the Service selects.
const TWIN: &str = include_str!("../../fixtures/of_one_label.yaml");

#[tokio::test]
async fn hand_written_ensemble_is_discovered_and_tracked() {
    let env = TestNamespace::new(Route::Auto).await;
    env.apply(HAND_WRITTEN).await;
    let observed = env
        .wait_for("its ready member", async || {
            env.observe("zk-hand").filter(|s| s.members[0].facts.as_ref().is_some_and(|f| f.ready))
        })
        .await;
    assert_eq!(
        (observed.driver, observed.scaling, observed.super_secret.as_deref()),
        (DriverKind::StatefulSet, ScalingMethod::Other, None)
    );
    assert_eq!(observed.client_endpoint, Some(format!("zk-hand.{}.svc:2181", env.namespace)));
    assert_eq!(observed.members[0].volume.as_ref().map(|v| v.phase.as_str()), Some("Bound"));
    assert!(
        observed.events.iter().any(|event| event.object == "Pod zk-hand-0"),
        "{:?}",
        observed.events
    );
    assert!(
        observed.evidence.iter().filter(|evidence| evidence.strong).count() >= 2,
        "{:?}",
        observed.evidence
    );
    assert!(env.observe("talker").is_none(), "a ZooKeeper client was mistaken for an ensemble");
    assert_eq!(observed.shared_services, []);
    env.apply(TWIN).await;
    let shared = env.wait_for("a second ensemble with the same label", async || {
        env.observe("zk-hand").map(|observed| observed.shared_services).filter(|s| !s.is_empty())
    });
    assert_eq!(shared.await, [("zk-hand".to_owned(), "zk-twin".to_owned())]);

    let old_uid = observed.members[0].facts.as_ref().unwrap().uid.clone();
    env.pods().delete("zk-hand-0", &DeleteParams::default().grace_period(0)).await.unwrap();
    env.wait_for("the old pod to disappear", async || {
        env.observe("zk-hand")
            .filter(|s| s.members[0].facts.as_ref().is_none_or(|f| f.uid != old_uid))
    })
    .await;
    env.remove().await;
}

#[tokio::test]
async fn member_is_reachable_directly_and_by_port_forward() {
    let direct = TestNamespace::new(Route::Auto).await;
    direct.apply(HAND_WRITTEN).await;
    direct.wait_until_standalone("zk-hand").await;

    let forwarded = TestNamespace::with_route(&direct, Route::PortForward).await;
    forwarded.wait_until_standalone("zk-hand").await;
    let observed = forwarded.observe("zk-hand").unwrap();

    let bridge =
        forwarded.cluster.endpoint(forwarded.pod_port(&observed, 0).unwrap()).await.unwrap();
    assert!(bridge.address.ip().is_loopback());
    for _ in 0..6 {
        let stream = tokio::net::TcpStream::connect(bridge.address).await.unwrap();
        let response = four_letter::srvr(stream, Duration::from_secs(5)).await.unwrap();
        assert!(
            matches!(response, ProbeOutcome::Serving { mode: Mode::Standalone, .. }),
            "{response:?}"
        );
    }
    let address = bridge.address;
    drop(bridge);
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert!(
        tokio::net::TcpStream::connect(address).await.is_err(),
        "the bridge outlived its handle"
    );

    let mut closed_port = forwarded.pod_port(&observed, 0).unwrap();
    closed_port.port = 2999;
    // The API server may report the refusal at once, or only when the response is read.
    let outcome = match forwarded.cluster.open_stream(&closed_port).await {
        Ok(stream) => {
            four_letter::srvr(stream, Duration::from_secs(5)).await.unwrap_err().to_outcome()
        }
        Err(error) => {
            assert!(matches!(error, ConnectError::Refused), "{error:?}");
            ProbeOutcome::Refused
        }
    };
    assert_eq!(outcome, ProbeOutcome::Refused);
    assert!(matches!(direct.cluster.open_stream(&closed_port).await, Err(ConnectError::Refused)));
    direct.remove().await;
}
