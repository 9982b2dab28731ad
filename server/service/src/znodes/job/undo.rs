//! Finds the undo of a job whose operation has ended.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{Operation, Verb, actions::data::DataChange};
use menagerie_view::operations::OperationUndo;
use uuid::Uuid;

use super::{run::Progress, spool::unreadable};
use crate::znodes::ZnodeService;

impl ZnodeService {
    /// Returns the state of an operation's undo, as far as the caller may know and use it.
    pub(crate) async fn find_operation_undo(
        &self,
        cx: &RequestContext,
        operation: &Operation,
    ) -> Result<Option<OperationUndo>> {
        let name = &operation.row.ensemble;
        let Some(data) = operation.plan.intent.data() else { return Ok(None) };
        let DataChange::Znodes(intent) = &data.change else { return Ok(None) };
        let rights = cx.rights();
        if operation.row.state.is_open() || !data.change.shows_paths(&rights, name) {
            return Ok(None);
        }
        let id = intent.job.parse::<Uuid>().map_err(|error| unreadable().with_source(error))?;
        // The spool is swept together with its undo.
        let Some(spool) = self.store.find_spool(id).await? else {
            return Ok(Some(OperationUndo::NotKept));
        };
        let progress: Progress =
            serde_json::from_value(spool.state).map_err(|error| unreadable().with_source(error))?;
        // It has ended before its first write.
        let (Some(number), 1..) = (progress.number, progress.sent) else { return Ok(None) };
        let incarnation = self.lookup.incarnation(&rights, name);
        let Some(undo) = self.store.find_undo(name, &incarnation, number).await? else {
            return Ok(None);
        };
        if !rights.may_at(Verb::ZnodeRead, name, &undo.path) {
            return Ok(None);
        }
        if undo.is_undone {
            return Ok(Some(OperationUndo::Used));
        }
        if undo.spool.is_none() {
            return Ok(Some(OperationUndo::NotKept));
        }
        let may_change = rights.may_at(Verb::ZnodeWrite, name, &undo.path)
            || rights.may_at(Verb::ZnodeDelete, name, &undo.path);
        let has_verbs =
            progress.undo_verbs.iter().all(|(verb, path)| rights.may_at(*verb, name, path));
        Ok((may_change && has_verbs).then_some(OperationUndo::Available { number }))
    }
}
