//! Change requests. This file reads them; `admission` files one, and `decide` and `start` take it
//! from there.
//!
//! # Invariants
//!
//! - A request grants nothing by itself. At its start the change is planned again with the
//!   requester's current permissions, and meets the current policies and ceilings.
//! - A request starts at most once, whichever replicas try.

mod bulk;
mod changes;
mod decide;
mod direct_change;
mod mail;
mod preconditions;
mod review;
mod role;
mod start;
mod waiting;

use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    IntoEnumIterator, Verb,
    access::Scope,
    error::AppError,
    requests::{ChangeRequest, RequestId, Subject},
    self_service::request_state::{ApprovalRefusal, RequestState},
};
use menagerie_state::OpenOperations;
use menagerie_store::{Audience, RequestFilter, RequestList, Store, StoredRequest};
use menagerie_view::requests::{
    page::{Preview, RequestPage, RequestQuery, RequestView, RequestsPage},
    permissions::{Caller, RequestAction},
};
use tokio::sync::{Notify, watch};
use typed_builder::TypedBuilder;

use crate::{
    access::{AccessService, account::Accounts},
    actions::ActionService,
    admission::AdmissionService,
    backups::BackupService,
    boxed,
    input::time::bad_parameter,
    lookup::Lookup,
    moves::MoveService,
    objects::ObjectService,
    opensaola::OpenSaolaService,
    operations::OperationService,
    self_service::PolicyService,
    tenants::TenantService,
    znodes::ZnodeService,
};

pub use self::mail::ACCOUNTS_RECEIVER;

const PAGE_SIZE: usize = 50;
const MAX_INBOX_COUNT: usize = 10_000;

/// Lists, decides and starts change requests and bulk changes.
#[derive(TypedBuilder)]
pub struct RequestService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    accounts: Arc<Accounts>,
    clusters: Clusters,
    open_operations: watch::Sender<OpenOperations>,
    operations_wake: Arc<Notify>,
    lookup: Arc<Lookup>,
    access: Arc<AccessService>,
    policies: Arc<PolicyService>,
    admission: Arc<AdmissionService>,
    opensaola: Arc<OpenSaolaService>,
    znodes: Arc<ZnodeService>,
    backups: Arc<BackupService>,
    objects: Arc<ObjectService>,
    tenants: Arc<TenantService>,
    actions: Arc<ActionService>,
    operations: Arc<OperationService>,
    moves: Arc<MoveService>,
    #[builder(default, setter(skip))]
    cache: waiting::RequestCache,
}

impl RequestService {
    /// Loads the page that lists requests.
    #[boxed]
    pub async fn list_requests(
        &self,
        cx: &RequestContext,
        query: &RequestQuery,
    ) -> Result<RequestsPage> {
        let inbox = self.inbox_count(cx).await?;
        let default_view = if !query.state.is_empty() {
            RequestView::All
        } else if inbox == 0 {
            RequestView::Open
        } else {
            RequestView::Inbox
        };
        let view = parse_view(query)?.unwrap_or(default_view);
        let RequestList { rows, next } = self.select_requests(cx, view, query, PAGE_SIZE).await?;
        Ok(RequestsPage { view, rows, next, inbox, now: self.clock.now() })
    }

    /// Lists up to `limit` requests, newest first. Without a view, lists all that the caller may
    /// see.
    #[boxed]
    pub async fn query_requests(
        &self,
        cx: &RequestContext,
        query: &RequestQuery,
        limit: usize,
    ) -> Result<RequestList> {
        self.select_requests(cx, parse_view(query)?.unwrap_or(RequestView::All), query, limit).await
    }

    /// Counts the requests that wait for the caller's decision.
    #[boxed]
    pub async fn inbox_count(&self, cx: &RequestContext) -> Result<u32> {
        let filter = view_filter(cx, RequestView::Inbox, &Scope::Everything);
        if filter.audiences.is_empty() {
            return Ok(0);
        }
        Ok(self.store.count_requests(&filter, MAX_INBOX_COUNT).await? as u32)
    }

    /// Returns a request without planning its change.
    #[boxed]
    pub async fn find_request(&self, cx: &RequestContext, id: &RequestId) -> Result<ChangeRequest> {
        Ok(self.visible_request(cx, id).await?.request)
    }

    /// Returns a request with a fresh plan, and what the caller can do with it.
    #[boxed]
    pub async fn get_request(&self, cx: &RequestContext, id: &RequestId) -> Result<RequestPage> {
        let stored = self.visible_request(cx, id).await?;
        let mut abilities = self.request_caller(cx, &stored).await?.abilities(&stored.request);
        if matches!(&stored.request.subject, Subject::Role(role) if !cx.may_grant(&role.scope)) {
            abilities.actions.retain(|action| *action != RequestAction::Approve);
        }
        let preview = self.preview_request(cx, &stored).await;
        let new_warnings = match &preview {
            Some(Preview::Plan(plan)) => stored.request.subject.new_warnings(plan),
            Some(Preview::Bulk(plan)) => stored
                .request
                .subject
                .bulk()
                .iter()
                .flat_map(|change| change.new_warnings(plan))
                .map(|(_, fact)| fact)
                .collect(),
            _ => Vec::new(),
        };
        let fingerprint = match (&preview, stored.request.subject.bulk()) {
            (Some(Preview::Bulk(plan)), Some(change)) => {
                bulk::warnings_fingerprint(stored.id, &change.new_warnings(plan))
            }
            _ => review::fingerprint(stored.id, &new_warnings),
        };
        Ok(RequestPage {
            request: stored.request,
            preview,
            new_warnings,
            fingerprint,
            abilities,
            now: self.clock.now(),
        })
    }

    async fn select_requests(
        &self,
        cx: &RequestContext,
        view: RequestView,
        query: &RequestQuery,
        limit: usize,
    ) -> Result<RequestList> {
        let scope =
            parse_parameter("scope", &query.scope, "a scope like `alpha/orders`", |text| {
                text.parse().ok()
            })?;
        let states = RequestState::iter().map(<&str>::from).collect::<Vec<_>>().join(", ");
        let state = parse_parameter("state", &query.state, &format!("one of {states}"), |key| {
            key.parse::<RequestState>().ok()
        })?;
        let before =
            parse_parameter("before", &query.before, "a request's ID", |text| text.parse().ok())?;
        let mut filter = view_filter(cx, view, &scope.unwrap_or(Scope::Everything));
        filter.states.retain(|listed| state.is_none_or(|state| state == *listed));
        Ok(self.store.list_requests(&filter, before, limit).await?)
    }

    /// Returns a request. Reports it as not found if the caller may not see it.
    async fn visible_request(&self, cx: &RequestContext, id: &RequestId) -> Result<StoredRequest> {
        let not_found = || {
            Error::new(
                AppError::NoRequest { id: id.0.clone() },
                format!("could not find request `{id}`"),
            )
        };
        let stored = self.store.find_request(id.0.parse().map_err(|_| not_found())?).await?;
        stored
            .filter(|stored| unverified_caller(cx, stored).may_view(&stored.request))
            .ok_or_else(not_found)
    }

    /// Describes the caller. Control of the requester's account counts both as it was at the filing
    /// and as it is now.
    async fn request_caller(&self, cx: &RequestContext, stored: &StoredRequest) -> Result<Caller> {
        let mut caller = unverified_caller(cx, stored);
        // The queries are only worth it for a caller whom no other rule keeps from approving.
        let refusal = caller.check(RequestAction::Approve, &stored.request);
        if stored.request.state == RequestState::Pending
            && refusal == Err(AppError::ApprovalRefused { refusal: ApprovalRefusal::SharedControl })
        {
            let mut of_requester = self.access.controllers(stored.requester.account).await?;
            of_requester.extend(&stored.controllers);
            let of_caller = self.access.controllers(cx.account()).await?;
            caller.shares_control = of_requester.iter().any(|account| of_caller.contains(account))
                || self
                    .store
                    .may_have_kept_control(
                        stored.requester.account,
                        &of_requester,
                        cx.account(),
                        stored.request.requested_at,
                    )
                    .await?;
        }
        Ok(caller)
    }
}

/// Describes a caller who hasn't been shown to be a second person, and so can't approve.
fn unverified_caller(cx: &RequestContext, stored: &StoredRequest) -> Caller {
    let is_requester = cx.account() == stored.requester.account;
    Caller {
        rights: cx.rights(),
        is_requester,
        is_person: cx.access.is_person(),
        shares_control: true,
    }
}

/// Selects a view's requests within a scope. It never selects one that [`Caller::may_view`] hides.
fn view_filter(cx: &RequestContext, view: RequestView, within: &Scope) -> RequestFilter {
    let rights = cx.rights();
    let granted =
        |verb| rights.scopes(verb).into_iter().map(move |scope| (Audience::Verb(verb), scope));
    let changes = granted(Verb::View).chain(granted(Verb::ZnodeRead));
    let roles = granted(Verb::Admin);
    let own_changes = rights
        .scopes(Verb::View)
        .into_iter()
        .map(|scope| (Audience::Requester(cx.account()), scope));
    let token_scope = rights.limit().map_or(Scope::Everything, |limit| limit.scope.clone());
    let own = own_changes.chain([(Audience::Grantee(cx.account()), token_scope)]);
    let audiences: Vec<_> = match view {
        RequestView::Inbox if !cx.access.is_person() => Vec::new(),
        RequestView::Inbox => {
            let mut audiences = narrow(changes, &rights.scopes(Verb::Approve));
            audiences.extend(roles.filter(|(_, scope)| cx.may_grant(scope)));
            audiences
        }
        RequestView::Mine => own.collect(),
        RequestView::Open | RequestView::All => changes.chain(roles).chain(own).collect(),
    };
    let states = match view {
        RequestView::Inbox => vec![RequestState::Pending],
        RequestView::Open => vec![RequestState::Pending, RequestState::Approved],
        RequestView::Mine | RequestView::All => RequestState::iter().collect(),
    };
    let except_requester = (view == RequestView::Inbox).then(|| cx.account());
    let bulk_verb = if view == RequestView::Inbox { Verb::Approve } else { Verb::View };
    let bulk_scopes = rights.scopes(bulk_verb);
    RequestFilter {
        audiences: narrow(audiences, std::slice::from_ref(within)),
        bulk_scopes,
        states,
        except_requester,
    }
}

/// Limits each audience to the parts of its scope that lie within one of `limits`.
fn narrow(
    audiences: impl IntoIterator<Item = (Audience, Scope)>,
    limits: &[Scope],
) -> Vec<(Audience, Scope)> {
    let mut narrowed = Vec::new();
    for (audience, scope) in audiences {
        narrowed
            .extend(limits.iter().filter_map(|limit| Some((audience, scope.intersect(limit)?))));
    }
    narrowed
}

fn parse_view(query: &RequestQuery) -> Result<Option<RequestView>> {
    parse_parameter("view", &query.view, "`inbox`, `open`, `mine` or `all`", |key| {
        key.parse::<RequestView>().ok()
    })
}

/// Parses a URL parameter. An empty one is `None`.
fn parse_parameter<T>(
    name: &str,
    text: &str,
    expected: &str,
    parse: impl FnOnce(&str) -> Option<T>,
) -> Result<Option<T>> {
    match text.trim() {
        "" => Ok(None),
        text => parse(text)
            .map(Some)
            .ok_or_else(|| bad_parameter(name, &format!("Expected {expected}."))),
    }
}
