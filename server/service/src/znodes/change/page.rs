//! The page for changing a znode: its form, filled with the current or submitted values, and a
//! preview of what the change affects.

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    error::AppError,
    znodes::{
        Acl, Stat, ZnodePath,
        change::{QuotaLimit, ZnodeBlocker, ZnodeMode, ZnodeOwner},
    },
};
use menagerie_view::znodes::{
    change::{
        acl_text::parse_acl,
        action::ZnodeAction,
        conflict::Conflict,
        form::{InputFormat, ZnodeForm},
        reply::RejectionCause,
        summary::SubtreeSummary,
    },
    page::ZnodeChangePage,
    reason::ReasonPrompt,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, WalkEntry, Write},
};

use super::{
    super::{ZnodeAccessError, counters, parse_path},
    MAX_CHANGED_ZNODES,
    clear::Selection,
    diff, editor, inverse, prepare,
};
use crate::{boxed, znodes::ZnodeService};

/// The maximum number of subtree paths in the preview.
const MAX_PREVIEW_PATHS: usize = 20;

impl ZnodeService {
    /// Loads the page. `refusal` is the error with which the submitted form was rejected.
    #[boxed]
    pub async fn plan_znode_change(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ZnodeAction,
        form: ZnodeForm,
        refusal: Option<&AppError>,
    ) -> Result<ZnodeChangePage> {
        let path = parse_path(&form.path)?;
        cx.authorize_at(action.verb(), name, &path)?;
        self.lookup.status_of(name)?;
        let read = || async {
            let session = self.sessions.session(cx, name, &path).await?;
            self.load_change_page(name, &session, action, form.clone(), &path, refusal).await
        };
        let page =
            self.retry_if_lost(name, read).await.map_err(|error| error.into_error(name, &path))?;
        let mut verbs = vec![action.verb()];
        if matches!(action, ZnodeAction::Copy | ZnodeAction::Move) {
            verbs.push(Verb::ZnodeWrite);
        }
        let policy = self.admission.znode_decision(name, &verbs).await?;
        Ok(ZnodeChangePage {
            reason_prompt: self.reason_prompt(cx, name, policy.as_ref()).await,
            policy,
            ..page
        })
    }

    async fn load_change_page(
        &self,
        name: &EnsembleName,
        session: &Session,
        action: ZnodeAction,
        mut form: ZnodeForm,
        path: &ZnodePath,
        refusal: Option<&AppError>,
    ) -> Result<ZnodeChangePage, ZnodeAccessError> {
        let stat = session.stat(path).await?;
        let affects_subtree = stat.num_children > 0
            && matches!(
                action,
                ZnodeAction::Acl | ZnodeAction::Copy | ZnodeAction::Move | ZnodeAction::Delete
            );
        let mut tree = None;
        let mut subtree_refusal = None;
        if affects_subtree {
            match prepare::read_tree(session, path, MAX_CHANGED_ZNODES).await {
                // The znode's own ACL can be changed even if its subtree is too large or
                // unreadable.
                Err(error @ (ZnodeAccessError::Denied(_) | ZnodeAccessError::Blocked(..)))
                    if action == ZnodeAction::Acl =>
                {
                    subtree_refusal = Some(Box::new(error.into_error(name, path).kind));
                }
                result => tree = Some(result?),
            }
        }
        let subtree = tree.as_deref().map(summarize_subtree);
        let znodes = tree.unwrap_or_else(|| {
            vec![WalkEntry { path: path.clone(), stat: stat.clone(), data: None }]
        });
        let recreates = matches!(action, ZnodeAction::Copy | ZnodeAction::Move);
        let counters_behind = if recreates { counters::lost_by_copy(&znodes) } else { Vec::new() };
        let mut clear = None;
        let mut no_undo = None;
        if action != ZnodeAction::Clear {
            no_undo = self.preview_undo(session, &placeholder_writes(action, &znodes)).await?;
        } else if let Ok(filter) = form.clear_filter() {
            let batch_size = form.batch_size().unwrap_or_else(|_| default_batch_size(&stat));
            let selection = Selection {
                parent: path,
                filter: &filter,
                newest: Some(stat.pzxid),
                batch_size,
                now: self.clock.now(),
            };
            let (preview, reason) = Box::pin(self.preview_clear(session, &selection)).await?;
            clear = Some(preview);
            no_undo = reason;
            form.newest = stat.pzxid.to_string();
            form.previewed_at = selection.now.ms().to_string();
        }
        if let Some(AppError::ZnodeBlocked { blocker: ZnodeBlocker::NoUndo(reason), .. }) = refusal
        {
            no_undo = Some(*reason);
        }
        let locks_out = self.submitted_acl_locks_out(name, session, path, &form.acl).await;
        let conflict = match refusal {
            Some(AppError::ZnodeBlocked {
                blocker: ZnodeBlocker::Changed { .. } | ZnodeBlocker::Recreated,
                ..
            }) if action == ZnodeAction::Write && form.is_exact() => {
                let (current, stat) = session.data_and_stat(path).await?;
                form.version = stat.version.to_string();
                form.czxid = stat.czxid.to_string();
                Some(editor::exact_conflict(
                    &mut form,
                    stat.version,
                    current.as_deref().unwrap_or_default(),
                ))
            }
            Some(AppError::ZnodeBlocked { blocker: ZnodeBlocker::Changed { .. }, .. })
                if action == ZnodeAction::Write =>
            {
                load_conflict(session, path, &mut form).await?
            }
            Some(_) => None,
            None => {
                fill(session, action, path, &stat, &mut form).await?;
                None
            }
        };
        // The user agreed to a subtree that no longer exists in that form, and must agree again.
        // Not so for an ACL, which would then silently apply to the top znode alone.
        if action == ZnodeAction::Delete
            && refusal.is_some_and(|refusal| {
                RejectionCause::of(refusal, &form.path) == RejectionCause::Stale
            })
        {
            form.recursive = false;
        }
        let ephemeral =
            stat.is_ephemeral() || subtree.as_ref().is_some_and(|subtree| subtree.ephemeral > 0);
        let is_modifying = !matches!(action, ZnodeAction::Create | ZnodeAction::Copy);
        let owner = if ephemeral && is_modifying {
            Some(ZnodeOwner::Session)
        } else {
            prepare::operator_owner(path)
        };
        let ensemble = name.clone();
        let path = path.clone();
        let read_at = self.clock.now();
        Ok(ZnodeChangePage {
            ensemble,
            action,
            path,
            stat,
            form,
            subtree,
            clear,
            subtree_refusal,
            owner,
            no_undo,
            counters_behind,
            locks_out,
            conflict,
            reason_prompt: ReasonPrompt::default(),
            policy: None,
            read_at,
        })
    }

    /// Returns whether the submitted ACL may lock Menagerie out. An invalid ACL gives `false`,
    /// because it is rejected anyway.
    async fn submitted_acl_locks_out(
        &self,
        name: &EnsembleName,
        session: &Session,
        path: &ZnodePath,
        text: &str,
    ) -> bool {
        let Some(submitted) = parse_acl(text).ok().filter(|acl| !acl.is_empty()) else {
            return false;
        };
        let current =
            session.acl(path).await.ok_or_debug("could not read a znode's ACL").unwrap_or_default();
        prepare::unmask(path, &submitted, current)
            .is_ok_and(|acl| self.locks_out(name, session, &acl))
    }
}

/// Returns writes that have the same undo as those of the change, whatever is typed into its form.
fn placeholder_writes(action: ZnodeAction, znodes: &[WalkEntry]) -> Vec<Write> {
    let each = |write: fn(ZnodePath) -> Write| {
        znodes.iter().map(|znode| write(znode.path.clone())).collect::<Vec<_>>()
    };
    let create = |path| Write::create(path, None, Vec::new());
    match action {
        ZnodeAction::Create | ZnodeAction::Copy => each(create),
        ZnodeAction::Write => each(|path| Write::Set {
            path,
            data: None,
            version: 0,
            czxid: None,
            final_version: None,
        }),
        ZnodeAction::Acl => {
            each(|path| Write::Acl { path, acl: Vec::new().into(), version: 0, czxid: None })
        }
        ZnodeAction::Move => [each(create), prepare::deletes(znodes)].concat(),
        ZnodeAction::Delete => prepare::deletes(znodes),
        ZnodeAction::Quota | ZnodeAction::Clear => Vec::new(),
    }
}

/// Returns the size of the largest batch of plain children that is one change.
fn default_batch_size(parent: &Stat) -> u32 {
    parent.num_children.unsigned_abs().clamp(1, inverse::MAX_WRITES as u32)
}

fn summarize_subtree(znodes: &[WalkEntry]) -> SubtreeSummary {
    SubtreeSummary {
        count: znodes.len() as u64,
        bytes: znodes.iter().map(|znode| u64::from(znode.stat.data_length.unsigned_abs())).sum(),
        ephemeral: znodes.iter().filter(|znode| znode.stat.is_ephemeral()).count() as u64,
        first: znodes.iter().take(MAX_PREVIEW_PATHS).map(|znode| znode.path.clone()).collect(),
        newest: znodes.iter().map(|znode| znode.stat.czxid).max(),
    }
}

/// Fills the form with the znode's current values.
async fn fill(
    session: &Session,
    action: ZnodeAction,
    path: &ZnodePath,
    stat: &Stat,
    form: &mut ZnodeForm,
) -> Result<(), ZnodeAccessError> {
    form.path = path.to_string();
    form.version = stat.version.to_string();
    form.czxid = stat.czxid.to_string();
    match action {
        ZnodeAction::Create => form.mode = ZnodeMode::Persistent.into_str().into(),
        ZnodeAction::Write => {
            let (data, stat) = session.data_and_stat(path).await?;
            form.version = stat.version.to_string();
            form.czxid = stat.czxid.to_string();
            editor::fill(form, data.as_deref());
        }
        ZnodeAction::Acl => {
            let acl = match session.acl(path).await {
                Err(ReadError::NoAuth) => Vec::new(),
                acl => acl?,
            };
            form.version = stat.aversion.to_string();
            form.acl = acl.into_iter().map(Acl::masked).map(|entry| format!("{entry}\n")).collect();
        }
        ZnodeAction::Quota => {
            let quota = session.quota(std::slice::from_ref(path)).await?;
            form.version = quota.as_ref().map_or(-1, |quota| quota.version).to_string();
            let limits = quota.map(|quota| quota.limits).unwrap_or_default();
            let limit = |limit| limits.get(&limit).map(u64::to_string).unwrap_or_default();
            form.znodes = limit(QuotaLimit::Znodes);
            form.bytes = limit(QuotaLimit::Bytes);
            form.hard_znodes = limit(QuotaLimit::HardZnodes);
            form.hard_bytes = limit(QuotaLimit::HardBytes);
        }
        ZnodeAction::Copy | ZnodeAction::Move => form.to = path.to_string(),
        ZnodeAction::Clear if form.batch.is_empty() => {
            form.batch = default_batch_size(stat).to_string()
        }
        ZnodeAction::Clear | ZnodeAction::Delete => {}
    }
    Ok(())
}

/// Compares the form with a concurrent write. Rebases the form on the new version, so that the next
/// submission can succeed.
async fn load_conflict(
    session: &Session,
    path: &ZnodePath,
    form: &mut ZnodeForm,
) -> Result<Option<Conflict>, ZnodeAccessError> {
    let (current, stat) = session.data_and_stat(path).await?;
    form.version = stat.version.to_string();
    let is_text = form.format() != InputFormat::Hex && !form.needs_file();
    if !is_text {
        return Ok(None);
    }
    let Some(current) = editor::as_text(current.as_deref().unwrap_or_default()) else {
        return Ok(None);
    };
    let original = form.restore_line_endings(&form.original);
    let base = if original.is_empty() { None } else { Some(original.as_str()) };
    let conflict =
        diff::conflict(stat.version, base, current, &form.restore_line_endings(&form.data));
    form.original = current.to_owned();
    Ok(Some(conflict))
}
