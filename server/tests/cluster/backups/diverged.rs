//! Backups and restores while one member has other data than the rest.

use menagerie_model::{
    actions::restore::RestoreFact, backups::exact::BackupCause, ensemble::finding::Finding,
    plan::GuardFact,
};

use super::*;
use crate::support::node;

/// Replaces the value `mark-777` in the newest log by one with the same Adler-32 checksum.
const ALTER_LOG: &str = r#"log=$(ls -t /data/version-2/log.* | head -n 1)
offset=$(head -c 16000000 "$log" | strings -t d | awk '$2 == "mark-777" { print $1 }' | tail -n 1)
[ -n "$offset" ] && printf mark-858 | dd of="$log" bs=1 seek="$offset" conv=notrunc"#;

#[tokio::test(flavor = "multi_thread")]
async fn diverged_member_is_left_out_of_backups_and_a_restore_keeps_every_copy() {
    let fixture = Fixture::new(3).await;
    let (name, services) = (fixture.name(), fixture.services());
    // Only `super` can compare this znode.
    fixture
        .run(&[
            "zk.create('/marked', b'mark-777', acl=[make_digest_acl('ann', 'secret', all=True)])",
        ])
        .await;
    // It would be the first choice of a backup.
    let status = services.lookup().status_of(&name).unwrap();
    let victim =
        status.members.iter().find(|member| Some(member.myid) != status.single_leader()).unwrap();
    wait_until("the log is altered", 30, async || {
        node::exec(&name.namespace, &victim.pod, ALTER_LOG).status.success()
    })
    .await;
    fixture.ensemble.pods().delete(&victim.pod, &Default::default()).await.unwrap();
    let is_named = async || {
        let status = services.lookup().status_of(&name).unwrap();
        status.quorum.serving == 3
            && status.findings.contains(&Finding::MemberDiverged { myid: victim.myid })
    };
    wait_until("the member is named", 180, is_named).await;

    let backup = back_up(&fixture.server, &name).await;
    assert_ne!(backup.member, victim.pod);
    let intent = Intent::Restore { source: name.clone(), at: backup.at, zxid: None };
    let warning = GuardFact::Restore(RestoreFact::MembersDiffer { members: vec![victim.myid] });
    assert!(
        services
            .actions()
            .plan(&admin(), &name, &intent)
            .await
            .unwrap()
            .guards
            .iter()
            .any(|guard| guard.fact == warning)
    );
    assert_succeeded(&fixture.operate(intent).await);

    let saved = fixture
        .backups()
        .await
        .into_iter()
        .find(|backup| backup.cause == BackupCause::Restore)
        .unwrap();
    assert_ne!(saved.member, victim.pod);
    for member in &status.members {
        assert!(
            node::exec(&name.namespace, &member.pod, "ls -d /data/version-2.before-*")
                .status
                .success(),
            "{}",
            member.pod
        );
    }
    wait_until("a comparison ends the difference", 120, async || {
        !services.lookup().status_of(&name).unwrap().has_data_difference()
    })
    .await;
    let read = ["zk.add_auth('digest', 'ann:secret')", "result = zk.get('/marked')[0].decode()"];
    let ip = services.lookup().status_of(&name).unwrap().members[usize::from(victim.myid) - 1]
        .facts
        .as_ref()
        .unwrap()
        .ip
        .clone()
        .unwrap();
    assert_eq!(kazoo(&format!("{ip}:2181"), "/", &read).await, "mark-777");
}
