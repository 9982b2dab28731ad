//! Requests operations and reads their outcomes.
//!
//! An operation and its audit record are committed before anything is changed, and refusals are audited too. The plan defines the change,
//! and the engine executes it.

mod confirm;
mod refuse;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, OperationId, Verb,
    action::{
        ActionKind,
        create::{CreateForm, Field, FieldFault},
        size::SizeFault,
    },
    audit::AuditAction,
    error::AppError,
    operation::{
        OperationRow, OperationState, OperationWish,
        page::{OperationPage, OperationQuery, OperationsPage},
    },
    plan::Intent,
};
use menagerie_store::{AuditIntent, Wished};

pub(super) use self::confirm::{checked, invalid};
use super::{Services, create::named, plan::verb};

impl Services {
    /// Requests the change that was planned with this fingerprint. Without a fingerprint, accepts the current plan.
    pub async fn request(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        intent: Intent,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<OperationId> {
        let action = intent.action();
        let asked = self.confirmed(cx, name, &intent, reason, fingerprint).await;
        self.audited(cx, action, name, reason, asked).await
    }

    /// Requests scaling, after parsing the number of voters from user input.
    pub async fn request_scale(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        to: &str,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<OperationId> {
        match SizeFault::check(to) {
            Ok(to) => self.request(cx, name, Intent::Scale { to }, reason, fingerprint).await,
            Err(fault) => {
                let asked = cx.authorize(Verb::Scale, name).and(Err(invalid(Field::Members, FieldFault::Members(fault))));
                self.audited(cx, ActionKind::Scale, name, reason, asked).await
            }
        }
    }

    /// Requests a deletion or stop that the user confirmed by typing the ensemble's name. Replacing a member takes its pod's name instead.
    pub async fn request_typed(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        intent: Intent,
        typed: &str,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<OperationId> {
        let wanted = self.to_be_typed(name, &intent);
        if typed.trim() == wanted {
            return self.request(cx, name, intent, reason, fingerprint).await;
        }
        let fault = FieldFault::NotTheName { name: wanted };
        let asked = cx.authorize(verb(intent.action()), name).and(Err(invalid(Field::Name, fault)));
        self.audited(cx, intent.action(), name, reason, asked).await
    }

    /// Returns whether scaling the ensemble from its current state must be confirmed by typing its name.
    pub fn scale_needs_typed_name(&self, name: &EnsembleName, to: u16) -> bool {
        self.status_of(name).is_ok_and(|status| menagerie_model::plan::scale::needs_typed_name(&status.strip, to))
    }

    fn to_be_typed(&self, name: &EnsembleName, intent: &Intent) -> String {
        let pod = |myid| {
            let status = self.present.board.find(name)?.status;
            status.members.iter().find(|member| member.myid == myid).map(|member| member.pod.clone())
        };
        let member = if let Intent::Replace { myid } = intent { pod(*myid) } else { None };
        member.unwrap_or_else(|| name.name.clone())
    }

    /// Requests the creation of the ensemble that was reviewed with this fingerprint.
    pub async fn request_create(&self, cx: &OpContext, form: &CreateForm, reason: &str, fingerprint: Option<&str>) -> Result<OperationId> {
        let name = named(form);
        let asked = async {
            let plan = self.plan_creation(cx, form).await?;
            self.begin(cx, plan, reason, fingerprint).await
        };
        let asked = asked.await;
        self.audited(cx, ActionKind::Create, &name, reason, asked).await
    }

    /// Requests that an open operation pause, continue or abort. This takes effect between two steps.
    pub async fn wish(&self, cx: &OpContext, id: &OperationId, wish: OperationWish) -> Result<()> {
        let operation = self.visible_operation(cx, id).await?;
        cx.authorize(verb(operation.row.action), &operation.row.ensemble)?;
        let action = match wish {
            OperationWish::Pause => AuditAction::Pause,
            OperationWish::Continue => AuditAction::Continue,
            OperationWish::Abort => AuditAction::Abort,
        };
        let intent = AuditIntent::new(cx, action, self.clock.now()).on(&operation.row.ensemble).about(id);
        let refused = match self.store.set_wish(id, wish, &intent).await? {
            Wished::Recorded => {
                self.operations_wake.notify_waiters();
                return Ok(());
            }
            Wished::Missing => AppError::NoOperation { id: id.0.clone() },
            Wished::NotNow => AppError::NotNow,
        };
        self.store.record_refused(&intent, refused.key()).await?;
        Err(Error::new(refused, format!("could not ask operation {id} to {}", wish.key())))
    }

    /// Returns an operation with its ensemble's current status.
    pub async fn get_operation(&self, cx: &OpContext, id: &OperationId) -> Result<OperationPage> {
        let operation = self.visible_operation(cx, id).await?;
        let status = self.present.board.find(&operation.row.ensemble).map(|row| (*row.status).clone());
        let has_failed = matches!(operation.row.state, OperationState::Failed | OperationState::Aborted);
        let way_out = status.as_ref().filter(|_| has_failed).and_then(|status| self.way_out(status));
        Ok(OperationPage { operation, status, way_out, now: self.clock.now() })
    }

    /// Lists the operations with an ID lower than `below`, newest first.
    pub async fn operations_below(
        &self,
        cx: &OpContext,
        query: &OperationQuery,
        below: Option<&OperationId>,
        limit: u32,
    ) -> Result<Vec<OperationRow>> {
        Ok(self.store.operations_below(query, &cx.rights().scopes(Verb::View), below, limit).await?)
    }

    /// Lists one page of operations.
    pub async fn list_operations(&self, cx: &OpContext, query: &OperationQuery) -> Result<OperationsPage> {
        let scopes = cx.rights().scopes(Verb::View);
        Ok(self.store.list_operations(query, &scopes, self.clock.now()).await?)
    }

    /// Returns an operation. Reports it as not found if the caller cannot view its ensemble.
    async fn visible_operation(&self, cx: &OpContext, id: &OperationId) -> Result<menagerie_model::Operation> {
        let none = || Error::new(AppError::NoOperation { id: id.0.clone() }, format!("could not find operation `{id}`"));
        let operation = self.store.find_operation(id).await?.ok_or_else(none)?;
        if cx.rights().may(Verb::View, &operation.row.ensemble) { Ok(operation) } else { Err(none()) }
    }
}
