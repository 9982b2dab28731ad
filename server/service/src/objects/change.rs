//! Plans and runs the actions on objects. Each change is audited before it is made.

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    EnsembleName, Permission,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    requests::direct_change::{Claim, Effect},
};
use menagerie_view::{
    fleet::{object_action::ObjectAction, objects::ObjectPlan},
    requests::page::Submitted,
};
use serde_json::json;

use super::{ObjectService, hideable_sets, required_verb};
use crate::{
    admission::direct::{Handling, not_schedulable},
    audit::audited::{Change, ChangeOutcome},
    boxed,
    input::invalid,
};

const DELETE_SECRET: Permission = Permission::new("delete", "", "secrets");

impl ObjectService {
    /// Lists the objects that an action would change.
    pub fn plan_object(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
    ) -> Result<ObjectPlan> {
        cx.authorize(required_verb(action), name)?;
        let objects = self.affected_objects(name, action);
        if objects.is_empty() {
            return Err(Error::new(
                AppError::NoObject { object: name.name.clone() },
                format!("could not {} the objects of `{name}`", action.into_str()),
            ));
        }
        Ok(ObjectPlan { ensemble: name.clone(), action, objects, policy: None })
    }

    /// Returns the plan of an action together with what the policies say about it.
    #[boxed]
    pub async fn review_object(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
    ) -> Result<ObjectPlan> {
        let plan = self.plan_object(cx, name, action)?;
        Ok(ObjectPlan {
            policy: self.admission.object_decision_for(cx, name, action).await?,
            ..plan
        })
    }

    pub(crate) fn affected_objects(
        &self,
        name: &EnsembleName,
        action: ObjectAction,
    ) -> Vec<String> {
        let cluster = self.clusters.find(&name.cluster);
        let retained = || cluster.as_ref()?.retained_volumes_for(name);
        match action {
            ObjectAction::Remove => retained()
                .into_iter()
                .flat_map(|retained| retained.volumes)
                .map(|volume| volume.claim)
                .collect(),
            ObjectAction::Show => {
                let hidden = cluster.iter().flat_map(|cluster| cluster.hidden_stateful_sets());
                hidden.filter(|set| set.name == *name).map(|set| set.name.name).collect()
            }
            ObjectAction::Hide => {
                self.lookup.status_of(name).map(|status| hideable_sets(&status)).unwrap_or_default()
            }
        }
    }

    /// Runs the action, or files a request for it. To delete data, a confirmation must match the
    /// ensemble's name.
    #[boxed]
    pub async fn change_object(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
        reason: &str,
        confirmation: Option<&str>,
    ) -> Result<Submitted<ChangeOutcome>> {
        let change = Change {
            action: audit_action(action),
            reason,
            ensemble: Some(name),
            details: json!({}),
        };
        let validated = self.validate_object_change(cx, name, action, confirmation);
        let plan = self.audit.audit_refused_change(cx, &change, validated).await?;
        let decision = self.admission.object_decision_for(cx, name, action).await?;
        let handling = self.admission.admit_change(cx, &change, decision.as_ref()).await?;
        let effect = match action {
            ObjectAction::Remove => {
                let identified = self.identify_claims(name, plan.objects).await;
                let claims = self.audit.audit_refused_change(cx, &change, identified).await?;
                if handling == Handling::Run {
                    let outcome = self.remove_volumes(cx, name, claims, reason).await?;
                    return Ok(Submitted::Started(outcome));
                }
                Effect::RemoveVolumes { claims }
            }
            ObjectAction::Hide | ObjectAction::Show if handling == Handling::Run => {
                let outcome = self.label_sets(cx, name, action, plan.objects, reason).await?;
                return Ok(Submitted::Started(outcome));
            }
            ObjectAction::Hide => Effect::Hide { stateful_sets: plan.objects },
            ObjectAction::Show => return Err(not_schedulable("showing a StatefulSet")),
        };
        self.admission.request_effect(cx, name, effect, decision.as_ref(), reason, None).await
    }

    /// Looks up the UIDs of volume claims. Omits those that are gone.
    pub(crate) async fn identify_claims(
        &self,
        name: &EnsembleName,
        claims: Vec<String>,
    ) -> Result<Vec<Claim>> {
        let cluster = self.lookup.cluster(&name.cluster)?;
        let mut found = Vec::new();
        for claim in claims {
            let uid = cluster
                .claim_uid(&name.namespace, &claim)
                .await
                .map_err(|error| map_write_error(name, error))?;
            found.extend(uid.map(|uid| Claim { name: claim, uid }));
        }
        Ok(found)
    }

    pub(crate) async fn remove_volumes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        claims: Vec<Claim>,
        reason: &str,
    ) -> Result<ChangeOutcome> {
        let objects: Vec<&str> = claims.iter().map(|claim| claim.name.as_str()).collect();
        let change = Change {
            action: AuditAction::RemoveVolumes,
            reason,
            ensemble: Some(name),
            details: json!({"objects": objects}),
        };
        self.audit
            .run_audited(
                cx,
                &change,
                delete_claims(self.lookup.cluster(&name.cluster)?, name.clone(), claims),
            )
            .await
    }

    /// Shows or hides StatefulSets.
    pub(crate) async fn label_sets(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
        sets: Vec<String>,
        reason: &str,
    ) -> Result<ChangeOutcome> {
        let change = Change {
            action: audit_action(action),
            reason,
            ensemble: Some(name),
            details: json!({"objects": sets}),
        };
        let cluster = self.lookup.cluster(&name.cluster)?;
        self.audit
            .run_audited(
                cx,
                &change,
                set_labels(cluster, name.clone(), sets, action == ObjectAction::Show),
            )
            .await
    }

    fn validate_object_change(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
        confirmation: Option<&str>,
    ) -> Result<ObjectPlan> {
        let plan = self.plan_object(cx, name, action)?;
        if action == ObjectAction::Remove
            && let Some(confirmation) = confirmation
            && confirmation.trim() != name.name
        {
            return Err(invalid(Field::Name, FieldError::NameMismatch { name: name.name.clone() }));
        }
        match self.lookup.running_operation(name) {
            Some(operation) => Err(Error::new(
                AppError::Busy { operation },
                format!("could not {} `{name}`", action.into_str()),
            )),
            None => Ok(plan),
        }
    }
}

async fn delete_claims(
    cluster: Arc<Cluster>,
    name: EnsembleName,
    claims: Vec<Claim>,
) -> Result<ChangeOutcome> {
    let map_error = |error: WriteError| map_write_error(&name, error);
    for claim in &claims {
        cluster.delete_claim(&name.namespace, &claim.name, &claim.uid).await.map_err(map_error)?;
    }
    // Without the volumes, the ensemble's Secret and other remaining objects are useless.
    cluster
        .delete_auxiliary(
            &name,
            cluster.missing_permissions(&[DELETE_SECRET], &name.namespace).is_empty(),
        )
        .await
        .map_err(map_error)?;
    Ok(ChangeOutcome::Done)
}

async fn set_labels(
    cluster: Arc<Cluster>,
    name: EnsembleName,
    sets: Vec<String>,
    is_zookeeper: bool,
) -> Result<ChangeOutcome> {
    for set in &sets {
        cluster
            .set_zookeeper_label(&name.namespace, set, is_zookeeper)
            .await
            .map_err(|error| map_write_error(&name, error))?;
    }
    Ok(ChangeOutcome::Done)
}

fn map_write_error(name: &EnsembleName, error: WriteError) -> Error {
    let kind = match &error {
        WriteError::Unreachable { .. } => {
            AppError::ClusterUnreachable { cluster: name.cluster.clone() }
        }
        WriteError::NotFound { object } => AppError::NoObject { object: object.clone() },
        WriteError::Conflict { .. } => AppError::PlanOutdated,
        WriteError::FieldConflict { .. } | WriteError::Refused { .. } => {
            AppError::KubernetesRefused { message: error.to_string() }
        }
    };
    Error::new(kind, format!("could not change the objects of `{name}`")).with_source(error)
}

const fn audit_action(action: ObjectAction) -> AuditAction {
    match action {
        ObjectAction::Remove => AuditAction::RemoveVolumes,
        ObjectAction::Show => AuditAction::ShowEnsemble,
        ObjectAction::Hide => AuditAction::HideEnsemble,
    }
}
