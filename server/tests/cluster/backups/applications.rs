//! Curator and BookKeeper, from Maven Central, go on after a restore.

use menagerie_model::{
    actions::restore::RestoreFact, backups::exact::Application, plan::GuardFact,
};

use super::*;
use crate::support::java::JavaProgram;

const PROJECT: &str = "server/tests/cluster/backups/applications";

#[tokio::test(flavor = "multi_thread")]
async fn locks_queues_and_ledgers_work_after_a_restore() {
    let fixture = Fixture::new(3).await;
    let folder = tempfile::tempdir().unwrap();
    let address = fixture.address().await;
    let mut applications = JavaProgram::start(
        PROJECT,
        &format!("{PROJECT}/Applications.java"),
        &[address.as_ref(), folder.path().as_ref()],
    )
    .await;
    assert_eq!(applications.report().await, "locked=true");
    let intent = Intent::Restore {
        source: fixture.name(),
        at: back_up(&fixture.server, &fixture.name()).await.at,
        zxid: None,
    };
    let plan = fixture.services().actions().plan(&admin(), &fixture.name(), &intent).await.unwrap();
    assert!(
        plan.guards.iter().any(|guard| guard.fact
            == GuardFact::Restore(RestoreFact::Application(Application::BookKeeper)))
    );

    assert_eq!(applications.run_next_part().await, "stopped");
    assert_succeeded(&fixture.operate(intent).await);
    let expected = "free=true told=true queue=[first, second, third] ledgers=[kept0+kept1, absent, \
        next0+next1] reused=true";
    assert_eq!(applications.run_next_part().await, expected);
}
