//! Requests operations and reads their outcomes.
//!
//! An operation and its audit record are committed before anything is changed, and refusals are audited too. The plan defines the change,
//! and the engine executes it. A change that must wait becomes a change request instead.

mod confirm;
mod refuse;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, OperationId, Verb,
    actions::{ActionKind, intent::Intent, size::SizeError},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    operations::{ControlRequest, OperationRow, OperationState, query::OperationQuery},
};
use menagerie_store::{AuditIntent, ControlOutcome, OperationList};
use menagerie_view::{
    actions::{create::CreateForm, pages::parse_observers},
    operations::{OperationPage, OperationsPage},
    requests::page::Submitted,
};

use super::actions::create::requested_name;

pub(super) use self::confirm::{invalid, validate_reason, validate_reason_in};

subject! {
    /// The use cases of starting, controlling and listing operations.
    OperationService, operations
}

impl OperationService {
    /// Requests the change that was planned with this fingerprint. Without a fingerprint, accepts the current plan.
    pub async fn request(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: Intent,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        let action = intent.action();
        let result = self.confirm_plan(cx, name, &intent, reason, fingerprint).await;
        self.audit_refused_request(cx, action, name, reason, result).await
    }

    /// Requests scaling, after parsing the numbers of voters and observers from user input.
    pub async fn request_scale(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        to: &str,
        observers: &str,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        let to = SizeError::check(to).map_err(|error| invalid(Field::Members, FieldError::Members(error)));
        let observers =
            parse_observers(observers).map_err(|_| invalid(Field::Observers, FieldError::NotOffered { value: observers.into() }));
        match to.and_then(|to| Ok(Intent::scale(to, observers?))) {
            Ok(intent) => self.request(cx, name, intent, reason, fingerprint).await,
            Err(error) => {
                let result = match cx.authorize(Verb::Scale, name) {
                    Ok(()) => Err(error),
                    Err(denied) => Err(denied),
                };
                self.audit_refused_request(cx, ActionKind::Scale, name, reason, result).await
            }
        }
    }

    /// Requests a deletion or stop that the user confirmed by typing the ensemble's name. Replacing a member takes its pod's name instead.
    pub async fn request_with_confirmation(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: Intent,
        confirmation: &str,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        let expected = self.expected_confirmation(name, &intent);
        if confirmation.trim() == expected {
            return self.request(cx, name, intent, reason, fingerprint).await;
        }
        let error = FieldError::NameMismatch { name: expected };
        let result = match cx.authorize(intent.action().descriptor().verb, name) {
            Ok(()) => Err(invalid(Field::Name, error)),
            Err(denied) => Err(denied),
        };
        self.audit_refused_request(cx, intent.action(), name, reason, result).await
    }

    /// Returns whether scaling the ensemble from its current state must be confirmed by typing its name.
    pub fn scale_needs_typed_name(&self, name: &EnsembleName, to: u16) -> bool {
        self.status_of(name).is_ok_and(|status| menagerie_model::actions::size::needs_typed_name(&status.quorum_bar, to))
    }

    fn expected_confirmation(&self, name: &EnsembleName, intent: &Intent) -> String {
        let pod = |myid| {
            let status = self.state.statuses.find(name)?.status;
            status.members.iter().find(|member| member.myid == myid).map(|member| member.pod.clone())
        };
        let member = if let Intent::Replace { myid } = intent { pod(*myid) } else { None };
        member.unwrap_or_else(|| name.name.clone())
    }

    /// Requests the creation of the ensemble that was reviewed with this fingerprint.
    pub async fn request_create(
        &self,
        cx: &RequestContext,
        form: &CreateForm,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        let name = requested_name(form);
        let result = async {
            let plan = self.actions().plan_creation(cx, form).await?;
            self.begin_operation(cx, plan, reason, fingerprint).await
        };
        let result = result.await;
        self.audit_refused_request(cx, ActionKind::Create, &name, reason, result).await
    }

    /// Requests that an open operation pause, continue or abort. This takes effect between two steps.
    pub async fn control_operation(&self, cx: &RequestContext, id: &OperationId, control: ControlRequest) -> Result<()> {
        let operation = self.visible_operation(cx, id).await?;
        // An adoption must end before it can be undone.
        let precedes_undo = (operation.row.action, control) == (ActionKind::Adopt, ControlRequest::Abort);
        let kind = if precedes_undo { ActionKind::UndoAdoption } else { operation.row.action };
        cx.authorize(kind.descriptor().verb, &operation.row.ensemble)?;
        let action = match control {
            ControlRequest::Pause => AuditAction::Pause,
            ControlRequest::Continue => AuditAction::Continue,
            ControlRequest::Abort => AuditAction::Abort,
        };
        let intent = AuditIntent::new(cx, action, self.clock.now()).with_ensemble(&operation.row.ensemble).with_operation(id);
        let error = match self.store.set_control_request(id, control, &intent).await? {
            ControlOutcome::Recorded => {
                self.operations_wake.notify_waiters();
                return Ok(());
            }
            ControlOutcome::NotFound => AppError::NoOperation { id: id.0.clone() },
            ControlOutcome::InvalidState => AppError::InvalidState,
        };
        self.store.record_refused(&intent, error.key()).await?;
        Err(Error::new(error, format!("could not ask operation {id} to {}", control.key())))
    }

    /// Returns an operation with its ensemble's current status.
    pub async fn get_operation(&self, cx: &RequestContext, id: &OperationId) -> Result<OperationPage> {
        let operation = self.visible_operation(cx, id).await?;
        let status = self.state.statuses.find(&operation.row.ensemble).map(|row| (*row.status).clone());
        let has_failed = matches!(operation.row.state, OperationState::Failed | OperationState::Aborted);
        let recovery = status.as_ref().filter(|_| has_failed).and_then(|status| self.actions().recovery_action(status));
        Ok(OperationPage { operation, status, frame: None, recovery, now: self.clock.now() })
    }

    /// Like [`Self::get_operation`], with what the ensemble's header and tabs show.
    pub async fn get_operation_in_frame(&self, cx: &RequestContext, id: &OperationId) -> Result<OperationPage> {
        let page = self.get_operation(cx, id).await?;
        let frame = self.ensembles().get_ensemble(cx, &page.operation.row.ensemble).await.ok().map(Box::new);
        Ok(OperationPage { frame, ..page }.at(self.clock.now()))
    }

    /// Lists the operations with an ID lower than `below`, newest first.
    pub async fn operations_before(
        &self,
        cx: &RequestContext,
        query: &OperationQuery,
        below: Option<&OperationId>,
        limit: u32,
    ) -> Result<Vec<OperationRow>> {
        Ok(self.store.operations_before(query, &cx.rights().scopes(Verb::View), below, limit).await?)
    }

    /// Lists one page of operations.
    pub async fn list_operations(&self, cx: &RequestContext, query: &OperationQuery) -> Result<OperationsPage> {
        let scopes = cx.rights().scopes(Verb::View);
        let now = self.clock.now();
        let OperationList { rows, matched, page } = self.store.list_operations(query, &scopes).await?;
        Ok(OperationsPage { rows, matched, page, now })
    }

    /// Returns an operation. Reports it as not found if the caller cannot view its ensemble.
    async fn visible_operation(&self, cx: &RequestContext, id: &OperationId) -> Result<menagerie_model::Operation> {
        let not_found = || Error::new(AppError::NoOperation { id: id.0.clone() }, format!("could not find operation `{id}`"));
        let operation = self.store.find_operation(id).await?.ok_or_else(not_found)?;
        if cx.rights().may(Verb::View, &operation.row.ensemble) { Ok(operation) } else { Err(not_found()) }
    }
}
