//! The page for changing a znode: its form, filled with the current or submitted values, and a preview of what the change affects.

use futures::future::OptionFuture;
use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znode::{
        Acl, Stat, ZnodePath,
        change::{
            Below, Conflict, Keeper, MAX_ZNODES, NoUndo, QuotaLimit, Written, ZnodeDeed, ZnodeForm, ZnodeMode, ZnodeObstacle, parse_acl,
        },
        page::ZnodeChangePage,
    },
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Found, ReadError, Write},
};

use super::{
    super::{Trouble, counters, parse},
    MOST, diff, editor, inverse, prepare,
};
use crate::Services;

/// The maximum number of subtree paths in the preview.
const NAMED: usize = 20;

impl Services {
    /// Loads the page. `refusal` is the error with which the submitted form was rejected.
    pub async fn plan_znode_change(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        (deed, form): (ZnodeDeed, ZnodeForm),
        refused: Option<&AppError>,
    ) -> Result<ZnodeChangePage> {
        let path = parse(&form.path)?;
        cx.authorize_at(deed.verb(), name, &path)?;
        self.status_of(name)?;
        let read = || async {
            let session = self.session(cx, name, &path).await?;
            self.read_change(name, &session, (deed, form.clone()), (&path, refused)).await
        };
        self.retry_if_lost(name, read).await.map_err(|trouble| trouble.into_error(name, &path))
    }

    async fn read_change(
        &self,
        name: &EnsembleName,
        session: &Session,
        (deed, mut form): (ZnodeDeed, ZnodeForm),
        (path, refused): (&ZnodePath, Option<&AppError>),
    ) -> Result<ZnodeChangePage, Trouble> {
        let stat = session.stat(path).await?;
        let is_of_tree = stat.num_children > 0 && matches!(deed, ZnodeDeed::Acl | ZnodeDeed::Copy | ZnodeDeed::Move | ZnodeDeed::Delete);
        let tree = match OptionFuture::from(is_of_tree.then(|| prepare::tree(session, path, MOST))).await.transpose() {
            // The znode's own ACL can be changed even if its subtree is too large or unreadable.
            Err(Trouble::Denied(_) | Trouble::Blocked(..)) if deed == ZnodeDeed::Acl => None,
            tree => tree?,
        };
        let below = tree.as_deref().map(below);
        let found = tree.unwrap_or_else(|| vec![Found { path: path.clone(), stat: stat.clone(), data: None }]);
        let recreates = matches!(deed, ZnodeDeed::Copy | ZnodeDeed::Move);
        let counters_behind = if recreates { counters::lost_by_copy(&found) } else { Vec::new() };
        let no_undo = match refused {
            Some(AppError::ZnodeBlocked { obstacle: ZnodeObstacle::NoUndo(reason), .. }) => Some(*reason),
            _ if deed == ZnodeDeed::Clear => self.no_undo_of_clear(session, path, &stat).await?,
            _ => self.inverse(session, &outline(deed, &found)).await?.err(),
        };
        let locks_out = self.typed_acl_locks_out(name, session, path, &form.acl).await;
        let conflict = match refused {
            Some(AppError::ZnodeBlocked { obstacle: ZnodeObstacle::Changed { .. }, .. }) if deed == ZnodeDeed::Write => {
                conflict(session, path, &mut form).await?
            }
            Some(_) => None,
            None => {
                fill(session, deed, path, &stat, &mut form).await?;
                None
            }
        };
        let ephemeral = stat.is_ephemeral() || below.as_ref().is_some_and(|below| below.ephemeral > 0);
        let changes = !matches!(deed, ZnodeDeed::Create | ZnodeDeed::Copy);
        let kept_by = if ephemeral && changes { Some(Keeper::Session) } else { prepare::operators(path) };
        let (ensemble, path, read_at) = (name.clone(), path.clone(), self.clock.now());
        Ok(ZnodeChangePage { ensemble, deed, path, stat, form, below, kept_by, no_undo, counters_behind, locks_out, conflict, read_at })
    }

    /// Returns why clearing the largest batch would have no undo. A smaller batch may still have one.
    async fn no_undo_of_clear(&self, session: &Session, path: &ZnodePath, stat: &Stat) -> Result<Option<NoUndo>, Trouble> {
        if stat.num_children.unsigned_abs() as usize > inverse::MAX_WRITES {
            return Ok(Some(NoUndo::TooLarge));
        }
        match prepare::clear::batch(session, path, MAX_ZNODES, None).await {
            Ok((writes, _)) => Ok(self.inverse(session, &writes).await?.err()),
            Err(Trouble::Blocked(_, ZnodeObstacle::NothingToClear { .. })) => Ok(None),
            Err(trouble) => Err(trouble),
        }
    }

    /// Returns whether the submitted ACL may lock Menagerie out. An invalid ACL gives `false`, because it is rejected anyway.
    async fn typed_acl_locks_out(&self, name: &EnsembleName, session: &Session, path: &ZnodePath, text: &str) -> bool {
        let Some(typed) = parse_acl(text).ok().filter(|acl| !acl.is_empty()) else { return false };
        let current = session.acl(path).await.unwrap_or_default();
        prepare::unmasked(path, &typed, current).is_ok_and(|acl| self.locks_out(name, session, &acl))
    }
}

/// Returns writes that have the same undo as those of the change, whatever is typed into its form.
fn outline(deed: ZnodeDeed, found: &[Found]) -> Vec<Write> {
    let each = |write: fn(ZnodePath) -> Write| found.iter().map(|found| write(found.path.clone())).collect::<Vec<_>>();
    let create = |path| Write::Create { path, data: None, acl: Vec::new(), mode: ZnodeMode::Persistent, ttl_s: None, sequence: None };
    match deed {
        ZnodeDeed::Create | ZnodeDeed::Copy => each(create),
        ZnodeDeed::Write => each(|path| Write::Set { path, data: None, version: 0, czxid: None }),
        ZnodeDeed::Acl => each(|path| Write::Acl { path, acl: Vec::new().into(), version: 0, czxid: None }),
        ZnodeDeed::Move => [each(create), prepare::deletes(found)].concat(),
        ZnodeDeed::Delete => prepare::deletes(found),
        ZnodeDeed::Quota | ZnodeDeed::Clear => Vec::new(),
    }
}

fn below(found: &[Found]) -> Below {
    Below {
        count: found.len() as u64,
        bytes: found.iter().map(|found| u64::from(found.stat.data_length.unsigned_abs())).sum(),
        ephemeral: found.iter().filter(|found| found.stat.is_ephemeral()).count() as u64,
        first: found.iter().take(NAMED).map(|found| found.path.clone()).collect(),
        newest: found.iter().map(|found| found.stat.czxid).max(),
    }
}

/// Fills the form with the znode's current values.
async fn fill(session: &Session, deed: ZnodeDeed, path: &ZnodePath, stat: &Stat, form: &mut ZnodeForm) -> Result<(), Trouble> {
    form.path = path.to_string();
    form.version = stat.version.to_string();
    form.czxid = stat.czxid.to_string();
    match deed {
        ZnodeDeed::Create => form.mode = ZnodeMode::Persistent.key().into(),
        ZnodeDeed::Write => {
            let (data, stat) = session.data_and_stat(path).await?;
            form.version = stat.version.to_string();
            form.czxid = stat.czxid.to_string();
            editor::fill(form, data.as_deref());
        }
        ZnodeDeed::Acl => {
            let acl = match session.acl(path).await {
                Err(ReadError::NoAuth) => Vec::new(),
                acl => acl?,
            };
            form.version = stat.aversion.to_string();
            form.acl = acl.into_iter().map(Acl::masked).map(|entry| format!("{entry}\n")).collect();
        }
        ZnodeDeed::Quota => {
            let quota = session.quota(std::slice::from_ref(path)).await?;
            form.version = quota.as_ref().map_or(-1, |quota| quota.version).to_string();
            let limit = |limit| quota.as_ref().and_then(|quota| quota.limits.get(&limit)).map(u64::to_string).unwrap_or_default();
            (form.znodes, form.bytes) = (limit(QuotaLimit::Znodes), limit(QuotaLimit::Bytes));
            (form.hard_znodes, form.hard_bytes) = (limit(QuotaLimit::HardZnodes), limit(QuotaLimit::HardBytes));
        }
        ZnodeDeed::Copy | ZnodeDeed::Move => form.to = path.to_string(),
        ZnodeDeed::Clear => {
            form.batch = MAX_ZNODES.min(stat.num_children.unsigned_abs().max(1)).to_string();
            form.newest = stat.pzxid.to_string();
        }
        ZnodeDeed::Delete => {}
    }
    Ok(())
}

/// Compares the form with a concurrent write. Rebases the form on the new version, so that the next submission can succeed.
async fn conflict(session: &Session, path: &ZnodePath, form: &mut ZnodeForm) -> Result<Option<Conflict>, Trouble> {
    let (now, stat) = session.data_and_stat(path).await?;
    form.version = stat.version.to_string();
    let is_text = form.written() != Written::Hex && !form.needs_file();
    let Some(now) = editor::as_text(now.as_deref().unwrap_or_default()).filter(|_| is_text) else { return Ok(None) };
    let was = Some(form.lines_of(&form.was)).filter(|was| !was.is_empty());
    let found = diff::conflict(stat.version, was.as_deref(), now, &form.lines_of(&form.data));
    form.was = now.to_owned();
    Ok(Some(found))
}
