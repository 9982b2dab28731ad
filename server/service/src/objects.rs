//! Lists the ZooKeeper objects outside the listed ensembles. [`change`] has the actions on them.

mod change;

use std::sync::Arc;

use menagerie_core::{clock::Clock, context::RequestContext, error::LogError};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleStatus, Verb,
    actions::{
        ActionKind,
        create::RetainedVolumes,
        delete::{DeleteFact, LastRun},
    },
    ensemble::driver::ScalingMethod,
    operations::{Operation, OperationState},
    plan::GuardFact,
};
use menagerie_store::Store;
use menagerie_view::fleet::{
    object_action::ObjectAction,
    objects::{HiddenRow, ObjectsPage, RetainedRow},
};
use typed_builder::TypedBuilder;

use crate::{
    admission::AdmissionService, audit::AuditService, backups::BackupService, boxed, lookup::Lookup,
};

/// The numbers of members that an ensemble had when it was deleted.
#[derive(Clone, Copy)]
pub(crate) struct LastRoles {
    pub voters: u16,
    pub observers: u16,
}

fn roles_at(deletion: &Operation) -> Option<LastRoles> {
    let members = &deletion.plan.now;
    // Without a quorum, the voters in the plan may be a guess from the replicas.
    if deletion.row.state != OperationState::Succeeded || !members.has_quorum() {
        return None;
    }
    Some(LastRoles {
        voters: members.voters.len() as u16,
        observers: members.observers.len() as u16,
    })
}

fn run_at(deletion: Operation) -> Option<LastRun> {
    deletion.plan.guards.into_iter().find_map(|guard| match guard.fact {
        GuardFact::Delete(DeleteFact::LastRun(last_run)) => Some(*last_run),
        _ => None,
    })
}

/// Lists, hides and removes the objects outside the listed ensembles.
#[derive(TypedBuilder)]
pub struct ObjectService {
    clock: Clock,
    store: Store,
    clusters: Clusters,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    admission: Arc<AdmissionService>,
    backups: Arc<BackupService>,
}

impl ObjectService {
    /// Adds the backups of deleted ensembles to [`Self::list_objects`], unless Postgres fails.
    #[boxed]
    pub async fn get_objects_page(&self, cx: &RequestContext) -> ObjectsPage {
        let store = self.backups.store_overview(cx).await.unwrap_or_else(|error| {
            tracing::warn!(
                request.id = cx.request_id,
                error = error.chain(),
                "could not list the backups of deleted ensembles"
            );
            None
        });
        ObjectsPage { store, ..self.list_objects(cx).await }
    }

    /// Lists the retained volumes of deleted ensembles and the hidden StatefulSets, within the
    /// caller's scopes.
    #[boxed]
    pub async fn list_objects(&self, cx: &RequestContext) -> ObjectsPage {
        let rights = cx.rights();
        let retained = self
            .clusters
            .iter()
            .flat_map(|cluster| cluster.retained_volumes())
            .filter(|retained| rights.may(Verb::View, &retained.ensemble));
        let retained: Vec<RetainedVolumes> = retained.collect();
        let mut rows = Vec::new();
        for mut retained in retained {
            let deletion = self.last_deletion(&retained).await;
            retained.last_size = deletion.as_ref().and_then(roles_at).map(|roles| roles.voters);
            rows.push(RetainedRow {
                can_reuse: retained.members().is_some()
                    && rights.may(Verb::Create, &retained.ensemble),
                can_remove: rights.may(required_verb(ObjectAction::Remove), &retained.ensemble),
                last_run: deletion.and_then(run_at),
                retained,
            });
        }
        let hidden = self
            .clusters
            .iter()
            .flat_map(|cluster| cluster.hidden_stateful_sets())
            .filter(|set| rights.may(Verb::View, &set.name));
        let hidden = hidden.map(|set| HiddenRow {
            can_show: rights.may(required_verb(ObjectAction::Show), &set.name),
            name: set.name,
            image: set.image,
            is_labelled: set.is_opted_out,
        });
        ObjectsPage { retained: rows, hidden: hidden.collect(), store: None, now: self.clock.now() }
    }

    /// Returns the numbers of voters and observers at the deletion that left these volumes.
    pub(crate) async fn last_roles(&self, retained: &RetainedVolumes) -> Option<LastRoles> {
        roles_at(&self.last_deletion(retained).await?)
    }

    pub(crate) async fn last_run(&self, retained: &RetainedVolumes) -> Option<LastRun> {
        run_at(self.last_deletion(retained).await?)
    }

    /// Reads the deletion that left these volumes. `None` if that isn't the name's last operation,
    /// or can't be read.
    async fn last_deletion(&self, retained: &RetainedVolumes) -> Option<Operation> {
        let last = self
            .store
            .recent_operations(&retained.ensemble, 1)
            .await
            .ok_or_warn("could not read the last operation")?
            .pop()?;
        if last.action != ActionKind::Delete
            || retained.created_at.is_some_and(|created_at| created_at > last.requested_at)
        {
            return None;
        }
        self.store.find_operation(&last.id).await.ok_or_warn("could not read the last operation")?
    }
}

/// Returns the StatefulSets of an ensemble that was detected heuristically. An ensemble declared by
/// an operator or created by Menagerie cannot be hidden.
pub(crate) fn hideable_sets(status: &EnsembleStatus) -> Vec<String> {
    let sets = status
        .chain
        .iter()
        .filter(|layer| layer.kind == "StatefulSet" && status.scaling == ScalingMethod::Other);
    sets.map(|layer| layer.name.clone()).collect()
}

const fn required_verb(action: ObjectAction) -> Verb {
    match action {
        ObjectAction::Remove => Verb::Delete,
        ObjectAction::Show | ObjectAction::Hide => Verb::Configure,
    }
}
