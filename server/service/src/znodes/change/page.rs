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
    },
    page::ZnodeChangePage,
    reason::ReasonPrompt,
};
use menagerie_zookeeper::{session::Session, znodes::ReadError};

use super::{
    super::{ZnodeAccessError, parse_path},
    diff, editor,
    extent::Extent,
    prepare,
};
use crate::{boxed, znodes::ZnodeService};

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
            self.load_change_page(cx, name, &session, action, form.clone(), &path, refusal).await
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

    #[expect(clippy::too_many_arguments, reason = "they are those of the page, and its session")]
    async fn load_change_page(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: &Session,
        action: ZnodeAction,
        mut form: ZnodeForm,
        path: &ZnodePath,
        refusal: Option<&AppError>,
    ) -> Result<ZnodeChangePage, ZnodeAccessError> {
        let stat = session.stat(path).await?;
        let extent =
            Box::pin(self.read_extent(cx, name, session, action, &stat, &mut form)).await?;
        let Extent { subtree, subtree_refusal, clear, counters_behind, mut no_undo } = extent;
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
