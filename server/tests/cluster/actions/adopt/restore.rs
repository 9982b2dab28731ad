//! Restoring an adopted ensemble, which keeps the layout that it came with.

use super::*;
use crate::backups::{back_up, dump, fill};

#[tokio::test(flavor = "multi_thread")]
async fn backup_from_before_the_adoption_is_restored_onto_separate_log_volumes() {
    let fixture = Fixture::with_exact_backups(vec![Scope::Everything]).await;
    fixture
        .deploy("bitnami-layout", &[KEEP, "minServerId=11,dataLogDir=/bitnami/zookeeper/dataLog"]);
    fixture.wait_until_ready().await;
    let address = fixture.ensemble.client_address().await;
    fill(&address).await;
    let expected = dump(&address).await;
    let at = back_up(&fixture.server, &fixture.name).await.at;
    kazoo(
        &address,
        "/app",
        &["zk.add_auth('digest', 'ann:secret'); zk.delete(root, recursive=True)"],
    )
    .await;

    fixture.run(Intent::Adopt).await;
    fixture.run(Intent::Restore { source: fixture.name.clone(), at, zxid: None }).await;
    assert_eq!(dump(&address).await, expected);
    let config = kazoo(&address, "/zookeeper/config", &["result = zk.get(root)[0].decode()"])
        .await
        .to_string();
    assert!(config.contains("server.11=zk-0.") && config.contains("server.13=zk-2."), "{config}");
}
