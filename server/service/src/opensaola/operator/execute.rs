//! Executes confirmed operator changes.
//!
//! An upgrade takes two writes, with OpenSaola's response between them. Meanwhile the operator's
//! overrides are saved on the object, so that a later request can restore them if this one is
//! interrupted.

use std::sync::Arc;

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::{Cluster, LiveOperator, WriteError};
use menagerie_model::{
    error::AppError,
    form_field::{Field, FieldError},
    opensaola::operator::{EnabledPackage, OperatorAction, OperatorPlan, OperatorSpec},
};

use super::{map_write_error, not_found, qualified_name};
use crate::{audit::audited::ChangeOutcome, input::invalid, opensaola::wait};

/// Writes can conflict, because OpenSaola updates the status between a read and a write.
const MAX_ATTEMPTS: usize = 5;

/// Creates an operator and waits for its pods.
pub(crate) async fn create(cluster: &Cluster, spec: &OperatorSpec) -> Result<ChangeOutcome> {
    let enabled = enabled_package(cluster)?;
    cluster
        .create_operator(spec, &enabled)
        .await
        .map_err(|error| map_create_error(cluster, spec, error))?;
    wait::until_operator_ready(cluster, &spec.namespace, &spec.name, &enabled.name).await
}

/// Changes an existing operator.
pub(crate) async fn change(
    cluster: &Arc<Cluster>,
    plan: &OperatorPlan,
    live: &LiveOperator,
) -> Result<ChangeOutcome> {
    let namespace = plan.namespace.as_str();
    let name = plan.name.as_str();
    match plan.action {
        OperatorAction::Create => Ok(ChangeOutcome::Done),
        OperatorAction::Upgrade => upgrade(cluster, plan, live).await,
        OperatorAction::Restore => end_update(cluster, namespace, name, &plan.to).await,
        OperatorAction::Remove => {
            cluster
                .delete_operator(namespace, name, &live.uid)
                .await
                .map_err(|error| map_write_error(cluster, name, error))?;
            wait::until_operator_removed(cluster, namespace, name).await
        }
    }
}

async fn upgrade(
    cluster: &Cluster,
    plan: &OperatorPlan,
    live: &LiveOperator,
) -> Result<ChangeOutcome> {
    let namespace = plan.namespace.as_str();
    let name = plan.name.as_str();
    let enabled = enabled_package(cluster)?;
    let result = cluster.request_operator_update(namespace, name, &enabled.version, live).await;
    result.map_err(|error| map_write_error(cluster, name, error))?;
    match wait::until_operator_updated(cluster, namespace, name, &enabled).await {
        Ok(ChangeOutcome::Done) => {}
        // OpenSaola ignores every other change until the failed update is cancelled.
        Err(error) => {
            end_update(cluster, namespace, name, &plan.from).await?;
            return Err(error);
        }
        waiting => return waiting,
    }
    end_update(cluster, namespace, name, &enabled.name).await
}

/// Cancels any pending update, and restores the overrides that OpenSaola removed. Fails if
/// different overrides have been written since.
async fn end_update(
    cluster: &Cluster,
    namespace: &str,
    name: &str,
    package: &str,
) -> Result<ChangeOutcome> {
    for _ in 0..MAX_ATTEMPTS {
        let live = cluster
            .find_operator(namespace, name)
            .await
            .map_err(|error| map_write_error(cluster, name, error))?;
        let live = live.ok_or_else(|| not_found(&qualified_name(namespace, name)))?;
        let is_finished = live.requested_version.is_none() && live.saved_deployment.is_none();
        if is_finished {
            break;
        }
        if live.saved_deployment.is_some()
            && live.deployment.is_some()
            && live.deployment != live.saved_deployment
        {
            return Err(Error::new(
                AppError::PlanOutdated,
                format!("could not restore operator `{name}`: its overrides have changed"),
            ));
        }
        match cluster.finish_operator_update(namespace, name, &live).await {
            Err(WriteError::Conflict { .. }) => {}
            result => {
                result.map_err(|error| map_write_error(cluster, name, error))?;
                break;
            }
        }
    }
    wait::until_operator_ready(cluster, namespace, name, package).await
}

fn enabled_package(cluster: &Cluster) -> Result<EnabledPackage> {
    let Some((name, version)) = cluster.enabled_package() else {
        return Err(Error::new(
            AppError::PlanOutdated,
            "could not change an operator: no package is enabled any more",
        ));
    };
    Ok(EnabledPackage { name, version })
}

/// Maps the error of a create request, where a conflict can only mean that the name is taken.
fn map_create_error(cluster: &Cluster, spec: &OperatorSpec, error: WriteError) -> Error {
    match error {
        WriteError::Conflict { .. } => invalid(
            Field::Name,
            FieldError::Taken { by: qualified_name(&spec.namespace, &spec.name) },
        )
        .with_source(error),
        error => map_write_error(cluster, &spec.name, error),
    }
}
