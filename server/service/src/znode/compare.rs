//! Compares two znode trees. Both are walked in the same order, so each is read once and neither is held in memory.

use std::{cmp::Ordering, sync::Arc, time::Duration};

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    access::Scope,
    error::AppError,
    znode::{
        ZnodePath,
        change::ZnodeObstacle,
        compare::{ComparePage, CompareQuery, Difference},
    },
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Step, Walk},
};
use tokio::time::Instant;

use super::{Imported, Record, Trouble, acl_bytes, change::blocked, is_of_clients, is_of_user, mask_digests, parse, parse_cursor};
use crate::Services;

/// The limits for one page of a comparison: time spent and differences found.
pub(super) const PIECE: Duration = Duration::from_secs(5);
pub(super) const ROWS: usize = 200;
/// The maximum number of ensembles offered for comparison.
const OFFERED: usize = 500;
const MAX_CARRIED_BYTES: usize = 16 << 20;

/// The position of a comparison in one of its two trees.
struct Tree {
    session: Session,
    root: ZnodePath,
    walk: Walk,
    /// The next znode of the walk, with its path relative to `root`.
    next: Option<(String, Step)>,
}

impl Services {
    /// Returns the next page of a comparison. Ignores ephemeral znodes and ACLs.
    pub async fn compare_znodes(&self, cx: &OpContext, name: &EnsembleName, query: &CompareQuery) -> Result<ComparePage> {
        let (path, with, other) = sides(name, query)?;
        for (name, path) in [(name, &path), (&with, &other)] {
            cx.authorize_at(Verb::ZnodeRead, name, path)?;
            self.status_of(name)?;
        }
        let can_carry = cx.rights().may_at(Verb::ZnodeWrite, &with, &other);
        let choices = self.readable(cx);
        let page = ComparePage {
            ensemble: name.clone(),
            path: path.clone(),
            with: with.clone(),
            other: other.clone(),
            choices,
            rows: Vec::new(),
            read: 0,
            denied: 0,
            can_carry,
            next: None,
            read_at: self.clock.now(),
        };
        // Both sides are the same tree: the user hasn't chosen a target yet.
        if *name == with && path == other {
            return Ok(page);
        }
        let here = self.tree(cx, name, &path, &query.after).await?;
        let there = self.tree(cx, &with, &other, &query.after).await?;
        piece(here, there, page).await.map_err(|trouble| trouble.into_error(name, &path))
    }

    fn readable(&self, cx: &OpContext) -> Vec<String> {
        let rights = cx.rights();
        let names = self.present.names().into_iter().filter(|name| rights.may(Verb::ZnodeRead, name));
        let mut names: Vec<String> = names.map(|name| name.to_string()).take(OFFERED).collect();
        names.sort();
        names
    }

    /// Copies the selected znodes from the source tree to the target tree, overwriting existing data.
    pub async fn carry_znodes(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        (query, chosen): (&CompareQuery, &[String]),
        reason: &str,
    ) -> Result<Imported> {
        let (path, with, other) = sides(name, query)?;
        let mut chosen: Vec<&str> = chosen.iter().map(String::as_str).collect();
        chosen.sort_by(|one, other| in_order(one, other));
        chosen.dedup();
        // An export of the target must not reveal a hash that an export of the source hides.
        let [mut hidden_users, hidden_in_target] = [name, &with].map(|name| self.users_of_wider_credentials(&cx.rights(), name));
        hidden_users.retain(|user| !hidden_in_target.contains(user));
        let (mut records, mut bytes) = (Vec::new(), 0);
        for below in chosen {
            let (from, to) = (join(&path, below)?, join(&other, below)?);
            cx.authorize_at(Verb::ZnodeRead, name, &from)?;
            cx.authorize_at(Verb::ZnodeWrite, &with, &to)?;
            let session = self.session_of(cx, name, &from).await?;
            let read = async { Ok::<_, Trouble>((session.data_and_stat(&from).await?, session.acl(&from).await?)) };
            let ((data, stat), acl) = read.await.map_err(|trouble| trouble.into_error(name, &from))?;
            let may_write = cx.rights().may_at(Verb::ZnodeWrite, name, &from);
            let acl = mask_digests(acl, |entry| !may_write || is_of_user(entry, &hidden_users));
            bytes += to.as_str().len() + data.as_ref().map_or(0, Vec::len) + acl_bytes(&acl);
            if bytes > MAX_CARRIED_BYTES {
                return Err(blocked(&path, ZnodeObstacle::TooManyBytes { most: MAX_CARRIED_BYTES as u64 }));
            }
            records.push(Record { path: to, data, may_be_null: false, keeps_data: false, acl, sequence: stat.sequence() });
        }
        self.import_znodes(cx, &with, records, (true, reason, false)).await
    }

    async fn tree(&self, cx: &OpContext, name: &EnsembleName, root: &ZnodePath, after: &str) -> Result<Tree> {
        let last = (!after.is_empty()).then(|| parse_cursor(root.child(after).as_str())).transpose()?;
        let session = self.session_of(cx, name, root).await?;
        let walk = Walk::resume(&session, root, last.as_ref()).await.map_err(|error| Trouble::from(error).into_error(name, root))?;
        let mut tree = Tree { session, root: root.clone(), walk, next: None };
        tree.step().await.map_err(|trouble| trouble.into_error(name, root))?;
        Ok(tree)
    }
}

impl Tree {
    fn relative(&self, path: &ZnodePath) -> String {
        path.as_str().strip_prefix(self.root.as_str()).unwrap_or_default().trim_start_matches('/').to_owned()
    }

    /// Returns the pending znode and reads ahead to the next one.
    async fn step(&mut self) -> Result<Option<(String, Step)>, Trouble> {
        let taken = self.next.take();
        while let Some(step) = self.walk.next(&self.session).await? {
            if is_compared(&self.root, &step) {
                self.next = Some((self.relative(step.path()), step));
                break;
            }
        }
        Ok(taken)
    }

    /// Skips the descendants of the znode that `advance` just returned.
    async fn skip(&mut self, below: &str) -> Result<(), Trouble> {
        let within = if below.is_empty() { String::new() } else { format!("{below}/") };
        while self.next.as_ref().is_some_and(|(next, _)| next.starts_with(&within)) {
            self.step().await?;
        }
        Ok(())
    }
}

/// Returns whether a znode takes part in a comparison.
///
/// Ephemeral znodes always differ. So do the internal znodes of ZooKeeper and its operator, which are compared only if `root` selects them
/// explicitly.
pub(super) fn is_compared(root: &ZnodePath, step: &Step) -> bool {
    !matches!(step, Step::Found(found) if found.stat.is_ephemeral()) && (root.depth() > 0 || is_of_clients(step.path()))
}

async fn piece(mut here: Tree, mut there: Tree, mut page: ComparePage) -> Result<ComparePage, Trouble> {
    let until = Instant::now() + PIECE;
    // If an ACL has closed a branch since the previous page, the rest of that branch would look missing on that side.
    let denied = [&here, &there].into_iter().filter_map(|tree| Some(tree.relative(tree.walk.denied_ancestor.as_ref()?)));
    if let Some(highest) = denied.min_by_key(String::len) {
        page.denied += 1;
        tokio::try_join!(here.skip(&highest), there.skip(&highest))?;
    }
    loop {
        let order = match (&here.next, &there.next) {
            (None, None) => return Ok(page),
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (Some((own, _)), Some((other, _))) => in_order(own, other),
        };
        let own = if order.is_le() { here.step().await? } else { None };
        let other = if order.is_ge() { there.step().await? } else { None };
        let Some(below) = own.as_ref().or(other.as_ref()).map(|(below, _)| below.clone()) else { continue };
        if own.iter().chain(&other).any(|(_, step)| matches!(step, Step::Denied(_))) {
            page.denied += 1;
            tokio::try_join!(here.skip(&below), there.skip(&below))?;
            continue;
        }
        page.read += 1;
        let [own, other] = [own, other].map(|taken| if let Some((_, Step::Found(found))) = taken { Some(found.data) } else { None });
        if own != other {
            let bytes = |found: Option<Option<Vec<u8>>>| found.map(|data| data.map_or(0, |bytes| bytes.len() as u64));
            page.rows.push(Difference { below: below.clone(), here: bytes(own), there: bytes(other) });
        }
        // The root's relative path is empty, so it can't be the cursor for the next page.
        if !below.is_empty() && (page.rows.len() >= ROWS || Instant::now() >= until) {
            return Ok(ComparePage { next: Some(below), ..page });
        }
    }
}

/// Compares paths in walk order: a znode before its children, and siblings by name.
pub(super) fn in_order(one: &str, other: &str) -> Ordering {
    match (one, other) {
        ("", "") => Ordering::Equal,
        ("", _) => Ordering::Less,
        (_, "") => Ordering::Greater,
        _ => one.split('/').cmp(other.split('/')),
    }
}

fn sides(name: &EnsembleName, query: &CompareQuery) -> Result<(ZnodePath, EnsembleName, ZnodePath)> {
    let path = parse(&query.path)?;
    let with = match query.with.trim() {
        "" => name.clone(),
        with => match with.parse() {
            Ok(Scope::Ensemble(with)) => with,
            _ => {
                let why = "It is not `cluster/namespace/name`.".into();
                return Err(Error::new(
                    AppError::BadParameter { name: "with".into(), why },
                    "could not parse the name of the target ensemble",
                ));
            }
        },
    };
    let other = if query.other.is_empty() { path.clone() } else { parse(&query.other)? };
    Ok((path, with, other))
}

fn join(root: &ZnodePath, below: &str) -> Result<ZnodePath> {
    if below.is_empty() { Ok(root.clone()) } else { parse(root.child(below).as_str()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_sort_in_walk_order() {
        let mut paths = ["a-b", "b", "a/c", "", "a", "a/b/c"];
        paths.sort_by(|one, other| in_order(one, other));
        assert_eq!(paths, ["", "a", "a/b/c", "a/c", "a-b", "b"]);
    }
}
