//! Previews, checks and runs the direct changes that waited as requests.
//!
//! # Invariants
//!
//! - A request changes only the ensemble, znodes, volumes or package that it was filed for.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleKind, EnsembleStatus, Health, Verb,
    actions::data::{DataFact, moves::MovePlanFact, restores::BackupFact},
    error::AppError,
    plan::GuardFact,
    requests::direct_change::ZnodeEffect,
    requests::direct_change::{DirectChange, Effect},
};
use menagerie_view::{
    fleet::object_action::ObjectAction, requests::direct_change::DirectPreview,
    requests::page::Preview,
};
use uuid::Uuid;

use super::RequestService;
use crate::admission::operation::{PlannedOperation, Purpose};
use crate::audit::audited::ChangeOutcome;
use crate::tenants::hide_client_names;

impl RequestService {
    /// Describes what an open request would do now. Fails if its target has changed.
    pub(super) async fn preview_direct_change(
        &self,
        cx: &RequestContext,
        requester: &RequestContext,
        id: Uuid,
        change: &DirectChange,
    ) -> Result<Preview> {
        if !change.is_visible(&cx.rights()) {
            return Err(Error::forbidden(Verb::ZnodeRead));
        }
        self.check_target(change).await?;
        if let Some(mut planned) =
            self.plan_direct_change(requester, id, change, Purpose::Review).await?
        {
            if !cx.rights().may(Verb::ZnodeRead, &change.ensemble) {
                hide_client_names(&mut planned.plan);
            }
            if let Effect::Restore { source, .. } | Effect::Move { source, .. } = &change.effect
                && !cx.rights().may(Verb::View, source)
            {
                planned.plan.guards.retain(|guard| !describes_source(&guard.fact));
            }
            return Ok(Preview::Plan(Box::new(planned.plan)));
        }
        let preview = DirectPreview::new(change.clone());
        let preview = match &change.effect {
            Effect::Znodes(znodes) => {
                self.znodes
                    .preview_writes(cx, znodes, &self.admission.load_payload(id).await?, preview)
                    .await
            }
            Effect::Restore { .. }
            | Effect::Move { .. }
            | Effect::Tenant(_)
            | Effect::RemoveVolumes { .. }
            | Effect::Hide { .. }
            | Effect::UpdatePackage { .. } => Ok(preview),
        };
        Ok(Preview::Direct(Box::new(preview?)))
    }

    /// Plans a requested change afresh, as its requester, if it runs as a data operation.
    pub(super) async fn plan_direct_change(
        &self,
        cx: &RequestContext,
        id: Uuid,
        change: &DirectChange,
        purpose: Purpose,
    ) -> Result<Option<PlannedOperation>> {
        let name = &change.ensemble;
        match &change.effect {
            Effect::Znodes(ZnodeEffect { job: Some(job), .. }) => {
                self.znodes.plan_job(cx, name, job, purpose).await.map(Some)
            }
            Effect::Tenant(change) => {
                let plan = Box::pin(self.tenants.plan_change(cx, name, change.clone())).await?;
                let mut planned = self.tenants.plan_operation(&plan).await?;
                if purpose == Purpose::Start {
                    hide_client_names(&mut planned.plan);
                }
                Ok(Some(planned))
            }
            Effect::Move { source, with_counters, .. } => {
                let checked = self.moves.check_move(cx, source, name, *with_counters).await?;
                let request = self.store.find_request(id).await?;
                let reason = request.map(|stored| stored.request.reason).unwrap_or_default();
                Ok(Some(self.moves.plan_beginning(cx, checked, &reason).0))
            }
            Effect::Restore { source, backup_at } => {
                let checked =
                    self.backups.check_requested_restore(cx, source, *backup_at, name).await?;
                let substitute = self.admission.load_payload(id).await?;
                let decision = self.admission.restore_decision(name).await?;
                self.backups.plan_restore(checked, substitute, decision, purpose).map(Some)
            }
            Effect::Znodes(_)
            | Effect::RemoveVolumes { .. }
            | Effect::Hide { .. }
            | Effect::UpdatePackage { .. } => Ok(None),
        }
    }

    /// Checks that the requester could make the change now, without making it.
    pub(super) async fn check_direct_change(
        &self,
        cx: &RequestContext,
        id: Uuid,
        change: &DirectChange,
    ) -> Result<()> {
        self.check_rights_and_target(cx, change).await?;
        let name = &change.ensemble;
        match &change.effect {
            // Its operation checks every znode before the first write.
            Effect::Znodes(ZnodeEffect { job: Some(_), .. }) => Ok(()),
            Effect::Znodes(znodes) => {
                self.znodes
                    .check_writes(cx, name, znodes, &self.admission.load_payload(id).await?)
                    .await
            }
            Effect::Restore { source, backup_at } => {
                self.backups.check_requested_restore(cx, source, *backup_at, name).await.map(drop)
            }
            Effect::Move { source, with_counters, .. } => {
                self.moves.check_move(cx, source, name, *with_counters).await.map(drop)
            }
            Effect::Tenant(change) => {
                Box::pin(self.tenants.plan_change(cx, name, change.clone())).await.map(drop)
            }
            Effect::RemoveVolumes { .. } | Effect::Hide { .. } | Effect::UpdatePackage { .. } => {
                match self.lookup.running_operation(name) {
                    Some(operation) => Err(Error::new(
                        AppError::Busy { operation },
                        format!("could not change `{name}`"),
                    )),
                    None if matches!(change.effect, Effect::UpdatePackage { .. }) => {
                        ensure_voters_serve(&*self.lookup.status_of(name)?)
                    }
                    None => Ok(()),
                }
            }
        }
    }

    /// Makes a requested change as its requester. The caller has checked the policies and marked
    /// the request as started.
    pub(super) async fn run_direct_change(
        &self,
        cx: &RequestContext,
        id: Uuid,
        change: &DirectChange,
        reason: &str,
    ) -> Result<()> {
        self.check_rights_and_target(cx, change).await?;
        let name = &change.ensemble;
        match &change.effect {
            Effect::Znodes(znodes) => {
                self.znodes
                    .run_writes(cx, name, znodes, self.admission.take_payload(id).await?, reason)
                    .await
            }
            Effect::Restore { .. } | Effect::Move { .. } | Effect::Tenant(_) => {
                Err(Error::internal("could not run an operation without its plan"))
            }
            Effect::RemoveVolumes { claims } => {
                self.objects.remove_volumes(cx, name, claims.clone(), reason).await.map(drop)
            }
            Effect::Hide { stateful_sets } => self
                .objects
                .label_sets(cx, name, ObjectAction::Hide, stateful_sets.clone(), reason)
                .await
                .map(drop),
            Effect::UpdatePackage { from, to } => {
                match self
                    .opensaola
                    .apply_package_update(
                        cx,
                        self.opensaola.requested_package_update(name, from, to)?,
                        false,
                        reason,
                    )
                    .await?
                {
                    ChangeOutcome::Done => Ok(()),
                    ChangeOutcome::Pending => {
                        let message =
                            "timed out: the update was written, and may still be applied".into();
                        Err(Error::new(
                            AppError::PlatformRefused { message },
                            format!("could not confirm the update of `{name}`"),
                        ))
                    }
                }
            }
        }
    }

    async fn check_rights_and_target(
        &self,
        cx: &RequestContext,
        change: &DirectChange,
    ) -> Result<()> {
        if !change.is_permitted(&cx.rights()) {
            return Err(Error::forbidden(change.verb()));
        }
        if matches!(change.effect, Effect::Hide { .. })
            && let Some(refusal) = self.admission.hiding_refusals(cx, &change.ensemble).await?.pop()
        {
            return Err(Error::new(
                refusal.into_error(),
                format!("could not hide `{}`", change.ensemble),
            ));
        }
        self.check_target(change).await
    }

    /// Checks that the ensemble and its Kubernetes objects are those of the request.
    async fn check_target(&self, change: &DirectChange) -> Result<()> {
        let name = &change.ensemble;
        let error = |kind| {
            Error::new(
                kind,
                format!("could not find `{name}` as it was when the change was requested"),
            )
        };
        let is_unlisted_tenant = match name.kind() {
            EnsembleKind::Tenant => !self.lookup.would_list(name),
            EnsembleKind::Kubernetes | EnsembleKind::ByAddress => false,
        };
        // A replica that hasn't listed the cluster yet must not conclude that anything is gone.
        if let Some(cluster) = self.clusters.find(&name.cluster)
            && (!cluster.state().ready
                || cluster.unreachable_since().is_some()
                || is_unlisted_tenant)
        {
            return Err(error(AppError::ClusterUnreachable { cluster: name.cluster.clone() }));
        }
        if let Some(uid) = &change.ensemble_uid
            && *uid != self.lookup.status_of(name)?.uid
        {
            return Err(error(AppError::NoEnsemble { name: name.clone() }));
        }
        let is_unchanged = match &change.effect {
            Effect::Znodes(_) | Effect::Restore { .. } | Effect::Tenant(_) => true,
            Effect::Move { source, source_uid, .. } => {
                self.lookup.status_of(source)?.uid == *source_uid
            }
            Effect::RemoveVolumes { claims } => {
                *claims
                    == self
                        .objects
                        .identify_claims(
                            name,
                            self.objects.affected_objects(name, ObjectAction::Remove),
                        )
                        .await?
            }
            Effect::Hide { stateful_sets } => {
                *stateful_sets == self.objects.affected_objects(name, ObjectAction::Hide)
            }
            Effect::UpdatePackage { from, to } => {
                return self.opensaola.requested_package_update(name, from, to).map(drop);
            }
        };
        if is_unchanged { Ok(()) } else { Err(error(AppError::PlanOutdated)) }
    }
}

/// Returns whether a fact tells more of the source of a restore or a move than its name.
const fn describes_source(fact: &GuardFact) -> bool {
    matches!(
        fact,
        GuardFact::Data(
            DataFact::Restore(BackupFact::Size { .. }) | DataFact::Move(MovePlanFact::Check(_))
        )
    )
}

/// Holds back an unattended package update while a voter is down, because the operator restarts
/// members without checking the quorum.
fn ensure_voters_serve(status: &EnsembleStatus) -> Result<()> {
    let down = status.members.iter().find(|member| member.votes() && !member.keeps_serving());
    let fact = match (status.health, down) {
        (Health::Stopped, _) => return Ok(()),
        (Health::Unknown, _) => GuardFact::StateUnknown,
        (_, Some(voter)) => GuardFact::VoterDown { myid: voter.myid, cause: None },
        (Health::NoQuorum, None) => GuardFact::OneLeader { leader: None },
        (_, None) => return Ok(()),
    };
    Err(Error::new(
        AppError::Blocked { fact: Box::new(fact) },
        format!("could not update the package of `{}` now", status.name),
    ))
}
