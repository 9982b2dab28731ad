//! ZooKeeper objects outside the listed ensembles, and the actions on them. Each change is audited before it is made.

use std::sync::Arc;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Permission, Verb,
    action::{
        ActionKind,
        create::{Field, FieldFault, KeptVolumes},
    },
    audit::AuditAction,
    ensemble::driver::Layout,
    error::AppError,
    fleet::{
        object_deed::ObjectDeed,
        objects::{HiddenRow, KeptRow, ObjectPlan, ObjectsPage},
    },
    operation::OperationState,
};
use serde_json::json;

use super::{Services, operation::invalid, package::Settled, recorded::Change};

const DELETE_SECRET: Permission = Permission::of("delete", "", "secrets");

impl Services {
    /// Lists the retained volumes of deleted ensembles and the hidden StatefulSets, within the caller's scopes.
    pub async fn list_objects(&self, cx: &OpContext) -> ObjectsPage {
        let rights = cx.rights();
        let kept = self.clusters.iter().flat_map(|cluster| cluster.kept_volumes()).filter(|kept| rights.may(Verb::View, &kept.ensemble));
        let mut kept: Vec<KeptVolumes> = kept.collect();
        for kept in &mut kept {
            kept.last_size = self.last_size(kept).await;
        }
        let kept = kept.into_iter().map(|kept| KeptRow {
            can_reuse: kept.members().is_some() && rights.may(Verb::Create, &kept.ensemble),
            can_remove: rights.may(verb(ObjectDeed::Remove), &kept.ensemble),
            kept,
        });
        let hidden = self.clusters.iter().flat_map(|cluster| cluster.unshown()).filter(|set| rights.may(Verb::View, &set.name));
        let hidden = hidden.map(|set| HiddenRow {
            can_show: rights.may(verb(ObjectDeed::Show), &set.name),
            name: set.name,
            image: set.image,
            is_labelled: set.is_labelled,
        });
        ObjectsPage { kept: kept.collect(), hidden: hidden.collect(), now: self.clock.now() }
    }

    /// Reads the number of voters from the deletion that left these volumes. `None` if that isn't the name's last operation, or can't be read.
    pub(super) async fn last_size(&self, kept: &KeptVolumes) -> Option<u16> {
        let last = self.store.operations_of(&kept.ensemble, 1).await.ok()?.pop()?;
        if last.action != ActionKind::Delete || kept.made.is_some_and(|made| made > last.asked_at) {
            return None;
        }
        let deletion = self.store.find_operation(&last.id).await.ok()??;
        // Without a quorum, the voters in the plan may be a guess from the replicas.
        let is_certain = last.state == OperationState::Succeeded && deletion.plan.now.holds();
        u16::try_from(deletion.plan.now.voters.len()).ok().filter(|_| is_certain)
    }

    /// Lists the objects that an action would change.
    pub fn plan_object(&self, cx: &OpContext, name: &EnsembleName, deed: ObjectDeed) -> Result<ObjectPlan> {
        cx.authorize(verb(deed), name)?;
        let cluster = self.clusters.find(&name.cluster);
        let kept = || cluster?.kept_of(name);
        let objects: Vec<String> = match deed {
            ObjectDeed::Remove => kept().into_iter().flat_map(|kept| kept.volumes).map(|volume| volume.claim).collect(),
            ObjectDeed::Show => {
                let unshown = cluster.iter().flat_map(|cluster| cluster.unshown());
                unshown.filter(|set| set.name == *name).map(|set| set.name.name).collect()
            }
            ObjectDeed::Hide => self.status_of(name).map(|status| hideable(&status)).unwrap_or_default(),
        };
        if objects.is_empty() {
            return Err(Error::new(
                AppError::NoObject { object: name.name.clone() },
                format!("could not {} the objects of `{name}`", deed.key()),
            ));
        }
        Ok(ObjectPlan { ensemble: name.clone(), deed, objects })
    }

    /// Runs the action. To delete data, a confirmation must match the ensemble's name.
    pub async fn change_object(
        self: &Arc<Self>,
        cx: &OpContext,
        (name, deed): (&EnsembleName, ObjectDeed),
        reason: &str,
        typed: Option<&str>,
    ) -> Result<Settled> {
        let refusal = Change { action: action(deed), reason, ensemble: Some(name), about: json!({}) };
        let plan = self.refusal_recorded(cx, &refusal, self.ready_to_change(cx, name, deed, typed)).await?;
        let about = json!({"objects": plan.objects});
        let cluster = self.cluster(&name.cluster)?.clone();
        self.recorded(cx, &Change { about, ..refusal }, async move { carried_out(&cluster, &plan).await }).await
    }

    fn ready_to_change(&self, cx: &OpContext, name: &EnsembleName, deed: ObjectDeed, typed: Option<&str>) -> Result<ObjectPlan> {
        let plan = self.plan_object(cx, name, deed)?;
        if typed.is_some_and(|typed| deed == ObjectDeed::Remove && typed.trim() != name.name) {
            return Err(invalid(Field::Name, FieldFault::NotTheName { name: name.name.clone() }));
        }
        match self.running_on(name) {
            Some(operation) => Err(Error::new(AppError::Busy { operation }, format!("could not {} `{name}`", deed.key()))),
            None => Ok(plan),
        }
    }
}

/// Returns the StatefulSets of an ensemble that was detected heuristically. An ensemble declared by an operator or created by Menagerie
/// cannot be hidden.
pub(super) fn hideable(status: &EnsembleStatus) -> Vec<String> {
    let sets = status.chain.iter().filter(|layer| layer.kind == "StatefulSet" && status.layout == Layout::Other);
    sets.map(|layer| layer.name.clone()).collect()
}

async fn carried_out(cluster: &Cluster, plan: &ObjectPlan) -> Result<Settled> {
    let (name, namespace) = (&plan.ensemble, plan.ensemble.namespace.as_str());
    let failed = |error: WriteError| refused(name, error);
    for object in &plan.objects {
        match plan.deed {
            ObjectDeed::Remove => {
                if let Some(uid) = cluster.claim_uid(namespace, object).await.map_err(failed)? {
                    cluster.delete_claim(namespace, object, &uid).await.map_err(failed)?;
                }
            }
            ObjectDeed::Show => cluster.declare(namespace, object, true).await.map_err(failed)?,
            ObjectDeed::Hide => cluster.declare(namespace, object, false).await.map_err(failed)?,
        }
    }
    if plan.deed == ObjectDeed::Remove {
        // Without the volumes, the ensemble's Secret and other remaining objects are useless.
        cluster.delete_beside(name, cluster.lacks(&[DELETE_SECRET], namespace).is_empty()).await.map_err(failed)?;
    }
    Ok(Settled::Done)
}

fn refused(name: &EnsembleName, error: WriteError) -> Error {
    let kind = match &error {
        WriteError::Silent { .. } => AppError::ClusterSilent { cluster: name.cluster.clone() },
        WriteError::Gone { object } => AppError::NoObject { object: object.clone() },
        WriteError::Conflict { .. } => AppError::PlanOutdated,
        WriteError::Owned { .. } | WriteError::Refused { .. } => AppError::KubernetesRefused { said: error.to_string() },
    };
    Error::new(kind, format!("could not change the objects of `{name}`")).because(error)
}

const fn verb(deed: ObjectDeed) -> Verb {
    match deed {
        ObjectDeed::Remove => Verb::Delete,
        ObjectDeed::Show | ObjectDeed::Hide => Verb::Configure,
    }
}

const fn action(deed: ObjectDeed) -> AuditAction {
    match deed {
        ObjectDeed::Remove => AuditAction::RemoveVolumes,
        ObjectDeed::Show => AuditAction::ShowEnsemble,
        ObjectDeed::Hide => AuditAction::HideEnsemble,
    }
}
