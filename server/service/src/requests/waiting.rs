//! The changes that wait for a person. Every page counts them, so the unfinished requests and the
//! paused data operations are cached.

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_i18n::Messages;
use menagerie_model::{
    EnsembleStatus, Language, VariantArray, Verb,
    access::Rights,
    actions::data::DataChange,
    operations::{ControlRequest, OperationRow, OperationState},
    requests::{ChangeRequest, Subject},
    self_service::request_state::RequestState,
};
use menagerie_store::StoredRequest;
use menagerie_view::ensemble::page::WaitingRequest;
use tokio::sync::watch;
use uuid::Uuid;

use super::{RequestService, unverified_caller};
use crate::boxed;

/// Only the newest are counted beyond this number.
const MAX_CACHED: i64 = 1_000;

#[derive(Default)]
pub struct RequestCache {
    unfinished: watch::Sender<Arc<Unfinished>>,
    paused: watch::Sender<Arc<Vec<PausedOperation>>>,
}

/// A data operation, with the change that says who may continue it.
struct PausedOperation {
    row: OperationRow,
    change: DataChange,
}

#[derive(Default)]
struct Unfinished {
    /// It also has the requests that this version can't read, so that they aren't read again.
    revisions: BTreeMap<Uuid, i32>,
    /// Newest first.
    requests: Vec<Arc<StoredRequest>>,
}

impl RequestCache {
    fn current(&self) -> Arc<Unfinished> {
        self.unfinished.borrow().clone()
    }
}

impl RequestService {
    /// Reads the requests and the paused data operations that have changed into the cache.
    #[boxed]
    pub async fn refresh_unfinished_requests(&self) -> Result<()> {
        self.refresh_paused_operations().await?;
        let cached = self.cache.current();
        let revisions = self.store.unfinished_requests(MAX_CACHED).await?;
        if revisions == cached.revisions {
            return Ok(());
        }
        let is_unchanged = |id: &Uuid| revisions.get(id) == cached.revisions.get(id);
        let changed: Vec<Uuid> = revisions.keys().copied().filter(|id| !is_unchanged(id)).collect();
        let mut requests: Vec<_> =
            self.store.find_requests(&changed).await?.into_iter().map(Arc::new).collect();
        requests.extend(cached.requests.iter().filter(|stored| is_unchanged(&stored.id)).cloned());
        requests.sort_by_key(|stored| Reverse(stored.id));
        self.cache.unfinished.send_replace(Arc::new(Unfinished { revisions, requests }));
        Ok(())
    }

    async fn refresh_paused_operations(&self) -> Result<()> {
        let cached = self.cache.paused.borrow().clone();
        let mut paused = Vec::new();
        for row in self.store.paused_data_operations(MAX_CACHED).await? {
            let change = match cached.iter().find(|known| known.row.id == row.id) {
                Some(known) => Some(known.change.clone()),
                None => self.read_data_change(&row).await,
            };
            paused.extend(change.map(|change| PausedOperation { row, change }));
        }
        self.cache.paused.send_replace(Arc::new(paused));
        Ok(())
    }

    async fn read_data_change(&self, row: &OperationRow) -> Option<DataChange> {
        let found = self.store.find_operation(&row.id).await;
        let operation = found.ok_or_debug("could not read a paused operation").flatten()?;
        Some(operation.plan.intent.data()?.change.clone())
    }

    /// Counts the requests that the caller can decide, and the paused changes that they can
    /// continue.
    pub(crate) fn count_waiting(&self, cx: &RequestContext, rights: &Rights) -> u32 {
        let cached = self.cache.current();
        let waiting = cached.requests.iter().filter(|stored| {
            can_decide(cx, rights, stored) || can_continue(rights, &stored.request)
        });
        (waiting.count() + self.paused_operations(rights).len()) as u32
    }

    /// Returns the open requests that would change an ensemble, as far as the caller may see them.
    pub(crate) fn waiting_requests(
        &self,
        cx: &RequestContext,
        status: &EnsembleStatus,
    ) -> Vec<WaitingRequest> {
        let cached = self.cache.current();
        let open = cached.requests.iter().filter(|stored| {
            stored.request.state.is_open() && would_change(&stored.request.subject, status)
        });
        open.filter(|stored| unverified_caller(cx, stored).may_view(&stored.request))
            .map(|stored| to_waiting(cx, stored))
            .collect()
    }

    pub(super) fn paused_operations(&self, rights: &Rights) -> Vec<OperationRow> {
        let open = self.open_operations.borrow().clone();
        let can_continue = |row: &&OperationRow| {
            row.state == OperationState::Paused
                && rights.may(row.action.descriptor().verb, &row.ensemble)
        };
        let on_members = open.iter().flat_map(|open| open.values()).filter(can_continue);
        let paused = self.cache.paused.borrow().clone();
        let on_data = paused.iter().filter(|PausedOperation { row, change }| {
            rights.may(Verb::View, &row.ensemble) && change.is_permitted(rights, &row.ensemble)
        });
        on_members.chain(on_data.map(|operation| &operation.row)).cloned().collect()
    }

    pub(super) fn paused_bulk_changes(&self, rights: &Rights) -> Vec<ChangeRequest> {
        let cached = self.cache.current();
        cached
            .requests
            .iter()
            .map(|stored| &stored.request)
            .filter(|request| can_continue(rights, request))
            .cloned()
            .collect()
    }
}

fn to_waiting(cx: &RequestContext, stored: &StoredRequest) -> WaitingRequest {
    let titles = std::array::from_fn(|index| {
        let text = Messages::for_language(Language::VARIANTS[index]);
        (text.request.subject)(&stored.request.subject)
    });
    WaitingRequest {
        id: stored.request.id.clone(),
        titles,
        requested_by: stored.request.requested_by.clone(),
        is_pending: stored.request.state == RequestState::Pending,
        is_for_viewer: can_decide(cx, &cx.rights(), stored),
    }
}

/// Returns whether a request is in the caller's inbox.
pub(super) fn can_decide(cx: &RequestContext, rights: &Rights, stored: &StoredRequest) -> bool {
    if stored.request.state != RequestState::Pending || cx.account() == stored.requester.account {
        return false;
    }
    let subject = &stored.request.subject;
    let has_role = match subject {
        Subject::Role(role) => {
            rights.may_within(Verb::Admin, &role.scope) && cx.may_grant(&role.scope)
        }
        _ => {
            subject.is_granted(rights, Verb::Approve)
                && subject.is_granted(rights, subject.view_verb())
        }
    };
    has_role && cx.access.is_person()
}

fn can_continue(rights: &Rights, request: &ChangeRequest) -> bool {
    let Some(bulk) = request.subject.bulk() else { return false };
    request.state == RequestState::Started
        && bulk.paused.is_some()
        && bulk.may_control(rights, ControlRequest::Continue)
}

/// A request for an earlier ensemble of the same name wouldn't.
fn would_change(subject: &Subject, status: &EnsembleStatus) -> bool {
    match subject {
        Subject::Operation { ensemble, uid, .. } => *ensemble == status.name && *uid == status.uid,
        Subject::Direct(change) => {
            change.ensemble == status.name
                && change.ensemble_uid.as_ref().is_none_or(|uid| *uid == status.uid)
        }
        Subject::Bulk(bulk) => {
            bulk.items.iter().any(|item| item.ensemble == status.name && item.uid == status.uid)
        }
        Subject::Role(_) => false,
    }
}
