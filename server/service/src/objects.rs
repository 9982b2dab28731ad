//! ZooKeeper objects outside the listed ensembles, and the actions on them. Each change is audited before it is made.

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Permission, Verb,
    action::{ActionKind, create::RetainedVolumes},
    audit::AuditAction,
    ensemble::driver::ScalingMethod,
    error::AppError,
    fleet::{
        object_action::ObjectAction,
        objects::{HiddenRow, ObjectPlan, ObjectsPage, RetainedRow},
    },
    form_field::{Field, FieldError},
    operation::OperationState,
};
use serde_json::json;

use super::{Services, audited::Change, operation::invalid, package::ChangeOutcome};

const DELETE_SECRET: Permission = Permission::new("delete", "", "secrets");

impl Services {
    /// Lists the retained volumes of deleted ensembles and the hidden StatefulSets, within the caller's scopes.
    pub async fn list_objects(&self, cx: &RequestContext) -> ObjectsPage {
        let rights = cx.rights();
        let retained = self
            .clusters
            .iter()
            .flat_map(|cluster| cluster.retained_volumes())
            .filter(|retained| rights.may(Verb::View, &retained.ensemble));
        let mut retained: Vec<RetainedVolumes> = retained.collect();
        for retained in &mut retained {
            retained.last_size = self.last_size(retained).await;
        }
        let retained = retained.into_iter().map(|retained| RetainedRow {
            can_reuse: retained.members().is_some() && rights.may(Verb::Create, &retained.ensemble),
            can_remove: rights.may(required_verb(ObjectAction::Remove), &retained.ensemble),
            retained,
        });
        let hidden =
            self.clusters.iter().flat_map(|cluster| cluster.hidden_stateful_sets()).filter(|set| rights.may(Verb::View, &set.name));
        let hidden = hidden.map(|set| HiddenRow {
            can_show: rights.may(required_verb(ObjectAction::Show), &set.name),
            name: set.name,
            image: set.image,
            is_labelled: set.is_opted_out,
        });
        ObjectsPage { retained: retained.collect(), hidden: hidden.collect(), now: self.clock.now() }
    }

    /// Reads the number of voters from the deletion that left these volumes. `None` if that isn't the name's last operation,
    /// or can't be read.
    pub(super) async fn last_size(&self, retained: &RetainedVolumes) -> Option<u16> {
        let last = self.store.recent_operations(&retained.ensemble, 1).await.ok()?.pop()?;
        if last.action != ActionKind::Delete || retained.created_at.is_some_and(|created_at| created_at > last.requested_at) {
            return None;
        }
        let deletion = self.store.find_operation(&last.id).await.ok()??;
        // Without a quorum, the voters in the plan may be a guess from the replicas.
        let is_certain = last.state == OperationState::Succeeded && deletion.plan.now.has_quorum();
        u16::try_from(deletion.plan.now.voters.len()).ok().filter(|_| is_certain)
    }

    /// Lists the objects that an action would change.
    pub fn plan_object(&self, cx: &RequestContext, name: &EnsembleName, action: ObjectAction) -> Result<ObjectPlan> {
        cx.authorize(required_verb(action), name)?;
        let cluster = self.clusters.find(&name.cluster);
        let retained = || cluster?.retained_volumes_for(name);
        let objects: Vec<String> = match action {
            ObjectAction::Remove => retained().into_iter().flat_map(|retained| retained.volumes).map(|volume| volume.claim).collect(),
            ObjectAction::Show => {
                let hidden = cluster.iter().flat_map(|cluster| cluster.hidden_stateful_sets());
                hidden.filter(|set| set.name == *name).map(|set| set.name.name).collect()
            }
            ObjectAction::Hide => self.status_of(name).map(|status| hideable_sets(&status)).unwrap_or_default(),
        };
        if objects.is_empty() {
            return Err(Error::new(
                AppError::NoObject { object: name.name.clone() },
                format!("could not {} the objects of `{name}`", action.key()),
            ));
        }
        Ok(ObjectPlan { ensemble: name.clone(), action, objects })
    }

    /// Runs the action. To delete data, a confirmation must match the ensemble's name.
    pub async fn change_object(
        self: &Arc<Self>,
        cx: &RequestContext,
        (name, action): (&EnsembleName, ObjectAction),
        reason: &str,
        confirmation: Option<&str>,
    ) -> Result<ChangeOutcome> {
        let change = Change { action: audit_action(action), reason, ensemble: Some(name), details: json!({}) };
        let plan = self.audit_refused_change(cx, &change, self.validate_object_change(cx, name, action, confirmation)).await?;
        let details = json!({"objects": plan.objects});
        let cluster = self.cluster(&name.cluster)?.clone();
        self.run_audited(cx, &Change { details, ..change }, async move { execute(&cluster, &plan).await }).await
    }

    fn validate_object_change(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
        confirmation: Option<&str>,
    ) -> Result<ObjectPlan> {
        let plan = self.plan_object(cx, name, action)?;
        if confirmation.is_some_and(|confirmation| action == ObjectAction::Remove && confirmation.trim() != name.name) {
            return Err(invalid(Field::Name, FieldError::NameMismatch { name: name.name.clone() }));
        }
        match self.running_operation(name) {
            Some(operation) => Err(Error::new(AppError::Busy { operation }, format!("could not {} `{name}`", action.key()))),
            None => Ok(plan),
        }
    }
}

/// Returns the StatefulSets of an ensemble that was detected heuristically. An ensemble declared by an operator or created by Menagerie
/// cannot be hidden.
pub(super) fn hideable_sets(status: &EnsembleStatus) -> Vec<String> {
    let sets = status.chain.iter().filter(|layer| layer.kind == "StatefulSet" && status.scaling == ScalingMethod::Other);
    sets.map(|layer| layer.name.clone()).collect()
}

async fn execute(cluster: &Cluster, plan: &ObjectPlan) -> Result<ChangeOutcome> {
    let name = &plan.ensemble;
    let namespace = plan.ensemble.namespace.as_str();
    let map_error = |error: WriteError| map_write_error(name, error);
    for object in &plan.objects {
        match plan.action {
            ObjectAction::Remove => {
                if let Some(uid) = cluster.claim_uid(namespace, object).await.map_err(map_error)? {
                    cluster.delete_claim(namespace, object, &uid).await.map_err(map_error)?;
                }
            }
            ObjectAction::Show => cluster.set_zookeeper_label(namespace, object, true).await.map_err(map_error)?,
            ObjectAction::Hide => cluster.set_zookeeper_label(namespace, object, false).await.map_err(map_error)?,
        }
    }
    if plan.action == ObjectAction::Remove {
        // Without the volumes, the ensemble's Secret and other remaining objects are useless.
        cluster.delete_auxiliary(name, cluster.missing_permissions(&[DELETE_SECRET], namespace).is_empty()).await.map_err(map_error)?;
    }
    Ok(ChangeOutcome::Done)
}

fn map_write_error(name: &EnsembleName, error: WriteError) -> Error {
    let kind = match &error {
        WriteError::Unreachable { .. } => AppError::ClusterUnreachable { cluster: name.cluster.clone() },
        WriteError::NotFound { object } => AppError::NoObject { object: object.clone() },
        WriteError::Conflict { .. } => AppError::PlanOutdated,
        WriteError::FieldConflict { .. } | WriteError::Refused { .. } => AppError::KubernetesRefused { message: error.to_string() },
    };
    Error::new(kind, format!("could not change the objects of `{name}`")).with_source(error)
}

const fn required_verb(action: ObjectAction) -> Verb {
    match action {
        ObjectAction::Remove => Verb::Delete,
        ObjectAction::Show | ObjectAction::Hide => Verb::Configure,
    }
}

const fn audit_action(action: ObjectAction) -> AuditAction {
    match action {
        ObjectAction::Remove => AuditAction::RemoveVolumes,
        ObjectAction::Show => AuditAction::ShowEnsemble,
        ObjectAction::Hide => AuditAction::HideEnsemble,
    }
}
