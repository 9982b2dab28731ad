//! Emergencies, expiry and size of bulk changes.
//!
//! Their items are creations, which no form offers in bulk. The runner treats all intents alike,
//! and these need no ZooKeeper.

use menagerie_model::{
    EnsembleName,
    actions::ActionKind,
    requests::{
        Cause, ChangeRequest, Decision, Subject,
        bulk::{BulkChange, BulkItem, ItemState},
    },
    self_service::{policy::Rule, request_state::RequestState},
    timestamp::HOUR,
};
use menagerie_store::StoredRequest;
use menagerie_view::requests::{bulk::form::MAX_ENSEMBLES, permissions::RequestAction};
use sqlx::Executor;
use uuid::Uuid;

use super::{Member, Team};

/// A bulk change of one ensemble, which waits for the end of a freeze.
struct FrozenBulk {
    team: Team,
    requester: Member,
    id: Uuid,
}

impl FrozenBulk {
    async fn new() -> Self {
        let team = Team::new().await;
        let requester = team.person("mei", "operator").await;
        team.set_policy(
            Rule::Free,
            &[&format!("{}..{}", &team.in_days(-1)[..10], &team.in_days(20)[..10])],
        )
        .await;
        let id = team.file(&requester, "zk", "startAt=window").await.parse().unwrap();
        let frozen = Self { team, requester, id };
        frozen
            .edit(|request| {
                let Subject::Operation { ensemble, uid, intent, warnings } =
                    request.subject.clone()
                else {
                    panic!("{request:?}")
                };
                let item = BulkItem {
                    ensemble,
                    uid,
                    intent,
                    warnings,
                    is_aborted: false,
                    state: ItemState::Waiting,
                    cause: None,
                    retry_at: None,
                    operation: None,
                };
                request.subject = Subject::Bulk(BulkChange {
                    action: ActionKind::Create,
                    concurrency: 1,
                    items: vec![item],
                    paused: None,
                });
            })
            .await;
        frozen
    }

    async fn read(&self) -> StoredRequest {
        self.team.database.store.find_request(self.id).await.unwrap().unwrap()
    }

    /// Changes the stored request, and returns its new revision. Tries again if the server wrote it
    /// meanwhile.
    async fn edit(&self, change: impl Fn(&mut ChangeRequest)) -> i32 {
        for _ in 0..1_000 {
            let mut stored = self.read().await;
            change(&mut stored.request);
            if self.team.database.store.update_request(&mut stored, None, &[]).await.is_ok() {
                return stored.revision;
            }
        }
        panic!("could not edit the request");
    }

    async fn advance(&self) -> StoredRequest {
        self.team.server.app.services.requests().advance_request(self.id).await.unwrap();
        self.read().await
    }
}

fn items(request: &ChangeRequest) -> &[BulkItem] {
    &request.subject.bulk().unwrap().items
}

fn decision(request: &ChangeRequest) -> Decision {
    Decision { by: "mei".into(), at: request.requested_at, comment: "INC-7".into() }
}

#[tokio::test(flavor = "multi_thread")]
async fn override_starts_frozen_bulk_change_and_notifies_its_ensemble() {
    let frozen = FrozenBulk::new().await;
    let waiting = frozen.advance().await.request;
    assert_eq!(waiting.state, RequestState::Approved);

    let services = &frozen.team.server.app.services;
    services
        .requests()
        .decide_request(&frozen.requester.cx, &waiting.id, RequestAction::Override, "INC-7", None)
        .await
        .unwrap();
    let started = frozen.advance().await.request;
    assert!(items(&started)[0].operation.is_some(), "{started:?}");
    let notices = frozen.team.count("select count(*) from notice where body like '%INC-7%'").await;
    assert_eq!(notices, 2, "one for the request and one for the ensemble");
}

#[tokio::test(flavor = "multi_thread")]
async fn bulk_emergency_lasts_a_day_from_the_start() {
    let frozen = FrozenBulk::new().await;
    for (hours_ago, cause) in [(25, Some("outside_window")), (23, None)] {
        frozen
            .edit(|request| {
                request.state = RequestState::Started;
                request.ended_at = Some(request.requested_at.plus_ms(-hours_ago * HOUR));
                request.emergency = Some(decision(request));
                request.subject.bulk_mut().unwrap().items[0].retry_at = None;
            })
            .await;
        let request = frozen.advance().await.request;
        let item = &items(&request)[0];
        assert_eq!(
            (item.cause.as_ref().map(Cause::key), item.operation.is_some()),
            (cause, cause.is_none()),
            "{hours_ago} h"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn expired_bulk_change_names_the_freeze() {
    let frozen = FrozenBulk::new().await;
    frozen.edit(|request| request.expires_at = request.requested_at).await;
    let request = frozen.advance().await.request;
    assert_eq!(
        (request.state, request.cause.as_ref().map(Cause::key)),
        (RequestState::Expired, Some("outside_window"))
    );
    assert_eq!(items(&request)[0].state, ItemState::Cancelled);
}

#[tokio::test(flavor = "multi_thread")]
async fn largest_bulk_change_tries_one_ensemble_per_write_until_it_expires() {
    let frozen = FrozenBulk::new().await;
    // The token doesn't reach the other cluster.
    frozen
        .team
        .database
        .pool
        .execute("update change_request set requester_token = null")
        .await
        .unwrap();
    let first_revision = frozen
        .edit(|request| {
            request.state = RequestState::Started;
            request.ended_at = Some(request.requested_at);
            request.cause = None;
            let template = items(request)[0].clone();
            let item = |n: u16| BulkItem {
                ensemble: EnsembleName::new("removed", "orders", format!("zk{n}")),
                ..template.clone()
            };
            let bulk = request.subject.bulk_mut().unwrap();
            bulk.items = (0..MAX_ENSEMBLES).map(item).collect();
            bulk.items[0].state = ItemState::Succeeded;
        })
        .await;
    let waiting = usize::from(MAX_ENSEMBLES) - 1;
    let mut tried = 0;
    while tried < waiting {
        let stored = frozen.advance().await;
        let writes = usize::try_from(stored.revision - first_revision).unwrap();
        assert!(writes > tried, "each visit makes progress");
        tried = items(&stored.request).iter().filter(|item| item.retry_at.is_some()).count();
        assert_eq!(tried, writes.min(waiting));
    }

    frozen
        .edit(|request| {
            request.expires_at = request.requested_at;
            let pause = decision(request);
            request.subject.bulk_mut().unwrap().paused = Some(pause);
        })
        .await;
    let request = frozen.advance().await.request;
    assert_eq!(
        (request.state, request.cause.as_ref().map(Cause::key)),
        (RequestState::Expired, Some("cluster_silent"))
    );
    let bulk = request.subject.bulk().unwrap();
    assert_eq!((bulk.count(ItemState::Succeeded), bulk.count(ItemState::Cancelled)), (1, waiting));
    assert_eq!(bulk.paused, None);
}
