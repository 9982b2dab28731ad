//! Executes confirmed operator changes.
//!
//! An upgrade takes two writes, with OpenSaola's response between them. Meanwhile the operator's overrides are saved on the object, so that
//! a later request can restore them if this one is interrupted.

use std::sync::Arc;

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::{Cluster, SeenOperator, WriteError};
use menagerie_model::{
    action::create::{Field, FieldFault},
    error::AppError,
    package::operator::{Enabled, OperatorDeed, OperatorPlan, OperatorSpec},
};

use super::{full, missing, refused};
use crate::{
    operation::invalid,
    package::{Settled, settle},
};

/// Writes can conflict, because OpenSaola updates the status between a read and a write.
const TRIES: usize = 5;

/// Creates an operator and waits for its pods.
pub(crate) async fn create(cluster: &Cluster, spec: &OperatorSpec) -> Result<Settled> {
    let enabled = enabled(cluster)?;
    cluster.create_operator(spec, &enabled).await.map_err(|error| taken(cluster, spec, error))?;
    settle::operator_is_ready(cluster, &spec.namespace, &spec.name, &enabled.name).await
}

/// Changes an existing operator.
pub(crate) async fn change(cluster: &Arc<Cluster>, plan: &OperatorPlan, seen: &SeenOperator) -> Result<Settled> {
    let (namespace, name) = (plan.namespace.as_str(), plan.name.as_str());
    match plan.deed {
        OperatorDeed::Create => Ok(Settled::Done),
        OperatorDeed::Upgrade => upgrade(cluster, plan, seen).await,
        OperatorDeed::Restore => end_update(cluster, namespace, name, &plan.to).await,
        OperatorDeed::Remove => {
            cluster.delete_operator(namespace, name, &seen.uid).await.map_err(|error| refused(cluster, name, error))?;
            settle::operator_is_gone(cluster, namespace, name).await
        }
    }
}

async fn upgrade(cluster: &Cluster, plan: &OperatorPlan, seen: &SeenOperator) -> Result<Settled> {
    let (namespace, name, enabled) = (plan.namespace.as_str(), plan.name.as_str(), enabled(cluster)?);
    let asked = cluster.ask_operator_update(namespace, name, &enabled.version, seen).await;
    asked.map_err(|error| refused(cluster, name, error))?;
    match settle::operator_is_updated(cluster, namespace, name, &enabled).await {
        Ok(Settled::Done) => {}
        // OpenSaola ignores every other change until the failed update is cancelled.
        Err(said) => return end_update(cluster, namespace, name, &plan.from).await.and(Err(said)),
        waiting => return waiting,
    }
    end_update(cluster, namespace, name, &enabled.name).await
}

/// Cancels any pending update, and restores the overrides that OpenSaola removed. Fails if different overrides have been written since.
async fn end_update(cluster: &Cluster, namespace: &str, name: &str, package: &str) -> Result<Settled> {
    for _ in 0..TRIES {
        let seen = cluster.find_operator(namespace, name).await.map_err(|error| refused(cluster, name, error))?;
        let seen = seen.ok_or_else(|| missing(&full(namespace, name)))?;
        let is_over = seen.asked.is_none() && seen.kept.is_none();
        if is_over {
            break;
        }
        if seen.kept.is_some() && seen.deployment.is_some() && seen.deployment != seen.kept {
            return Err(Error::new(AppError::PlanOutdated, format!("could not restore operator `{name}`: its overrides have changed")));
        }
        match cluster.end_operator_update(namespace, name, &seen).await {
            Err(WriteError::Conflict { .. }) => {}
            written => {
                written.map_err(|error| refused(cluster, name, error))?;
                break;
            }
        }
    }
    settle::operator_is_ready(cluster, namespace, name, package).await
}

fn enabled(cluster: &Cluster) -> Result<Enabled> {
    let none = || Error::new(AppError::PlanOutdated, "could not change an operator: no package is enabled any more");
    cluster.enabled_package().map(|(name, version)| Enabled { name, version }).ok_or_else(none)
}

/// Maps the error of a create request, where a conflict can only mean that the name is taken.
fn taken(cluster: &Cluster, spec: &OperatorSpec, error: WriteError) -> Error {
    match error {
        WriteError::Conflict { .. } => invalid(Field::Name, FieldFault::Taken { by: full(&spec.namespace, &spec.name) }).because(error),
        error => refused(cluster, &spec.name, error),
    }
}
