//! Restores and backups that are interrupted, or that meet damage.

use std::fs;

use menagerie_model::{
    actions::restore::RestoreStep,
    backups::exact::file_name,
    operations::{ControlRequest, FailureReason, OperationState, StepState},
    plan::Step,
};

use super::*;
use crate::support::{
    interruptions::{finish_with_killed_replicas, wait_for_leader},
    node,
    operations::wait_for_state,
    process::ServerProcess,
};

fn is_running(operation: &Operation, is_step: fn(&RestoreStep) -> bool) -> bool {
    operation.steps.iter().any(|record| {
        record.state == StepState::Running
            && matches!(&record.step, Step::Restore(step) if is_step(step))
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_survives_a_killed_replica_at_every_step() {
    let fixture = Fixture::new(3).await;
    let expected = fixture.dump().await;
    let intent = Intent::Restore {
        source: fixture.name(),
        at: back_up(&fixture.server, &fixture.name()).await.at,
        zxid: None,
    };
    fixture.run(&["zk.delete('/app/queue', recursive=True)"]).await;
    let id = start_operation(fixture.services(), &fixture.name(), intent).await.unwrap();
    let Fixture { server, ensemble, folder, database } = fixture;
    drop(server);

    let variables = [
        ("MENAGERIE_BACKUP__FOLDER", folder.path().display().to_string()),
        ("MENAGERIE_BACKUP__EXACT__KEY", SECRET.into()),
    ];
    let replica =
        || ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &variables);
    // From the hold to the switch, a pod is lost as well.
    let kill_pod = async |step: usize| {
        if (1..=4).contains(&step) {
            drop(ensemble.pods().delete(&format!("zk-{}", step % 3), &Default::default()).await);
        }
    };
    finish_with_killed_replicas(&database, &id, replica, kill_pod).await;
    assert_eq!(dump(&ensemble.client_address().await).await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_that_ends_early_leaves_the_present_data() {
    let fixture = Fixture::new(3).await;
    let name = fixture.name();
    let services = fixture.services();
    let backup = back_up(&fixture.server, &name).await;
    let intent = Intent::Restore { source: name.clone(), at: backup.at, zxid: None };
    fixture.run(&["zk.set('/app/null', b'after the backup')"]).await;
    let expected = fixture.dump().await;
    let file = fixture.folder.path().join(format!("{name}/exact/{}", file_name(backup.at, true)));
    let whole = fs::read(&file).unwrap();
    let damage = || fs::write(&file, &whole[..whole.len() - 1]).unwrap();
    let has_failed_before_switch = |operation: &Operation| {
        matches!(operation.failure, Some(FailureReason::RestoreFailed { has_switched: false, .. }))
    };

    damage();
    let pods = fixture.ensemble.pod_uids().await;
    let refused = fixture.operate(intent.clone()).await;
    assert!(has_failed_before_switch(&refused), "{:?}", refused.failure);
    assert_eq!(fixture.ensemble.pod_uids().await, pods, "a damaged backup stops no member");

    for aborts in [true, false] {
        fs::write(&file, &whole).unwrap();
        let id = start_operation(services, &name, intent.clone()).await.unwrap();
        wait_for_state(services, &id, 120, |operation| {
            is_running(operation, |step| matches!(step, RestoreStep::Hold { .. }))
        })
        .await;
        if aborts {
            wait_until("no member serves", 60, async || {
                services.state.statuses.find(&name).unwrap().status.quorum.serving == 0
            })
            .await;
            services
                .operations()
                .control_operation(&admin(), &id, ControlRequest::Abort)
                .await
                .unwrap();
        } else {
            damage();
        }
        let ended = wait_for_end(services, &id, 180).await;
        assert!(
            if aborts {
                ended.row.state == OperationState::Aborted
            } else {
                has_failed_before_switch(&ended)
            },
            "{:?}",
            ended.failure
        );
        wait_for_leader(&fixture.ensemble).await;
        wait_until_healthy(services, &name).await;
        assert_eq!(fixture.dump().await, expected);
        assert!(!node::exec(&name.namespace, "zk-0", "ls -d /data/restore-*").status.success());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn damaged_member_is_passed_over_and_purged_logs_show_as_a_gap() {
    let fixture = Fixture::new(3).await;
    let name = fixture.name();
    let first = back_up(&fixture.server, &name).await;
    let damage = "for log in /data/version-2/log.*; do printf damage | dd of=$log bs=1 seek=40 \
        conv=notrunc; done";
    assert!(node::exec(&name.namespace, &first.member, damage).status.success());
    assert_ne!(back_up(&fixture.server, &name).await.member, first.member);
    fixture.wait_until_shipped(next_second().await).await;

    // While the store takes nothing, the members purge their logs.
    let logs = fixture.folder.path().join(format!("{name}/exact/logs"));
    let aside = logs.with_extension("aside");
    drop(fs::rename(&logs, &aside));
    fs::write(&logs, "not a folder").unwrap();
    fixture
        .run(&["for r in [zk.set_async('/app/null', b'%d' % i) for i in range(4000)]: r.get()"])
        .await;
    let ranges = async || {
        fixture.services().backups().get_exact_backups(&admin(), &name).await.unwrap().ranges
    };
    wait_until("shipping stalls", 60, async || {
        ranges().await.first().is_some_and(|range| range.is_open && range.error.is_some())
    })
    .await;
    for pod in ["zk-0", "zk-1", "zk-2"] {
        assert!(
            node::exec(&name.namespace, pod, "rm /data/version-2/log.100000001").status.success()
        );
    }
    let in_gap = next_second().await;
    fs::remove_file(&logs).unwrap();
    drop(fs::rename(&aside, &logs));
    wait_until("a new range begins", 120, async || ranges().await.len() == 2).await;
    let [new, old] = &ranges().await[..] else { unreachable!() };
    assert!(
        new.is_open && !old.is_open && old.error.as_ref().unwrap().contains("in no log"),
        "{new:?} {old:?}"
    );
    assert!(
        fixture
            .services()
            .actions()
            .plan(
                &admin(),
                &name,
                &Intent::Restore { source: name.clone(), at: in_gap, zxid: None }
            )
            .await
            .is_err()
    );
}
