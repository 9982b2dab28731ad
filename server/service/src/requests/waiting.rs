//! The changes that wait for a person. Every page counts them, so the unfinished requests are
//! cached.

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_i18n::Messages;
use menagerie_model::{
    EnsembleStatus, Language, VariantArray, Verb,
    access::Rights,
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
pub struct RequestCache(watch::Sender<Arc<Unfinished>>);

#[derive(Default)]
struct Unfinished {
    /// It also has the requests that this version can't read, so that they aren't read again.
    revisions: BTreeMap<Uuid, i32>,
    /// Newest first.
    requests: Vec<Arc<StoredRequest>>,
}

impl RequestCache {
    fn current(&self) -> Arc<Unfinished> {
        self.0.borrow().clone()
    }
}

impl RequestService {
    /// Reads the requests that have changed into the cache.
    #[boxed]
    pub async fn refresh_unfinished_requests(&self) -> Result<()> {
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
        self.cache.0.send_replace(Arc::new(Unfinished { revisions, requests }));
        Ok(())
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
        open.iter().flat_map(|open| open.values()).filter(can_continue).cloned().collect()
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
