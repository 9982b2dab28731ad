//! Creates and changes MiddlewareOperators. A change is planned from the current object and its
//! dependants, confirmed, and audited before and after.

mod execute;
mod overrides;
mod plan;

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, LiveOperator, WriteError};
use menagerie_model::{
    actions::create::platform::repository,
    audit::AuditAction,
    ensemble::driver::DriverKind,
    error::AppError,
    form_field::{Field, FieldError},
    opensaola::operator::{OperatorAction, OperatorPlan, OperatorSpec},
};
use menagerie_view::opensaola::operator::{
    OperatorPage,
    check::{OperatorForm, check},
};
use serde_json::json;

use super::{Confirmation, OpenSaolaService};
use crate::{
    audit::audited::{Change, ChangeOutcome},
    boxed,
    input::invalid,
};

/// An operator and the action to run on it.
#[derive(Clone, Copy, Debug)]
pub struct OperatorRequest<'a> {
    pub cluster: &'a str,
    pub namespace: &'a str,
    pub name: &'a str,
    pub action: OperatorAction,
}

impl OpenSaolaService {
    /// Loads the form for a new operator. With `review=yes`, adds its errors or its plan.
    #[boxed]
    pub async fn get_operator(
        &self,
        cx: &RequestContext,
        form: OperatorForm,
    ) -> Result<OperatorPage> {
        let cluster = self.opensaola_cluster(cx, &form.cluster)?;
        let namespaces = cluster.offer().namespaces;
        if !form.review {
            return Ok(OperatorPage {
                namespaces,
                form: self.prefill_operator_form(form),
                errors: Vec::new(),
                plan: None,
            });
        }
        let (errors, plan) = match check(&form, &namespaces) {
            Ok(spec) => (Vec::new(), Some(plan::create(&cluster, &spec).await?)),
            Err(errors) => (errors, None),
        };
        Ok(OperatorPage { namespaces, form, errors, plan })
    }

    /// Plans a new operator without writing anything. Fails with the form's first error.
    #[boxed]
    pub async fn plan_new_operator(
        &self,
        cx: &RequestContext,
        form: &OperatorForm,
    ) -> Result<OperatorPlan> {
        let cluster = self.opensaola_cluster(cx, &form.cluster)?;
        plan::create(&cluster, &plan::parse_form(&cluster, form)?).await
    }

    /// Creates an operator. Here the confirmation's reviewed version is the name of the package
    /// that the user saw.
    #[boxed]
    pub async fn create_operator(
        &self,
        cx: &RequestContext,
        form: &OperatorForm,
        confirmation: Confirmation<'_>,
    ) -> Result<ChangeOutcome> {
        let details = json!({
            "cluster": form.cluster,
            "operator": qualified_name(&form.namespace, &form.name),
        });
        let change = Change {
            action: AuditAction::CreateOperator,
            reason: confirmation.reason,
            ensemble: None,
            details,
        };
        let (cluster, spec, plan) = self
            .audit
            .audit_refused_change(
                cx,
                &change,
                self.validate_new_operator(cx, form, confirmation).await,
            )
            .await?;
        let details = json!({
            "cluster": plan.cluster,
            "operator": qualified_name(&spec.namespace, &spec.name),
            "package": plan.to,
            "baseline": plan.baseline,
            "repository": spec.repository,
            "project": spec.project,
            "watches": spec.watch,
        });
        self.audit
            .run_audited(cx, &Change { details, ..change }, async move {
                execute::create(&cluster, &spec).await
            })
            .await
    }

    /// Plans a change to an operator without writing anything.
    #[boxed]
    pub async fn plan_operator(
        &self,
        cx: &RequestContext,
        request: OperatorRequest<'_>,
    ) -> Result<OperatorPlan> {
        let cluster = self.package_cluster(cx, request.cluster)?;
        plan::change(&cluster, request).await.map(|(plan, _)| plan)
    }

    /// Runs and audits a confirmed change.
    #[boxed]
    pub async fn change_operator(
        &self,
        cx: &RequestContext,
        request: OperatorRequest<'_>,
        confirmation: Confirmation<'_>,
    ) -> Result<ChangeOutcome> {
        let details = json!({
            "cluster": request.cluster,
            "operator": qualified_name(request.namespace, request.name),
        });
        let change = Change {
            action: audit_action(request.action),
            reason: confirmation.reason,
            ensemble: None,
            details,
        };
        let (cluster, plan, live) = self
            .audit
            .audit_refused_change(
                cx,
                &change,
                self.validate_operator_change(cx, request, confirmation).await,
            )
            .await?;
        let overridden: Vec<&str> =
            plan.overrides.iter().map(|field| field.path.as_str()).collect();
        let details = json!({
            "cluster": plan.cluster,
            "operator": qualified_name(&plan.namespace, &plan.name),
            "from": plan.from,
            "to": plan.to,
            "own": overridden,
        });
        self.audit
            .run_audited(cx, &Change { details, ..change }, async move {
                execute::change(&cluster, &plan, &live).await
            })
            .await
    }

    async fn validate_new_operator(
        &self,
        cx: &RequestContext,
        form: &OperatorForm,
        confirmation: Confirmation<'_>,
    ) -> Result<(Arc<Cluster>, OperatorSpec, OperatorPlan)> {
        let cluster = self.opensaola_cluster(cx, &form.cluster)?;
        let spec = plan::parse_form(&cluster, form)?;
        let plan = plan::create(&cluster, &spec).await?;
        plan::validate(&plan, confirmation)?;
        Ok((cluster, spec, plan))
    }

    /// Plans the change, and checks that the plan is unblocked and matches the confirmation.
    async fn validate_operator_change(
        &self,
        cx: &RequestContext,
        request: OperatorRequest<'_>,
        confirmation: Confirmation<'_>,
    ) -> Result<(Arc<Cluster>, OperatorPlan, LiveOperator)> {
        let cluster = self.package_cluster(cx, request.cluster)?;
        let (plan, live) = plan::change(&cluster, request).await?;
        plan::validate(&plan, confirmation)?;
        if confirmation.typed_name.is_some_and(|typed_name| {
            request.action == OperatorAction::Remove && typed_name.trim() != request.name
        }) {
            return Err(invalid(
                Field::Name,
                FieldError::NameMismatch { name: request.name.to_owned() },
            ));
        }
        Ok((cluster, plan, live))
    }

    /// Fills an empty repository and project from the configured OpenSaola images.
    fn prefill_operator_form(&self, form: OperatorForm) -> OperatorForm {
        let versions =
            self.config.versions.iter().filter(|offer| offer.driver == DriverKind::OpenSaola);
        let defaults = versions
            .filter_map(|offer| repository(&offer.version, &offer.image)?.split_once('/'))
            .next();
        match defaults {
            Some((repository, project)) if form.repository.is_empty() => OperatorForm {
                repository: repository.to_owned(),
                project: project.to_owned(),
                ..form
            },
            _ => form,
        }
    }
}

const fn audit_action(action: OperatorAction) -> AuditAction {
    match action {
        OperatorAction::Create => AuditAction::CreateOperator,
        OperatorAction::Upgrade => AuditAction::UpgradeOperator,
        OperatorAction::Restore => AuditAction::RestoreOperator,
        OperatorAction::Remove => AuditAction::RemoveOperator,
    }
}

fn qualified_name(namespace: &str, name: &str) -> String {
    format!("{}/{}", namespace.trim(), name.trim())
}

fn not_found(operator: &str) -> Error {
    Error::new(
        AppError::NoOperator { operator: operator.to_owned() },
        format!("could not find operator `{operator}`"),
    )
}

fn map_write_error(cluster: &Cluster, operator: &str, error: WriteError) -> Error {
    match error {
        WriteError::NotFound { .. } => not_found(operator).with_source(error),
        error => super::map_write_error(cluster, operator, error),
    }
}
