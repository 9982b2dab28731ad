//! A failed backup is tried again within minutes.

use std::fs;

use menagerie_model::{
    EnsembleName, Timestamp,
    backups::{
        BackupState,
        exact::{BackupCause, ExactBackup},
    },
    timestamp::MINUTE,
};

use super::fixture::{Fixture, SOURCE};
use crate::support::{operations::wait_until, postgres::TestDatabase};

#[tokio::test(flavor = "multi_thread")]
async fn failed_portable_backup_is_tried_again_within_minutes() {
    let fixture = Fixture::start(|config| {
        fs::write(config.backup.folder.as_ref().unwrap(), "no folder").unwrap()
    })
    .await;
    let backups = fixture.server.app.services.backups();
    let name = EnsembleName::by_address("vm", "zk");
    let has_failed = async || {
        drop(backups.back_up_when_due(&name).await);
        fixture.newest_backup(SOURCE).await["state"] == "failed"
    };
    wait_until("the backup fails", 60, has_failed).await;

    fs::remove_file(fixture.store()).unwrap();
    fixture
        .execute(
            "update backup set began_at = began_at - interval '3 minutes', alive_at = \
             alive_at - interval '3 minutes'",
        )
        .await;
    backups.back_up_when_due(&name).await.unwrap();
    assert_ne!(fixture.newest_backup(SOURCE).await["state"], "failed");
    fixture.wait_for_backup(SOURCE).await;
}

#[tokio::test]
async fn failed_exact_backup_is_tried_again_within_minutes() {
    let database = TestDatabase::new().await;
    let at = |minute: i64| Timestamp::from_ms(1_795_442_537_000 + minute * MINUTE);
    let attempt = |minute| ExactBackup::started(at(minute), BackupCause::Schedule, "uid".into());
    for (ensemble, is_over_limit, failed_at, retried_at) in
        [("quick", false, 0, 3), ("slow", false, 40, 43), ("large", true, 5, 66)]
    {
        let name = EnsembleName::new("alpha", "orders", ensemble);
        let begin = async |minute| {
            database.store.begin_exact_backup(&name, &attempt(minute), Some(at(0))).await.unwrap()
        };
        assert!(begin(0).await);
        let failed = ExactBackup {
            state: BackupState::Failed { reason: "a test".into() },
            is_over_limit,
            ..attempt(0)
        };
        assert!(database.store.update_exact_backup(&name, &failed, at(failed_at)).await.unwrap());
        assert_eq!(
            [begin(retried_at - 2).await, begin(retried_at).await],
            [false, true],
            "{ensemble}"
        );
    }
}
