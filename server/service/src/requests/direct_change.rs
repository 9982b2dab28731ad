//! Applies policies to changes that aren't operations, and runs those that waited as requests.
//!
//! Each such change is validated first, and then passes [`Services::admit_change`].
//!
//! # Invariants
//!
//! - A change whose policies can't be read doesn't run.
//! - A request changes only the ensemble, znodes, volumes or package that it was filed for.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, Timestamp, Verb,
    error::AppError,
    plan::GuardFact,
    requests::direct_change::{DirectChange, Effect},
    self_service::{
        capacity::Ceilings,
        policy::{
            CheckResult, PolicyAction, PolicyCheck, PolicyDecision, PolicyFact, ProposedChange,
            Timing,
        },
    },
    tenants::TenantChange,
};
use menagerie_view::{
    fleet::object_action::ObjectAction,
    requests::{direct_change::DirectPreview, page::Submitted},
};
use uuid::Uuid;

use super::RequestService;
use crate::{admission::Admission, audit::audited::Change, opensaola::ChangeOutcome};

/// The time that an operator is assumed to take for each member after a package update, which has
/// no plan to estimate it.
const MEMBER_RESTART_S: u32 = 60;

/// The next step for a change that the policies don't refuse.
#[must_use]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Handling {
    Run,
    Request,
}

impl RequestService {
    /// Decides whether a change runs now. Audits a refusal or an emergency override.
    pub(crate) async fn admit_change(
        &self,
        cx: &RequestContext,
        change: &Change<'_>,
        decision: Option<&PolicyDecision>,
    ) -> Result<Handling> {
        match self.admit(cx, decision) {
            Ok(Admission::Now) => Ok(Handling::Run),
            Ok(Admission::Request) => Ok(Handling::Request),
            Ok(Admission::Emergency) => {
                let name = change.ensemble.ok_or_else(|| {
                    Error::internal("could not record an emergency without an ensemble")
                })?;
                self.record_emergency(cx, name, change.action).await?;
                Ok(Handling::Run)
            }
            Err(error) if error.kind == AppError::CannotRecord => Err(error),
            Err(refusal) => self.audit().audit_refused_change(cx, change, Err(refusal)).await,
        }
    }

    /// Files a request that is bound to the ensemble which has this name now.
    pub(crate) async fn request_effect<T>(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        effect: Effect,
        decision: Option<&PolicyDecision>,
        reason: &str,
        payload: Option<String>,
    ) -> Result<Submitted<T>> {
        let ensemble_uid = match effect {
            Effect::RemoveVolumes { .. } | Effect::Tenant(TenantChange::Create { .. }) => None,
            _ => Some(self.status_of(name)?.uid.clone()),
        };
        let change = DirectChange { ensemble: name.clone(), ensemble_uid, effect };
        self.file_direct(cx, change, decision, reason, payload).await.map(Submitted::Requested)
    }

    /// Returns what the policies say about a requested change now.
    pub(crate) async fn direct_decision(
        &self,
        change: &DirectChange,
    ) -> Result<Option<PolicyDecision>> {
        let name = &change.ensemble;
        match &change.effect {
            Effect::Znodes(znodes) => {
                let verbs: Vec<Verb> = znodes.verbs.iter().map(|(verb, _)| *verb).collect();
                self.znode_decision(name, &verbs).await
            }
            Effect::Restore { .. } | Effect::Move { .. } => self.restore_decision(name).await,
            Effect::Tenant(change) => self.self_service().decide_tenant(name, change).await,
            Effect::RemoveVolumes { .. } => self.object_decision(name, ObjectAction::Remove).await,
            Effect::Hide { .. } => self.object_decision(name, ObjectAction::Hide).await,
            Effect::UpdatePackage { .. } => self.package_decision(name).await,
        }
    }

    /// Returns when a change could start, from `at` on.
    pub(crate) async fn direct_timing(
        &self,
        change: &DirectChange,
        at: Timestamp,
    ) -> Result<Timing> {
        let name = &change.ensemble;
        let estimate_s = if matches!(change.effect, Effect::UpdatePackage { .. }) {
            self.package_estimate_s(name)?
        } else {
            0
        };
        self.self_service()
            .policy_timing(
                name,
                &ProposedChange::from_effect(&change.effect).actions,
                estimate_s,
                at,
            )
            .await
    }

    /// Decides on writes that need these verbs.
    pub(crate) async fn znode_decision(
        &self,
        name: &EnsembleName,
        verbs: &[Verb],
    ) -> Result<Option<PolicyDecision>> {
        let actions: &[PolicyAction] =
            match (verbs.contains(&Verb::ZnodeWrite), verbs.contains(&Verb::ZnodeDelete)) {
                (true, true) => &[PolicyAction::ZnodeWrite, PolicyAction::ZnodeDelete],
                (false, true) => &[PolicyAction::ZnodeDelete],
                (_, false) => &[PolicyAction::ZnodeWrite],
            };
        self.self_service().policy_decision(name, actions, None).await
    }

    pub(crate) async fn restore_decision(
        &self,
        target: &EnsembleName,
    ) -> Result<Option<PolicyDecision>> {
        self.self_service().policy_decision(target, &[PolicyAction::Restore], None).await
    }

    /// Decides on an object. Hiding counts as deleting, because it ends the ensemble's alerts and
    /// backups, and frees its share of ceilings.
    async fn object_decision(
        &self,
        name: &EnsembleName,
        action: ObjectAction,
    ) -> Result<Option<PolicyDecision>> {
        match action {
            ObjectAction::Remove | ObjectAction::Hide => {
                self.self_service().policy_decision(name, &[PolicyAction::Delete], None).await
            }
            ObjectAction::Show => Ok(None),
        }
    }

    /// Like [`Self::object_decision`], but also refuses to hide an ensemble from ceilings that the
    /// caller couldn't raise.
    pub(crate) async fn object_decision_for(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
    ) -> Result<Option<PolicyDecision>> {
        match self.object_decision(name, action).await? {
            Some(decision) if action == ObjectAction::Hide && decision.blocker().is_none() => {
                let timing = decision.timing();
                Ok(Some(PolicyDecision::new(
                    [decision.checks, self.hiding_refusals(cx, name).await?].concat(),
                    timing,
                )))
            }
            decision => Ok(decision),
        }
    }

    async fn hiding_refusals(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Vec<PolicyCheck>> {
        let mut policies = self.self_service().covering_policies(name).await?;
        policies.retain(|policy| {
            policy.ceilings != Ceilings::default()
                && !self.self_service().may_change_policy(cx, &policy.scope)
        });
        Ok(policies
            .iter()
            .map(|policy| policy.check(CheckResult::Refuses, PolicyFact::HidesUsage))
            .collect())
    }

    /// Decides on a package update. The new package installs its image for the ensemble's current
    /// ZooKeeper version.
    pub(crate) async fn package_decision(
        &self,
        name: &EnsembleName,
    ) -> Result<Option<PolicyDecision>> {
        let version = self.status_of(name)?.version.clone().unwrap_or_default();
        let mut change = ProposedChange::new(&[PolicyAction::Upgrade], Some(&version));
        change.estimate_s = self.package_estimate_s(name)?;
        self.self_service().decide_change(name, &change).await
    }

    fn package_estimate_s(&self, name: &EnsembleName) -> Result<u32> {
        Ok(u32::from(self.status_of(name)?.replicas) * MEMBER_RESTART_S)
    }

    /// Describes what an open request would do now. Fails if its target has changed.
    pub(crate) async fn preview_direct_change(
        &self,
        cx: &RequestContext,
        id: Uuid,
        change: &DirectChange,
    ) -> Result<DirectPreview> {
        if !change.is_visible(&cx.rights()) {
            return Err(Error::forbidden(Verb::ZnodeRead));
        }
        self.check_target(change).await?;
        let preview = DirectPreview::new(change.clone());
        match &change.effect {
            Effect::Znodes(znodes) => {
                self.znodes()
                    .preview_writes(cx, znodes, &self.load_payload(id).await?, preview)
                    .await
            }
            Effect::Restore { source, backup_at } => {
                self.backups()
                    .preview_restore(cx, source, *backup_at, self.load_payload(id).await?, preview)
                    .await
            }
            Effect::Move { .. }
            | Effect::Tenant(_)
            | Effect::RemoveVolumes { .. }
            | Effect::Hide { .. }
            | Effect::UpdatePackage { .. } => Ok(preview),
        }
    }

    /// Checks that the requester could make the change now, without making it.
    pub(crate) async fn check_direct_change(
        &self,
        cx: &RequestContext,
        id: Uuid,
        change: &DirectChange,
    ) -> Result<()> {
        self.check_rights_and_target(cx, change).await?;
        let name = &change.ensemble;
        match &change.effect {
            Effect::Znodes(znodes) => {
                self.znodes().check_writes(cx, name, znodes, &self.load_payload(id).await?).await
            }
            Effect::Restore { source, backup_at } => {
                self.backups().check_requested_restore(cx, source, *backup_at, name).await.map(drop)
            }
            Effect::Move { source, with_counters, .. } => {
                self.moves().check_move(cx, source, name, *with_counters).await.map(drop)
            }
            Effect::Tenant(change) => {
                Box::pin(self.tenants().plan_change(cx, name, change.clone())).await.map(drop)
            }
            Effect::RemoveVolumes { .. } | Effect::Hide { .. } | Effect::UpdatePackage { .. } => {
                match self.running_operation(name) {
                    Some(operation) => Err(Error::new(
                        AppError::Busy { operation },
                        format!("could not change `{name}`"),
                    )),
                    None if matches!(change.effect, Effect::UpdatePackage { .. }) => {
                        ensure_voters_serve(&*self.status_of(name)?)
                    }
                    None => Ok(()),
                }
            }
        }
    }

    /// Makes a requested change as its requester. The caller has checked the policies and marked
    /// the request as started.
    ///
    /// A restore, a move or a tenant's change may continue in the background.
    pub(crate) async fn run_direct_change(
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
                self.znodes()
                    .run_writes(cx, name, znodes, self.take_payload(id).await?, reason)
                    .await
            }
            Effect::Restore { source, backup_at } => {
                let restore =
                    self.backups().check_requested_restore(cx, source, *backup_at, name).await?;
                self.backups()
                    .start_restore(cx, source, restore, self.take_payload(id).await?, reason)
                    .await
                    .map(drop)
            }
            Effect::Move { source, with_counters, .. } => {
                let checked = self.moves().check_move(cx, source, name, *with_counters).await?;
                self.moves().record_move(cx, checked, reason).await.map(drop)
            }
            Effect::Tenant(change) => {
                let plan = Box::pin(self.tenants().plan_change(cx, name, change.clone())).await?;
                self.tenants().start_change(cx, &plan, reason).await
            }
            Effect::RemoveVolumes { claims } => {
                self.fleet().remove_volumes(cx, name, claims.clone(), reason).await.map(drop)
            }
            Effect::Hide { stateful_sets } => self
                .fleet()
                .label_sets(cx, name, ObjectAction::Hide, stateful_sets.clone(), reason)
                .await
                .map(drop),
            Effect::UpdatePackage { from, to } => {
                match self
                    .opensaola()
                    .apply_package_update(
                        cx,
                        self.opensaola().requested_package_update(name, from, to)?,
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
            && let Some(refusal) = self.hiding_refusals(cx, &change.ensemble).await?.pop()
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
        // A replica that hasn't listed the cluster yet must not conclude that anything is gone.
        if let Some(cluster) = self.clusters.find(&name.cluster)
            && (!cluster.state().ready
                || cluster.unreachable_since().is_some()
                || (name.is_tenant() && !self.would_list(name)))
        {
            return Err(error(AppError::ClusterUnreachable { cluster: name.cluster.clone() }));
        }
        if let Some(uid) = &change.ensemble_uid
            && *uid != self.status_of(name)?.uid
        {
            return Err(error(AppError::NoEnsemble { name: name.clone() }));
        }
        let is_unchanged = match &change.effect {
            Effect::Znodes(_) | Effect::Restore { .. } | Effect::Tenant(_) => true,
            Effect::Move { source, source_uid, .. } => self.status_of(source)?.uid == *source_uid,
            Effect::RemoveVolumes { claims } => {
                *claims
                    == self
                        .fleet()
                        .identify_claims(
                            name,
                            self.fleet().affected_objects(name, ObjectAction::Remove),
                        )
                        .await?
            }
            Effect::Hide { stateful_sets } => {
                *stateful_sets == self.fleet().affected_objects(name, ObjectAction::Hide)
            }
            Effect::UpdatePackage { from, to } => {
                return self.opensaola().requested_package_update(name, from, to).map(drop);
            }
        };
        if is_unchanged { Ok(()) } else { Err(error(AppError::PlanOutdated)) }
    }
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

/// Builds the error for a start time on a change that no policy restricts, and that therefore has
/// no request.
pub(crate) fn not_schedulable(change: &str) -> Error {
    let reason = format!("{change} always runs at once; omit this parameter");
    Error::new(
        AppError::BadParameter { name: "startAt".into(), reason },
        "could not schedule a change",
    )
}
