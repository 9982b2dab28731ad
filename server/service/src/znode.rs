//! The znode browser: the tree expanded along a path, the selected znode with its formatted data, and changes to znodes. Browsing reads
//! nothing below what was requested.

mod bookmark;
mod change;
mod compare;
mod compare_file;
mod counters;
mod export;
mod follow;
mod import;
mod indent;
mod levels;
mod opened;
mod piece;
mod queue;
mod restore;
mod route;
mod search;
pub mod shown;
mod size;
mod trouble;
mod usage;
mod view;

use std::time::Duration;

pub use change::{Changed, Confirmed, invalid, is_of_clients};
pub use export::Export;
pub use follow::Following;
use futures::{StreamExt, TryStreamExt, stream};
pub use import::{FILE, Imported, substitute_acl, substitute_hidden_digests};
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    error::AppError,
    znode::{
        Acl, DataView, PathFault, Stat, ZnodePath, ZnodeQuery,
        change::{MOST_BYTES, ZnodeDeed},
        page::{Held, ZnodePage},
    },
};
pub use menagerie_zookeeper::znodes::Counter;
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Told},
};
pub use piece::{Piece, Record};

use self::trouble::Trouble;
pub(super) use self::{restore::RestoreTarget, search::wanted};
use super::Services;

/// Beyond this depth, the znode's existence is checked before its ancestors are read, because each request carries a full path.
const DEEP: usize = 32;
/// Keeps a hanging database from delaying a page.
const PATIENCE: Duration = Duration::from_secs(1);
/// Reads of single znodes in flight. Each reply may have a megabyte, and is held whole before its size is known.
const AT_ONCE: usize = 32;
/// The length of a cursor times its depth: a resumed walk holds the path of each ancestor.
const MAX_ANCESTRY_BYTES: usize = 16 << 20;

impl Services {
    /// Loads a znode's page, with its available actions, past changes and ephemeral owner.
    ///
    /// Browsing starts at the root, so a user who may read only some subtrees is taken to the first of them.
    pub async fn open_znode(&self, cx: &OpContext, name: &EnsembleName, query: &ZnodeQuery) -> Result<ZnodePage> {
        let page = match first_readable(cx, name, &parse(&query.path)?) {
            Some(path) => self.get_znode(cx, name, &ZnodeQuery { path: path.to_string(), ..ZnodeQuery::default() }).await,
            None => self.get_znode(cx, name, query).await,
        }?;
        let mut deeds = self.deeds_on(cx, name, &page.path);
        deeds.retain(|deed| *deed != ZnodeDeed::Clear || page.stat.num_children > 0);
        let (bookmarks, changes, held, queue) = tokio::join!(
            self.bookmarks(cx, name),
            self.changes_of(cx, name, &page.path),
            self.held(cx, name, &page.stat),
            self.queue(cx, name, &page)
        );
        Ok(ZnodePage { deeds, changes, held, queue, bookmarks, ..page })
    }

    /// Reads a znode, and the tree expanded along its path.
    pub async fn get_znode(&self, cx: &OpContext, name: &EnsembleName, query: &ZnodeQuery) -> Result<ZnodePage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        self.status_of(name)?;
        let path = parse(&query.path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        let reach = cx.rights().paths(Verb::ZnodeRead, name);
        let page = self.retry_if_lost(name, || self.read_page(cx, name, &path, query, &reach)).await;
        page.map_err(|trouble| trouble.into_error(name, &path))
    }

    /// Retries a read once in a new session, because a pooled session may have broken since its last use.
    async fn retry_if_lost<T, F>(&self, name: &EnsembleName, read: impl Fn() -> F) -> Result<T, Trouble>
    where
        F: Future<Output = Result<T, Trouble>>,
    {
        match read().await {
            Err(Trouble::Read(ReadError::Lost(_))) => {
                self.browsing.sessions.forget(name);
                read().await
            }
            done => done,
        }
    }

    /// Returns a znode's raw bytes and version.
    pub async fn znode_data(&self, cx: &OpContext, name: &EnsembleName, path: &str) -> Result<(ZnodePath, Vec<u8>, i32)> {
        let path = parse(path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.status_of(name)?;
        let read = || async {
            let session = self.session(cx, name, &path).await?;
            Ok(session.data_and_stat(&path).await?)
        };
        let (data, stat) = self.retry_if_lost(name, read).await.map_err(|trouble| trouble.into_error(name, &path))?;
        Ok((path, data.unwrap_or_default(), stat.version))
    }

    async fn read_page(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        path: &ZnodePath,
        query: &ZnodeQuery,
        reach: &[ZnodePath],
    ) -> Result<ZnodePage, Trouble> {
        let session = self.session(cx, name, path).await?;
        let ancestry = path.ancestry();
        if ancestry.len() > DEEP && matches!(session.stats(&ancestry[ancestry.len() - 1..]).await?.first(), Some(Told::Gone)) {
            return Err(ReadError::NoNode.into());
        }
        let stats = session.stats(&ancestry).await?;
        let stat = match stats.last() {
            Some(Told::Stat(stat)) => stat.clone(),
            Some(Told::Denied) => return Err(ReadError::NoAuth.into()),
            Some(Told::Gone) | None => return Err(ReadError::NoNode.into()),
        };
        // In a very deep path, only the nearest ancestors are checked for a quota.
        let near = &ancestry[ancestry.len().saturating_sub(DEEP)..];
        let seen: Vec<ZnodePath> = near.iter().filter(|path| reach.iter().any(|own| own.holds(path))).cloned().collect();
        let (levels, data, acl, quota) = tokio::try_join!(
            levels::read(self, name, &session, (&ancestry, &stats, reach), query),
            data(&session, path, &stat, query),
            allowed(session.acl(path)),
            session.quota(&seen),
        )?;
        let (ensemble, member, read_at) = (name.clone(), Some(session.pod.clone()), self.clock.now());
        let known_as = session.names.to_vec();
        let acl_skipped = self.present.observed(name).is_some_and(|observed| observed.startup.acls_skipped.is_some());
        let acl = acl.map(|acl| acl.into_iter().map(Acl::masked).collect());
        let (deeds, changes, held, queue) = (Vec::new(), None, Held::Unknown, None);
        Ok(ZnodePage {
            ensemble,
            path: path.clone(),
            levels,
            stat,
            data,
            acl,
            acl_skipped,
            deeds,
            changes,
            held,
            quota,
            queue,
            bookmarks: None,
            member,
            known_as,
            read_at,
        })
    }
}

/// Runs the requests with limited concurrency, and returns the responses in order.
async fn answers<T, E>(asked: Vec<impl Future<Output = Result<T, E>>>) -> Result<Vec<T>, E> {
    stream::iter(asked).buffered(AT_ONCE).try_collect().await
}

/// Like [`join_limited`], but stops after the response that takes the total size above `max_bytes`.
async fn answers_within<T, E>(
    asked: Vec<impl Future<Output = Result<T, E>>>,
    max_bytes: usize,
    size_of: impl Fn(&T) -> usize,
) -> Result<Vec<T>, E> {
    let mut arriving = stream::iter(asked).buffered(AT_ONCE);
    let (mut kept, mut bytes) = (Vec::new(), 0);
    while bytes <= max_bytes
        && let Some(answer) = arriving.try_next().await?
    {
        bytes += size_of(&answer);
        kept.push(answer);
    }
    Ok(kept)
}

/// Returns the memory that an ACL takes.
fn acl_bytes(acl: &[Acl]) -> usize {
    acl.iter().map(|entry| size_of::<Acl>() + entry.scheme.len() + entry.id.len()).sum()
}

fn mask_digests(acl: Vec<Acl>, is_hidden: impl Fn(&Acl) -> bool) -> Vec<Acl> {
    acl.into_iter().map(|entry| if is_hidden(&entry) { entry.masked() } else { entry }).collect()
}

/// Returns whether the ID of an ACL entry names one of these users.
fn is_of_user(entry: &Acl, users: &[String]) -> bool {
    users.iter().any(|user| entry.id.split(':').next() == Some(user))
}

/// Returns the first readable subtree under `requested`, if the caller cannot read `requested` itself.
fn first_readable(cx: &OpContext, name: &EnsembleName, asked: &ZnodePath) -> Option<ZnodePath> {
    let reach = cx.rights().paths(Verb::ZnodeRead, name);
    let is_readable = reach.iter().any(|own| own.holds(asked));
    reach.into_iter().find(|own| !is_readable && asked.holds(own))
}

fn parse(path: &str) -> Result<ZnodePath> {
    let path = ZnodePath::asked(path);
    ZnodePath::parse_input(path)
        .map_err(|fault| Error::new(AppError::BadPath { path: path.chars().take(1024).collect(), fault }, "could not parse the znode path"))
}

/// Parses the path at which a walk resumes. The walk produced it, so it may be deeper or longer than a path that users can open.
fn parse_cursor(path: &str) -> Result<ZnodePath> {
    let is_too_long = path.len().saturating_mul(path.matches('/').count()) > MAX_ANCESTRY_BYTES;
    if is_too_long { Err(PathFault::TooLong) } else { ZnodePath::parse(path) }.map_err(|fault| {
        Error::new(AppError::BadPath { path: path.chars().take(1024).collect(), fault }, "could not read the path to continue after")
    })
}

async fn data(session: &Session, path: &ZnodePath, stat: &Stat, query: &ZnodeQuery) -> Result<Option<DataView>, ReadError> {
    if stat.data_length.unsigned_abs() as usize > MOST_BYTES {
        return Ok(Some(view::untold(stat.data_length.unsigned_abs().into())));
    }
    let Some((data, _)) = allowed(session.data_and_stat(path)).await? else { return Ok(None) };
    let view = shown::of(path.as_str(), data.as_deref().unwrap_or_default(), &query.form);
    Ok(Some(DataView { is_null: data.is_none(), ..view }))
}

/// Turns an ACL denial into `None`, so that the page can still show the stat.
async fn allowed<T>(asked: impl Future<Output = Result<T, ReadError>>) -> Result<Option<T>, ReadError> {
    match asked.await {
        Err(ReadError::NoAuth) => Ok(None),
        answer => answer.map(Some),
    }
}
