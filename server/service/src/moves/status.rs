//! Shows the newest move out of an ensemble.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Uid, Verb,
    moves::{Move, MoveStage},
};
use menagerie_store::StoredMove;
use menagerie_view::moves::{MoveForm, MovePage, MoveStatus};

use super::MoveService;
use crate::{admission::to_cause, boxed};

impl MoveService {
    #[boxed]
    pub async fn get_move_page(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        form: &MoveForm,
    ) -> Result<MovePage> {
        let newest = self.get_move(cx, source).await?;
        let mut page = MovePage {
            source: source.clone(),
            newest,
            targets: Vec::new(),
            plan: None,
            now: self.clock.now(),
        };
        if page.newest.as_ref().is_none_or(|newest| newest.state.stage.has_ended()) {
            page.targets = self.likely_targets(cx, source);
            if !form.into.is_empty() {
                page.plan = Some(self.plan_move(cx, source, form).await.map_err(to_cause));
            }
        }
        Ok(page)
    }

    /// Returns the newest move out of an ensemble. While it waits for the user, lists the source's
    /// clients too.
    #[boxed]
    pub async fn get_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
    ) -> Result<Option<MoveStatus>> {
        cx.authorize(Verb::Admin, source)?;
        let Some(stored) = self.store.find_move(&self.lookup.status_of(source)?.uid).await? else {
            return Ok(None);
        };
        let mut status = self.to_status(cx, stored);
        if matches!(status.state.stage, MoveStage::Waiting | MoveStage::Switching) {
            status.connected = Some(self.clients.list_connected(cx, source).await);
        }
        Ok(Some(status))
    }

    pub(super) fn to_status(
        &self,
        cx: &RequestContext,
        StoredMove { state, target_uid, operation, progress, .. }: StoredMove,
    ) -> MoveStatus {
        let has_copy = matches!(state.stage, MoveStage::Switching | MoveStage::Done);
        let may_connect = has_copy && cx.rights().may(Verb::View, &state.target);
        let connect_string =
            if may_connect { self.connect_string(&state, &target_uid) } else { None };
        // Only a copy needs these, and the page polls.
        let state = Move { checksums: Vec::new(), own_writes: None, source_mark: None, ..state };
        MoveStatus { state, own_operation: operation, progress, connected: None, connect_string }
    }

    fn connect_string(&self, state: &Move, target_uid: &Uid) -> Option<String> {
        let source = self.state.statuses.find(&state.source)?.status;
        let target = self.state.statuses.find(&state.target)?.status;
        if target.uid != *target_uid {
            return None;
        }
        Some(target.client_endpoint.clone()? + source.chroot().unwrap_or_default())
    }
}
