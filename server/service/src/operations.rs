//! Requests operations and reads their outcomes.
//!
//! An operation and its audit record are committed before anything is changed, and refusals are
//! audited too. The plan defines the change, and the engine executes it. A change that must wait
//! becomes a change request instead.

mod confirm;
mod refuse;

use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, OperationId, QuorumBar, Verb,
    actions::{ActionKind, intent::Intent},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    operations::{ControlRequest, OperationRow, OperationState, query::OperationQuery},
};
use menagerie_state::FleetState;
use menagerie_store::{AuditIntent, ControlOutcome, OperationList, Store};
use menagerie_view::{
    actions::{create::CreateForm, input::ActionInput},
    operations::{OperationPage, OperationsPage},
    requests::page::Submitted,
};
use tokio::sync::Notify;
use typed_builder::TypedBuilder;

use crate::{
    actions::{ActionService, create::requested_name},
    admission::AdmissionService,
    backups::BackupService,
    boxed,
    input::invalid,
    lookup::Lookup,
    self_service::PolicyService,
    tenants::TenantService,
    znodes::ZnodeService,
};

pub(super) use self::confirm::ensure_losses_confirmed;

/// Records confirmed plans as operations, and controls them.
#[derive(TypedBuilder)]
pub struct OperationService {
    clock: Clock,
    store: Store,
    state: Arc<FleetState>,
    operations_wake: Arc<Notify>,
    lookup: Arc<Lookup>,
    policies: Arc<PolicyService>,
    admission: Arc<AdmissionService>,
    znodes: Arc<ZnodeService>,
    backups: Arc<BackupService>,
    tenants: Arc<TenantService>,
    actions: Arc<ActionService>,
}

/// A user's confirmation of a plan.
#[derive(Clone, Copy, Debug)]
pub struct Confirmation<'a> {
    pub reason: &'a str,
    /// The fingerprint of the plan that the user has seen. `None` accepts the current plan, unless
    /// that has losses.
    pub fingerprint: Option<&'a str>,
    /// The name as the user has typed it. `None` through REST, which asks for none.
    pub typed_name: Option<&'a str>,
}

impl OperationService {
    /// Requests the change that was planned with this fingerprint. Without one, accepts the current
    /// plan unless that has losses.
    pub async fn request(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        input: impl Into<ActionInput>,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        self.confirm(cx, name, input.into(), Confirmation { reason, fingerprint, typed_name: None })
            .await
    }

    /// Like [`Self::request`], but a form also passes the name that the user has typed.
    #[boxed]
    pub async fn confirm(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        input: ActionInput,
        confirmation: Confirmation<'_>,
    ) -> Result<Submitted<OperationId>> {
        let Confirmation { reason, fingerprint, typed_name } = confirmation;
        let action = input.action();
        let result = async {
            let intent = self.actions.to_intent(cx, name, input).await?;
            if let Some(typed_name) = typed_name {
                self.check_typed_name(cx, name, &intent, typed_name)?;
            }
            self.confirm_plan(cx, name, &intent, reason, fingerprint).await
        };
        let result = result.await;
        self.audit_refused_request(cx, action, name, reason, result).await
    }

    /// Fails if the intent needs a typed name, and this isn't the ensemble's. Replacing a member
    /// takes its pod's name instead.
    fn check_typed_name(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
        typed_name: &str,
    ) -> Result<()> {
        let status = self.state.statuses.find(name).map(|row| row.status);
        let unknown = QuorumBar::new(Vec::new(), Vec::new());
        if !intent.needs_typed_name(status.as_ref().map_or(&unknown, |status| &status.quorum_bar)) {
            return Ok(());
        }
        let mut members = status.iter().flat_map(|status| &status.members);
        let replaced = members.find(|member| *intent == Intent::Replace { myid: member.myid });
        let expected = replaced.map_or(&name.name, |member| &member.pod);
        if typed_name.trim() == expected {
            return Ok(());
        }
        cx.authorize(intent.action().descriptor().verb, name)?;
        Err(invalid(Field::Name, FieldError::NameMismatch { name: expected.clone() }))
    }

    /// Requests the creation of the ensemble that was reviewed with this fingerprint.
    #[boxed]
    pub async fn request_create(
        &self,
        cx: &RequestContext,
        form: &CreateForm,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        let name = requested_name(form);
        let result = async {
            let plan = self.actions.plan_creation(cx, form).await?;
            self.begin_operation(cx, plan, reason, fingerprint).await
        };
        let result = result.await;
        self.audit_refused_request(cx, ActionKind::Create, &name, reason, result).await
    }

    /// Requests that an open operation pause, continue or abort. This takes effect between two
    /// steps.
    #[boxed]
    pub async fn control_operation(
        &self,
        cx: &RequestContext,
        id: &OperationId,
        control: ControlRequest,
    ) -> Result<()> {
        let operation = self.visible_operation(cx, id).await?;
        authorize_control(cx, &operation, control)?;
        let action = match control {
            ControlRequest::Pause => AuditAction::Pause,
            ControlRequest::Continue => AuditAction::Continue,
            ControlRequest::Abort => AuditAction::Abort,
        };
        let intent = AuditIntent::new(cx, action, self.clock.now())
            .with_ensemble(&operation.row.ensemble)
            .with_operation(id);
        let error = match self.store.set_control_request(id, control, &intent).await? {
            ControlOutcome::Recorded => {
                self.operations_wake.notify_waiters();
                return Ok(());
            }
            ControlOutcome::NotFound => AppError::NoOperation { id: id.0.clone() },
            ControlOutcome::InvalidState => AppError::InvalidState,
        };
        self.store.record_refused(&intent, error.into_str()).await?;
        Err(Error::new(error, format!("could not ask operation {id} to {}", control.into_str())))
    }

    /// Returns an operation with its ensemble's current status, and the state of its undo.
    #[boxed]
    pub async fn get_operation(
        &self,
        cx: &RequestContext,
        id: &OperationId,
    ) -> Result<OperationPage> {
        let mut operation = self.visible_operation(cx, id).await?;
        let undo = self
            .znodes
            .find_operation_undo(cx, &operation)
            .await
            .ok_or_debug("could not look for the undo of an operation")
            .flatten();
        operation.hide_paths(&cx.rights());
        let status =
            self.state.statuses.find(&operation.row.ensemble).map(|row| (*row.status).clone());
        let has_failed =
            matches!(operation.row.state, OperationState::Failed | OperationState::Aborted);
        let recovery = match &status {
            Some(status) if has_failed && !operation.row.action.is_data() => {
                self.actions.recovery_action(status)
            }
            _ => None,
        };
        Ok(OperationPage { operation, status, frame: None, recovery, undo, now: self.clock.now() })
    }

    /// Lists the operations with an ID lower than `below`, newest first.
    #[boxed]
    pub async fn operations_before(
        &self,
        cx: &RequestContext,
        query: &OperationQuery,
        below: Option<&OperationId>,
        limit: u32,
    ) -> Result<Vec<OperationRow>> {
        Ok(self
            .store
            .operations_before(query, &cx.rights().scopes(Verb::View), below, limit)
            .await?)
    }

    /// Lists one page of operations.
    #[boxed]
    pub async fn list_operations(
        &self,
        cx: &RequestContext,
        query: &OperationQuery,
    ) -> Result<OperationsPage> {
        let scopes = cx.rights().scopes(Verb::View);
        let now = self.clock.now();
        let OperationList { rows, matched, page } =
            self.store.list_operations(query, &scopes).await?;
        Ok(OperationsPage { rows, matched, page, now })
    }

    /// Returns an operation. Reports it as not found if the caller cannot view its ensemble.
    async fn visible_operation(
        &self,
        cx: &RequestContext,
        id: &OperationId,
    ) -> Result<menagerie_model::Operation> {
        let not_found = || {
            Error::new(
                AppError::NoOperation { id: id.0.clone() },
                format!("could not find operation `{id}`"),
            )
        };
        let operation = self.store.find_operation(id).await?.ok_or_else(not_found)?;
        if cx.rights().may(Verb::View, &operation.row.ensemble) {
            Ok(operation)
        } else {
            Err(not_found())
        }
    }
}

/// Whoever could start an operation controls it. An administrator can also stop a data operation.
fn authorize_control(
    cx: &RequestContext,
    operation: &menagerie_model::Operation,
    control: ControlRequest,
) -> Result<()> {
    let name = &operation.row.ensemble;
    let verb = match (operation.plan.intent.data(), operation.row.action, control) {
        (Some(data), ..) if data.change.is_permitted(&cx.rights(), name) => return Ok(()),
        (Some(_), action, ControlRequest::Continue) => {
            return Err(Error::forbidden(action.descriptor().verb));
        }
        (Some(_), ..) => Verb::Admin,
        // An adoption must end before it can be undone.
        (None, ActionKind::Adopt, ControlRequest::Abort) => {
            ActionKind::UndoAdoption.descriptor().verb
        }
        (None, action, _) => action.descriptor().verb,
    };
    cx.authorize(verb, name)
}
