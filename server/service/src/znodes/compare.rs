//! Lists what differs between two znode trees, and copies the znodes that a user selects.

mod cursor;

use std::time::Duration;

use futures::{StreamExt, TryStreamExt, stream};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    access::Scope,
    error::AppError,
    znodes::{ZnodePath, cmp_walk_order, versions::kept_version},
};
use menagerie_view::znodes::compare::{ComparePage, CompareQuery, Difference};
use menagerie_zookeeper::znodes::{MAX_TRANSACTION_BYTES, Step};
use tokio::time::Instant;

pub(crate) use self::cursor::{Cursor, Pair, next_pair};
use super::{
    ImportOptions, ImportSource, ImportSummary, MAX_CONCURRENT_READS, Origin, Outcome, Record,
    ZnodeAccessError, ZnodeService,
    comparer::{self, Present, Wanted},
    is_client_znode, is_digest_hidden, mask_digests, parse_cursor, parse_path,
};
use crate::boxed;

/// The limits for one page of a comparison: time spent and differences found.
pub(super) const PAGE_TIME_LIMIT: Duration = Duration::from_secs(5);
pub(crate) const MAX_ROWS: usize = 200;
/// The maximum number of ensembles offered for comparison.
const MAX_ENSEMBLE_CHOICES: usize = 500;

impl ZnodeService {
    /// Returns the next page of a comparison. Ignores ephemeral znodes and ACLs.
    #[boxed]
    pub async fn compare_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &CompareQuery,
    ) -> Result<ComparePage> {
        let (path, target_name, target_path) = parse_query(name, query)?;
        for (name, path) in [(name, &path), (&target_name, &target_path)] {
            cx.authorize_at(Verb::ZnodeRead, name, path)?;
            self.lookup.status_of(name)?;
        }
        let can_copy = cx.rights().may_at(Verb::ZnodeWrite, &target_name, &target_path);
        let policy = if can_copy { self.import_decision(cx, &target_name).await? } else { None };
        let choices = self.readable_ensembles(cx);
        let page = ComparePage {
            ensemble: name.clone(),
            path: path.clone(),
            with: target_name.clone(),
            other: target_path.clone(),
            choices,
            rows: Vec::new(),
            read: 0,
            denied: 0,
            can_copy,
            reason_prompt: self.reason_prompt(cx, &target_name, policy.as_ref()).await,
            policy,
            next: None,
            read_at: self.clock.now(),
        };
        // Both sides are the same tree: the user hasn't chosen a target yet.
        if *name == target_name && path == target_path {
            return Ok(page);
        }
        let last = parse_last(&path, &query.after)?;
        let target_last = parse_last(&target_path, &query.after)?;
        let session = self.require_session(cx, name, &path).await?;
        let source = Cursor::open(name, &session, &path, last, is_selected).await?;
        let other = self.require_session(cx, &target_name, &target_path).await?;
        let target = Cursor::open(&target_name, &other, &target_path, target_last, is_selected);
        compare_page(source, target.await?, page).await
    }

    fn readable_ensembles(&self, cx: &RequestContext) -> Vec<String> {
        let rights = cx.rights();
        let names = self.state.names().into_iter().filter(|name| rights.may(Verb::ZnodeRead, name));
        let mut names: Vec<String> =
            names.map(|name| name.to_string()).take(MAX_ENSEMBLE_CHOICES).collect();
        names.sort();
        names
    }

    /// Copies the selected znodes from the source tree to the target tree, overwriting existing
    /// data.
    #[boxed]
    pub async fn copy_compared_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &CompareQuery,
        selected: &[String],
        reason: &str,
        wait: Option<Duration>,
    ) -> Result<Outcome<ImportSummary>> {
        let (path, target_name, target_path) = parse_query(name, query)?;
        let mut selected: Vec<&str> = selected.iter().map(String::as_str).collect();
        selected.sort_by(|a, b| cmp_walk_order(a, b));
        selected.dedup();
        // An export of the target must not reveal a hash that an export of the source hides.
        let [mut hidden_users, hidden_in_target] = [name, &target_name]
            .map(|name| self.sessions.users_of_wider_credentials(&cx.rights(), name));
        hidden_users.retain(|user| !hidden_in_target.contains(user));
        let mut copies = Vec::new();
        for relative_path in selected {
            let (from, to) = (join(&path, relative_path)?, join(&target_path, relative_path)?);
            cx.authorize_at(Verb::ZnodeRead, name, &from)?;
            cx.authorize_at(Verb::ZnodeWrite, &target_name, &to)?;
            copies.push((from, to));
        }
        let mut records = stream::iter(copies)
            .map(|(from, to)| self.read_copy(cx, name, from, to, &hidden_users))
            .buffered(MAX_CONCURRENT_READS)
            .boxed();
        // What fits into one transaction needn't be stored.
        let (mut first, mut bytes) = (Vec::new(), 0);
        while bytes <= MAX_TRANSACTION_BYTES
            && let Some(record) = records.try_next().await?
        {
            bytes += record.size();
            first.push(record);
        }
        let source = if bytes <= MAX_TRANSACTION_BYTES {
            ImportSource::Records(first)
        } else {
            let all = stream::iter([Ok(first)]).chain(records.map_ok(|next| vec![next])).boxed();
            let upload = self.store_records(cx, &target_name, all, Origin::File, None).await?;
            ImportSource::Upload(upload)
        };
        let options = ImportOptions { replace: true, reason, wait, ..ImportOptions::default() };
        self.import_znodes(cx, &target_name, source, options).await
    }

    async fn read_copy(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        from: ZnodePath,
        to: ZnodePath,
        hidden_users: &[String],
    ) -> Result<Record> {
        let session = self.require_session(cx, name, &from).await?;
        let ((data, stat), acl) =
            tokio::try_join!(session.data_and_stat(&from), session.acl(&from))
                .map_err(|error| ZnodeAccessError::from(error).into_error(name, &from))?;
        let may_write = cx.rights().may_at(Verb::ZnodeWrite, name, &from);
        let acl = mask_digests(acl, |entry| is_digest_hidden(entry, may_write, hidden_users));
        let version = kept_version(&from, data.as_deref(), stat.version);
        let sequence = stat.next_sequence();
        Ok(Record { path: to, data, may_be_null: false, keeps_data: false, acl, sequence, version })
    }
}

/// Returns whether a znode takes part in a comparison. Ephemeral znodes always differ, so they
/// don't.
pub(super) fn is_compared(root: &ZnodePath, step: &Step) -> bool {
    !matches!(step, Step::Found(znode) if znode.stat.is_ephemeral())
        && is_selected(root, step.path())
}

/// The internal znodes of ZooKeeper and its operator always differ, so they are compared only if
/// `root` selects them explicitly.
pub(crate) fn is_selected(root: &ZnodePath, path: &ZnodePath) -> bool {
    root.depth() > 0 || is_client_znode(path)
}

async fn compare_page(
    mut source: Cursor<'_>,
    mut target: Cursor<'_>,
    mut page: ComparePage,
) -> Result<ComparePage> {
    let deadline = Instant::now() + PAGE_TIME_LIMIT;
    // If an ACL has closed a branch since the previous page, the rest of that branch would look
    // missing on that side.
    let denied = source.denied_ancestor().into_iter().chain(target.denied_ancestor());
    if let Some(highest) = denied.min_by_key(String::len) {
        page.denied += 1;
        tokio::try_join!(source.skip_below(&highest), target.skip_below(&highest))?;
    }
    while let Some(pair) = next_pair(&mut source, &mut target).await? {
        let Pair { relative_path, source: left, target: right } = pair;
        if left.iter().chain(&right).any(|step| matches!(step, Step::Denied(_))) {
            page.denied += 1;
            tokio::try_join!(source.skip_below(&relative_path), target.skip_below(&relative_path))?;
            continue;
        }
        page.read += 1;
        let [left, right] = [left, right]
            .map(|step| if let Some(Step::Found(znode)) = step { Some(znode) } else { None });
        let is_same = left.as_ref().zip(right.as_ref()).is_some_and(|(left, right)| {
            let present = Present::without_acl(right.data.as_deref(), &right.stat);
            !comparer::compare(&Wanted::only_data(left.data.as_deref()), &present).has_other_data
        });
        if !is_same {
            page.rows.push(Difference {
                relative_path: relative_path.clone(),
                bytes: left.map(|znode| znode.bytes().len() as u64),
                other_bytes: right.map(|znode| znode.bytes().len() as u64),
            });
        }
        // The root's relative path is empty, so it can't be the cursor for the next page.
        if !relative_path.is_empty() && (page.rows.len() >= MAX_ROWS || Instant::now() >= deadline)
        {
            return Ok(ComparePage { next: Some(relative_path), ..page });
        }
    }
    Ok(page)
}

/// Returns the znode of a tree at which the previous page ended.
fn parse_last(root: &ZnodePath, after: &str) -> Result<Option<ZnodePath>> {
    if after.is_empty() { Ok(None) } else { parse_cursor(root.child(after).as_str()).map(Some) }
}

fn parse_query(
    name: &EnsembleName,
    query: &CompareQuery,
) -> Result<(ZnodePath, EnsembleName, ZnodePath)> {
    let path = parse_path(&query.path)?;
    let target_name = match query.with.trim() {
        "" => name.clone(),
        target_name => match target_name.parse() {
            Ok(Scope::Ensemble(target_name)) => target_name,
            _ => {
                let reason = "It is not `cluster/namespace/name`.".into();
                return Err(Error::new(
                    AppError::BadParameter { name: "with".into(), reason },
                    "could not parse the name of the target ensemble",
                ));
            }
        },
    };
    let target_path = if query.other.is_empty() { path.clone() } else { parse_path(&query.other)? };
    Ok((path, target_name, target_path))
}

fn join(root: &ZnodePath, relative_path: &str) -> Result<ZnodePath> {
    if relative_path.is_empty() {
        Ok(root.clone())
    } else {
        parse_path(root.child(relative_path).as_str())
    }
}
