//! Reads how far a change would reach, and whether it could be undone, before its form is filled
//! in.

use std::time::Duration;

use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znodes::{
        Stat, ZnodePath,
        change::{MAX_COUNTER_STEPS, NoUndo, ZnodeBlocker},
    },
};
use menagerie_view::znodes::change::{
    action::ZnodeAction, clear::ClearPreview, form::ZnodeForm, summary::SubtreeSummary,
};
use menagerie_zookeeper::{session::Session, znodes::Write};

use crate::znodes::{
    ZnodeAccessError, ZnodeService,
    job::{Consent, Job, SURVEY_TIMEOUT, Selection, Shown, Totals},
    parse_path,
};

/// After this time, the servers are asked for the number of znodes instead.
const SUBTREE_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Default)]
pub(super) struct Extent {
    pub subtree: Option<SubtreeSummary>,
    /// Why an ACL can't be set on the subtree.
    pub subtree_refusal: Option<Box<AppError>>,
    pub clear: Option<ClearPreview>,
    pub counters_behind: Vec<ZnodePath>,
    pub no_undo: Option<NoUndo>,
}

impl ZnodeService {
    /// Binds the form of a deletion of children to the moment of its preview.
    pub(super) async fn read_extent(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: &Session,
        action: ZnodeAction,
        stat: &Stat,
        form: &mut ZnodeForm,
    ) -> Result<Extent, ZnodeAccessError> {
        let path = parse_path(&form.path)?;
        match action {
            ZnodeAction::Clear => {
                let Ok(filter) = form.clear_filter() else { return Ok(Extent::default()) };
                let (newest, now) = (Some(stat.pzxid), self.clock.now());
                form.newest = stat.pzxid.to_string();
                form.previewed_at = now.ms().to_string();
                let selection = Selection::Clear {
                    filter,
                    czxid: None,
                    newest,
                    limit: u32::MAX,
                    after: String::new(),
                    now,
                };
                let totals = self
                    .survey_selection(
                        cx,
                        name,
                        session,
                        &to_job(selection, &path),
                        true,
                        SURVEY_TIMEOUT,
                    )
                    .await?;
                Ok(Extent {
                    no_undo: totals.no_undo,
                    clear: Some(to_clear_preview(totals)),
                    ..Extent::default()
                })
            }
            ZnodeAction::Acl | ZnodeAction::Copy | ZnodeAction::Move | ZnodeAction::Delete
                if stat.num_children > 0 =>
            {
                match self.read_subtree_extent(cx, name, session, action, &path).await {
                    // The znode's own ACL can be changed even if its subtree is unreadable.
                    Err(ZnodeAccessError::Other(error))
                        if action == ZnodeAction::Acl && error.kind.status() < 500 =>
                    {
                        let own = self.read_znode_extent(session, action, path, stat).await?;
                        Ok(Extent { subtree_refusal: Some(Box::new(error.kind)), ..own })
                    }
                    extent => extent,
                }
            }
            _ => self.read_znode_extent(session, action, path, stat).await,
        }
    }

    /// What a delete would read tells as much about a copy, a move and a new ACL.
    async fn read_subtree_extent(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: &Session,
        action: ZnodeAction,
        path: &ZnodePath,
    ) -> Result<Extent, ZnodeAccessError> {
        let job = to_job(Selection::Delete { version: None, shown: Shown::default() }, path);
        let totals = self
            .survey_selection(cx, name, session, &job, action != ZnodeAction::Copy, SUBTREE_TIMEOUT)
            .await?;
        let Totals {
            read,
            bytes,
            ephemeral,
            first,
            newest,
            high_counters,
            no_undo,
            is_partial,
            ..
        } = totals;
        let mut subtree =
            SubtreeSummary { count: read, bytes, ephemeral, first, newest, is_partial };
        if is_partial {
            let too_many = || ZnodeAccessError::blocked(path, ZnodeBlocker::TooMany { max: read });
            subtree.count = session.count(path).await.ok_or_else(too_many)?;
            subtree.newest = None;
        }
        let counters_behind = if recreates(action) { high_counters } else { Vec::new() };
        Ok(Extent { subtree: Some(subtree), counters_behind, no_undo, ..Extent::default() })
    }

    async fn read_znode_extent(
        &self,
        session: &Session,
        action: ZnodeAction,
        path: ZnodePath,
        stat: &Stat,
    ) -> Result<Extent, ZnodeAccessError> {
        let is_behind = recreates(action) && stat.next_sequence() > MAX_COUNTER_STEPS;
        let counters_behind = if is_behind { vec![path.clone()] } else { Vec::new() };
        // These have the same undo as the change, whatever is typed into its form.
        let create = Write::create(path.clone(), None, Vec::new());
        let delete = Write::Delete { path: path.clone(), version: stat.version, czxid: None };
        let writes = match action {
            ZnodeAction::Create | ZnodeAction::Copy => vec![create],
            ZnodeAction::Write => {
                vec![Write::Set { path, data: None, version: 0, czxid: None, final_version: None }]
            }
            ZnodeAction::Acl => {
                vec![Write::Acl { path, acl: Vec::new().into(), version: 0, czxid: None }]
            }
            ZnodeAction::Move => vec![create, delete],
            ZnodeAction::Delete => vec![delete],
            ZnodeAction::Quota | ZnodeAction::Clear => Vec::new(),
        };
        let no_undo = self.read_undo(session, &writes).await?.err();
        Ok(Extent { counters_behind, no_undo, ..Extent::default() })
    }
}

const fn recreates(action: ZnodeAction) -> bool {
    matches!(action, ZnodeAction::Copy | ZnodeAction::Move)
}

fn to_job(selection: Selection, path: &ZnodePath) -> Job {
    Job {
        selection,
        consent: Consent::ALL,
        path: path.clone(),
        verbs: Vec::new(),
        is_privileged: false,
    }
}

fn to_clear_preview(totals: Totals) -> ClearPreview {
    let cleared = totals.cleared.unwrap_or_default();
    ClearPreview {
        children: cleared.deleted,
        znodes: totals.deleted,
        bytes: totals.bytes,
        skipped: cleared.skipped,
        samples: totals.first,
        is_partial: totals.is_partial,
    }
}
