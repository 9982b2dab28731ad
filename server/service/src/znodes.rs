//! The znode browser: the tree expanded along a path, the selected znode with its formatted data,
//! and changes to znodes. Browsing reads nothing below what was requested.
//!
//! # Invariants
//!
//! - A znode outside a user's paths is never found or hinted at, except for the ancestors that lead
//!   to those paths.
//! - A request takes less than 64 MB, even for a walk over large znodes or for refused input.

mod batch;
mod bookmark;
mod change;
mod child_table;
pub(crate) mod chroot;
mod closed_parent;
pub(crate) mod compare;
pub(crate) mod comparer;
mod compression;
mod counters;
pub mod display;
mod error;
mod explorer;
mod export;
mod follow;
mod import;
mod indent;
mod job;
mod levels;
mod login;
pub(crate) mod mirror;
mod queue;
mod reason;
mod search;
mod size;
mod substitute_acl;
mod usage;
mod versions;
mod view;

use std::{sync::Arc, time::Duration};

use futures::{Stream, StreamExt, TryStreamExt, stream};
use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_integrations::archive::Archive;
use menagerie_model::{
    EnsembleName, Verb,
    error::AppError,
    znodes::{Acl, Stat, ZnodePath, change::MAX_DATA_BYTES},
};
use menagerie_state::FleetState;
use menagerie_store::Store;
use menagerie_view::znodes::{
    DataView, ZnodeQuery,
    page::{SessionOwner, ZnodePage},
};
use menagerie_zookeeper::{
    session::{MAX_ACL_READS, Session},
    znodes::{NamesCache, ReadError, StatResult},
};
use typed_builder::TypedBuilder;

use crate::{
    access::AccessService, admission::AdmissionService, audit::AuditService, boxed,
    clients::ClientService, lookup::Lookup, self_service::PolicyService, sessions::SessionService,
};

pub use batch::{Batch, ExportLines, Record};
pub use change::{AppliedChange, Confirmation, invalid, is_client_znode};
pub use export::Export;
pub use follow::ZnodeSubscription;
pub use import::{ImportDifferences, ImportOptions, ImportSource, ImportSummary};
pub(crate) use job::Origin;
pub use job::{Outcome, Upload};
pub use login::AclLogin;
pub use menagerie_zookeeper::znodes::Counter;
pub use substitute_acl::{parse_substitute_acl, substitute_hidden_digests};

pub(crate) use self::error::ZnodeAccessError;
pub(super) use self::{job::restore::RestoreTarget, search::search_pattern};

/// Beyond this depth, the znode's existence is checked before its ancestors are read, because each
/// request carries a full path.
const DEEP_PATH_LEVELS: usize = 32;
/// Keeps a hanging database from delaying a page.
const DATABASE_TIMEOUT: Duration = Duration::from_secs(1);
/// Reads of single znodes in flight. Each reply may have a megabyte, and is held whole before its
/// size is known.
const MAX_CONCURRENT_READS: usize = 32;

/// Reads and changes znodes.
#[derive(Clone, TypedBuilder)]
pub struct ZnodeService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    access: Arc<AccessService>,
    sessions: Arc<SessionService>,
    policies: Arc<PolicyService>,
    admission: Arc<AdmissionService>,
    clients: Arc<ClientService>,
    archive: Option<Arc<dyn Archive>>,
    #[builder(default, setter(skip))]
    surveys: job::Surveys,
    /// The child names that users have listed.
    #[builder(default, setter(skip))]
    names: Arc<NamesCache>,
}

impl ZnodeService {
    /// Reads a znode, and the tree expanded along its path.
    #[boxed]
    pub async fn get_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &ZnodeQuery,
    ) -> Result<ZnodePage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        self.lookup.status_of(name)?;
        let path = parse_path(&query.path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        let readable = cx.rights().paths(Verb::ZnodeRead, name);
        let page = self
            .retry_if_lost(name, || self.read_page(cx, name, &path, query, &readable, true))
            .await;
        page.map_err(|error| error.into_error(name, &path))
    }

    /// Retries a read once in a new session, because a pooled session may have broken since its
    /// last use.
    async fn retry_if_lost<T, F>(
        &self,
        name: &EnsembleName,
        read: impl Fn() -> F,
    ) -> Result<T, ZnodeAccessError>
    where
        F: Future<Output = Result<T, ZnodeAccessError>>,
    {
        match read().await {
            Err(
                ZnodeAccessError::Read(ReadError::NoResponse(_))
                | ZnodeAccessError::Other(Error {
                    kind: AppError::EnsembleUnreachable { .. }, ..
                }),
            ) => {
                self.sessions.close_sessions(name);
                read().await
            }
            result => result,
        }
    }

    /// Returns a znode's raw bytes and version.
    #[boxed]
    pub async fn znode_data(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &str,
    ) -> Result<(ZnodePath, Vec<u8>, i32)> {
        let path = parse_path(path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.lookup.status_of(name)?;
        let read = || async {
            let session = self.sessions.session(cx, name, &path).await?;
            Ok(session.data_and_stat(&path).await?)
        };
        let (data, stat) =
            self.retry_if_lost(name, read).await.map_err(|error| error.into_error(name, &path))?;
        Ok((path, data.unwrap_or_default(), stat.version))
    }

    async fn read_page(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        query: &ZnodeQuery,
        readable: &[ZnodePath],
        with_levels: bool,
    ) -> Result<ZnodePage, ZnodeAccessError> {
        let session = self.sessions.session(cx, name, path).await?;
        let ancestry = path.ancestry();
        if ancestry.len() > DEEP_PATH_LEVELS
            && matches!(
                session.stats(&ancestry[ancestry.len() - 1..]).await?.first(),
                Some(StatResult::NotFound)
            )
        {
            return Err(ReadError::NoNode.into());
        }
        let stats = session.stats(&ancestry).await?;
        let stat = match stats.last() {
            Some(StatResult::Stat(stat)) => stat.clone(),
            Some(StatResult::Denied) => return Err(ReadError::NoAuth.into()),
            Some(StatResult::NotFound) | None => return Err(ReadError::NoNode.into()),
        };
        // In a very deep path, only the nearest ancestors are checked for a quota.
        let nearest = &ancestry[ancestry.len().saturating_sub(DEEP_PATH_LEVELS)..];
        let visible: Vec<ZnodePath> = nearest
            .iter()
            .filter(|path| readable.iter().any(|root| root.contains(path)))
            .cloned()
            .collect();
        let expanded: &[ZnodePath] = if with_levels { &ancestry } else { &[] };
        let (levels, data, acl, quota) = tokio::try_join!(
            levels::read(self, name, &session, expanded, &stats, readable, query),
            read_data_view(&session, path, &stat, query),
            unless_denied(session.acl(path)),
            session.quota(&visible),
        )?;
        let ensemble = name.clone();
        let member = Some(session.pod.clone());
        let read_at = self.clock.now();
        let identities = session.user_names.to_vec();
        let acl_skipped = self
            .state
            .observed(name)
            .is_some_and(|observed| observed.startup.acls_skipped.is_some());
        let acl = acl.map(|acl| acl.into_iter().map(Acl::masked).collect());
        let actions = Vec::new();
        let changes = None;
        let ephemeral_owner = SessionOwner::Unknown;
        let queue = None;
        Ok(ZnodePage {
            ensemble,
            path: path.clone(),
            levels,
            stat,
            data,
            acl,
            acl_skipped,
            actions,
            changes,
            ephemeral_owner,
            quota,
            queue,
            bookmarks: None,
            member,
            identities,
            read_at,
        })
    }
}

/// Runs the requests with limited concurrency, and returns the responses in order.
async fn join_limited<T, E>(
    requests: Vec<impl Future<Output = Result<T, E>>>,
) -> Result<Vec<T>, E> {
    stream::iter(requests).buffered(MAX_CONCURRENT_READS).try_collect().await
}

/// Like [`join_limited`], but stops after the response that takes the total size above `max_bytes`.
async fn join_within_bytes<T, E>(
    requests: Vec<impl Future<Output = Result<T, E>>>,
    max_bytes: usize,
    size_of: impl Fn(&T) -> usize,
) -> Result<Vec<T>, E> {
    take_within_bytes(stream::iter(requests).buffered(MAX_CONCURRENT_READS), max_bytes, size_of)
        .await
}

/// Like [`join_within_bytes`], for requests that use [`Session::acl_in_bulk`]. The first few go
/// alone, because large ACLs mostly come together, and would end the batch.
async fn join_acl_reads<T, E>(
    mut requests: Vec<impl Future<Output = Result<T, E>>>,
    max_bytes: usize,
    size_of: impl Fn(&T) -> usize,
) -> Result<Vec<T>, E> {
    let rest = requests.split_off(requests.len().min(MAX_CONCURRENT_READS));
    let first = stream::iter(requests).buffered(MAX_CONCURRENT_READS);
    let pending = first.chain(stream::iter(rest).buffered(MAX_ACL_READS));
    take_within_bytes(pending, max_bytes, size_of).await
}

async fn take_within_bytes<T, E>(
    mut pending: impl Stream<Item = Result<T, E>> + Unpin,
    max_bytes: usize,
    size_of: impl Fn(&T) -> usize,
) -> Result<Vec<T>, E> {
    let mut responses = Vec::new();
    let mut bytes = 0;
    while bytes <= max_bytes
        && let Some(response) = pending.try_next().await?
    {
        bytes += size_of(&response);
        responses.push(response);
    }
    Ok(responses)
}

/// Returns the memory that an ACL takes.
fn acl_bytes(acl: &[Acl]) -> usize {
    acl.iter().map(|entry| size_of::<Acl>() + entry.scheme.len() + entry.id.len()).sum()
}

fn mask_digests(acl: Vec<Acl>, is_hidden: impl Fn(&Acl) -> bool) -> Vec<Acl> {
    acl.into_iter().map(|entry| if is_hidden(&entry) { entry.masked() } else { entry }).collect()
}

/// Returns whether an entry's digest is hidden: from a user who may not write, and from everyone if
/// it belongs to one of `hidden_users`.
fn is_digest_hidden(entry: &Acl, may_write: bool, hidden_users: &[String]) -> bool {
    !may_write || names_user(entry, hidden_users)
}

/// Returns whether the ID of an ACL entry names one of these users.
fn names_user(entry: &Acl, users: &[String]) -> bool {
    users.iter().any(|user| entry.id.split(':').next() == Some(user))
}

/// Returns the first readable subtree under `requested`, if the caller cannot read `requested`
/// itself.
fn first_readable(
    cx: &RequestContext,
    name: &EnsembleName,
    requested: &ZnodePath,
) -> Option<ZnodePath> {
    let readable = cx.rights().paths(Verb::ZnodeRead, name);
    if readable.iter().any(|root| root.contains(requested)) {
        return None;
    }
    readable.into_iter().find(|root| requested.contains(root))
}

pub(crate) fn parse_path(path: &str) -> Result<ZnodePath> {
    let path = ZnodePath::or_root(path);
    ZnodePath::parse_input(path).map_err(|error| {
        Error::new(
            AppError::BadPath { path: path.chars().take(1024).collect(), error },
            "could not parse the znode path",
        )
    })
}

/// Parses the path at which a walk resumes. The walk produced it, so it may be deeper or longer
/// than a path that users can open.
fn parse_cursor(path: &str) -> Result<ZnodePath> {
    ZnodePath::parse_exported(path).map_err(|error| {
        Error::new(
            AppError::BadPath { path: path.chars().take(1024).collect(), error },
            "could not read the path to continue after",
        )
    })
}

async fn read_data_view(
    session: &Session,
    path: &ZnodePath,
    stat: &Stat,
    query: &ZnodeQuery,
) -> Result<Option<DataView>, ReadError> {
    if stat.data_length.unsigned_abs() as usize > MAX_DATA_BYTES {
        return Ok(Some(view::size_only(stat.data_length.unsigned_abs().into())));
    }
    let Some((data, _)) = unless_denied(session.data_and_stat(path)).await? else {
        return Ok(None);
    };
    let view = display::render(path.as_str(), data.as_deref().unwrap_or_default(), &query.form);
    Ok(Some(DataView { is_null: data.is_none(), ..view }))
}

/// Turns an ACL denial into `None`, so that the page can still show the stat.
async fn unless_denied<T>(
    request: impl Future<Output = Result<T, ReadError>>,
) -> Result<Option<T>, ReadError> {
    match request.await {
        Err(ReadError::NoAuth) => Ok(None),
        response => response.map(Some),
    }
}
