//! Events within the same second are listed in the order in which they happened.

use menagerie_core::clock::Clock;
use menagerie_model::{
    EnsembleName,
    access::Scope,
    alerts::{AlertEvent, Rule},
    timeline::Event,
    timestamp::MINUTE,
};
use menagerie_store::TimelineRow;
use menagerie_view::timeline::TimelineQuery;

use crate::support::{
    members::Members,
    operations::admin,
    test_server::{shared_ensemble_path, signed_in_to},
};

#[tokio::test(flavor = "multi_thread")]
async fn notification_follows_alert_in_any_write_order() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let name = EnsembleName::new(
        "test",
        shared_ensemble_path(&server).await.split('/').nth(3).unwrap(),
        "zk",
    );
    let sent = |is_resolved| AlertEvent::Sent { receiver: "on-call".into(), is_resolved };
    let newest_first = [sent(true), AlertEvent::Resolved, sent(false), AlertEvent::Fired];
    let scope = Scope::Ensemble(name.clone());
    let at = Clock.now().plus_ms(-MINUTE);
    for index in [1, 3, 0, 2] {
        let row =
            TimelineRow::alert(&scope, at, Some(Rule::Unreachable), newest_first[index].clone());
        database.store.save_timeline(&[row]).await.unwrap();
    }

    let entries = server
        .app
        .services
        .timeline()
        .list_timeline(&admin(), &name, &TimelineQuery::default())
        .await
        .unwrap()
        .items;
    let listed = entries.into_iter().filter_map(|(event_time, event)| match event {
        Event::Alert { event, .. } if event_time == at.floor_to_second() => Some(event),
        _ => None,
    });
    assert_eq!(listed.collect::<Vec<_>>(), newest_first);
}
