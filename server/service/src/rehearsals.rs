//! Starts, schedules and lists rehearsals.
//!
//! # Invariants
//!
//! - A rehearsal has the permissions of the administrator who started or scheduled it, as they are
//!   at each of its operations.
//! - No role reads the znodes of its ensemble, no stored credential applies to it, and it is never
//!   backed up. Menagerie creates no other ensemble with such a name.
//! - That ensemble is removed: also after a failure, an abort, or a pause that lasts.

mod run;

use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleName, OperationId, Timestamp, Uid, Verb,
    access::Scope,
    actions::{
        data::{
            DataChange, DataFact, DataIntent, DataStep, TreeLock,
            rehearsals::{RehearsalFact, RehearsalIntent, RehearsalStep},
        },
        intent::Intent,
    },
    audit::AuditAction,
    backups::BackupBlocker,
    error::AppError,
    form_field::{Field, FieldError},
    name::{self, MAX_LABEL_LEN, check_label},
    operations::{ControlRequest, OperationState, StepRecord},
    plan::{Guard, Plan},
    rehearsal::{MAX_EVERY_DAYS, Rehearsal, RehearsalSchedule, RehearsalStage},
    timestamp::{DAY, MINUTE},
};
use menagerie_state::FleetState;
use menagerie_store::{
    AuditIntent, BeginOptions, RehearsalOwner, RehearsalWrite, Store, StoredRehearsal,
    StoredRehearsalSchedule, SubjectWrite,
};
use menagerie_view::backups::rehearsal::{self, RehearsalForm, Rehearsals};
use serde_json::{Value, json};
use typed_builder::TypedBuilder;
use uuid::Uuid;

use crate::{
    access::{AccessService, validate},
    actions::ActionService,
    admission::{AdmissionService, operation::DataPlan},
    audit::AuditService,
    backups::{BackupService, blocked},
    boxed,
    input::invalid,
    lookup::Lookup,
    operations::OperationService,
    self_service::{PolicyService, policy::is_free},
};

const REMOVAL: Intent = Intent::Delete { volumes: true };
/// A rehearsal that is paused for longer is aborted, because it may hold a copy of the data.
const MAX_PAUSE_MS: i64 = 30 * MINUTE;

/// Rehearses restores in temporary ensembles.
#[derive(TypedBuilder)]
pub struct RehearsalService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    access: Arc<AccessService>,
    policies: Arc<PolicyService>,
    admission: Arc<AdmissionService>,
    backups: Arc<BackupService>,
    actions: Arc<ActionService>,
    operations: Arc<OperationService>,
}

impl RehearsalService {
    /// Returns an ensemble's last rehearsals and its schedule. Reasons are left out for those who
    /// can't view the temporary ensemble.
    #[boxed]
    pub async fn get_rehearsals(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Rehearsals> {
        cx.authorize(Verb::View, name)?;
        let uid = self.lookup.status_of(name)?.uid.clone();
        let (stored, schedule) = tokio::try_join!(
            self.store.rehearsals(&uid),
            self.store.find_rehearsal_schedule(&uid)
        )?;
        let rights = cx.rights();
        let mut all = Vec::new();
        for StoredRehearsal { rehearsal, .. } in stored {
            if rights.may(Verb::View, &rehearsal.target) {
                all.push(rehearsal);
            } else {
                all.push(Rehearsal { operation: None, failure: None, delay: None, ..rehearsal });
            }
        }
        Ok(Rehearsals { schedule, all })
    }

    /// Begins a rehearsal in `namespace`, or in the ensemble's own if that is empty.
    #[boxed]
    pub async fn rehearse(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        namespace: &str,
    ) -> Result<Rehearsal> {
        let owner = self.rehearsal_owner(cx, name)?;
        let target = self.check_rehearsal(cx, name, namespace).await?;
        if !self.has_committed_backup(name).await? {
            return Err(blocked(BackupBlocker::NoBackup));
        }
        let new = self.new_rehearsal(owner, cx.actor.clone(), target);
        let intent = AuditIntent::new(cx, AuditAction::Rehearse, self.clock.now());
        let id = self.begin(&new, None, intent).await?;
        Ok(Rehearsal { own_operation: Some(id), ..new.rehearsal })
    }

    /// Sets the schedule, or removes it if the form has no interval. The next rehearsal is due one
    /// interval after the last proven one.
    #[boxed]
    pub async fn save_rehearsal_schedule(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &RehearsalForm,
    ) -> Result<Option<RehearsalSchedule>> {
        let owner = self.rehearsal_owner(cx, name)?;
        let current = self.get_rehearsals(cx, name).await?;
        let now = self.clock.now();
        let mut schedule = None;
        if !form.every_days.trim().is_empty() {
            let every_days =
                validate::number(Field::EveryDays, 1..=MAX_EVERY_DAYS, &form.every_days)?;
            let namespace = self.check_rehearsal(cx, name, &form.namespace).await?.namespace;
            let due_at = current.last_proven().map_or(now, |proven| {
                now.max(proven.began_at.plus_ms(i64::from(every_days) * DAY))
            });
            schedule =
                Some(RehearsalSchedule { every_days, namespace, set_by: cx.actor.clone(), due_at });
        }
        let intent = AuditIntent::new(cx, AuditAction::SetRehearsalSchedule, now)
            .with_ensemble(name)
            .with_change(
                current.schedule.as_ref().map(audit_state),
                schedule.as_ref().map(audit_state),
            );
        self.store.save_rehearsal_schedule(&owner, schedule.as_ref(), &intent).await?;
        Ok(schedule)
    }

    /// Begins one scheduled rehearsal, if any is due.
    #[boxed]
    pub async fn begin_due_rehearsal(&self) -> Result<()> {
        let scheduled = self.backups.scheduled_rehearsals();
        if scheduled.is_empty() {
            return Ok(());
        }
        // The schedule of a deleted ensemble never runs, and another replica may know a cluster
        // that this one doesn't.
        let statuses = self
            .state
            .statuses
            .statuses()
            .into_iter()
            .filter(|status| self.backups.has_exact_backups(&status.name));
        let uids: Vec<Uid> = statuses
            .map(|status| status.uid.clone())
            .filter(|uid| scheduled.contains(uid))
            .collect();
        let now = self.clock.now();
        let Some(due) =
            self.store.claim_rehearsal_schedule(now, now.plus_ms(MINUTE), &uids).await?
        else {
            return Ok(());
        };
        let StoredRehearsalSchedule { owner, schedule } = due;
        if self.has_committed_backup(&owner.ensemble).await? {
            let target = temporary_ensemble(&owner.ensemble, &schedule.namespace);
            let new = self.new_rehearsal(owner, schedule.set_by, target);
            let next_due = now.plus_ms(i64::from(schedule.every_days) * DAY);
            let intent = self.audit.internal_intent(AuditAction::Rehearse);
            self.begin(&new, Some(next_due), intent).await?;
        }
        Ok(())
    }

    /// Aborts the rehearsals whose pause has lasted, and gives an operation to those that have
    /// none, as after an upgrade.
    #[boxed]
    pub async fn rescue_rehearsals(&self) -> Result<()> {
        let before = self.clock.now().plus_ms(-MAX_PAUSE_MS);
        for (id, ensemble) in self.store.paused_rehearsals(before).await? {
            self.abort(&id, &ensemble).await?;
        }
        for stored in self.store.stranded_rehearsals().await? {
            if self.state.is_listed(&stored.owner.ensemble.cluster) {
                self.begin(&stored, None, self.audit.internal_intent(AuditAction::Rehearse))
                    .await?;
            }
        }
        Ok(())
    }

    /// Records a rehearsal with its operation, and moves its schedule to `next_due`.
    async fn begin(
        &self,
        stored: &StoredRehearsal,
        next_due: Option<Timestamp>,
        intent: AuditIntent,
    ) -> Result<OperationId> {
        let StoredRehearsal { owner, rehearsal, .. } = stored;
        let (target, account) = (rehearsal.target.clone(), rehearsal.requested_by.clone());
        let change = DataChange::Rehearsal(RehearsalIntent { target: target.clone() });
        let lock = TreeLock { host: owner.ensemble.clone(), subtrees: Vec::new() };
        let steps = [RehearsalStep::Create, RehearsalStep::Restore, RehearsalStep::Remove];
        let fact = DataFact::Rehearsal(RehearsalFact::Copy { target, account });
        let mut plan = self.admission.plan_data(DataPlan {
            ensemble: owner.ensemble.clone(),
            uid: owner.ensemble_uid.clone(),
            intent: DataIntent { change, lock },
            steps: steps.map(DataStep::Rehearsal).into(),
            guards: vec![Guard::passes(fact)],
            policy: None,
        });
        let measured = self.last_proven_steps(&owner.ensemble_uid).await?;
        for (planned, record) in plan.steps.iter_mut().zip(measured) {
            if let Some((from, to)) = record.started_at.zip(record.ended_at) {
                planned.estimate_s = u16::try_from(from.seconds_until(to)).unwrap_or(0);
            }
        }
        let write = RehearsalWrite { stored: stored.clone(), next_due };
        let subject = Some(SubjectWrite::Rehearsal(Box::new(write)));
        let options = BeginOptions { subject, ..BeginOptions::default() };
        self.admission.record_operation(plan, &describe(intent, stored), &options).await
    }

    /// Returns the steps of the last rehearsal that has proved a restore, if it has succeeded.
    async fn last_proven_steps(&self, uid: &Uid) -> Result<Vec<StepRecord>> {
        let all = self.store.rehearsals(uid).await?;
        let proven = all.into_iter().find(|stored| stored.rehearsal.proof.is_some());
        let Some(id) = proven.and_then(|stored| stored.rehearsal.own_operation) else {
            return Ok(Vec::new());
        };
        Ok(match self.store.find_operation(&id).await? {
            Some(operation) if operation.row.state == OperationState::Succeeded => operation.steps,
            _ => Vec::new(),
        })
    }

    /// Aborts an operation in Menagerie's name, unless it has ended.
    async fn abort(&self, id: &OperationId, ensemble: &EnsembleName) -> Result<()> {
        let intent = self.audit.internal_intent(AuditAction::Abort).with_ensemble(ensemble);
        self.store.set_control_request(id, ControlRequest::Abort, &intent).await?;
        Ok(())
    }

    fn rehearsal_owner(&self, cx: &RequestContext, name: &EnsembleName) -> Result<RehearsalOwner> {
        cx.authorize(Verb::Admin, name)?;
        let ensemble_uid = self.lookup.status_of(name)?.uid.clone();
        Ok(RehearsalOwner {
            ensemble: name.clone(),
            ensemble_uid,
            account: cx.account(),
            token: cx.access.token_id(),
        })
    }

    async fn has_committed_backup(&self, name: &EnsembleName) -> Result<bool> {
        Ok(self
            .backups
            .current_exact_backups(name)
            .await?
            .iter()
            .any(|backup| backup.is_committed()))
    }

    fn new_rehearsal(
        &self,
        owner: RehearsalOwner,
        requested_by: String,
        target: EnsembleName,
    ) -> StoredRehearsal {
        let rehearsal = Rehearsal {
            began_at: self.clock.now(),
            requested_by,
            target,
            stage: RehearsalStage::Create,
            own_operation: None,
            operation: None,
            proof: None,
            failure: None,
            delay: None,
            has_leftovers: false,
        };
        StoredRehearsal { id: Uuid::now_v7(), owner, rehearsal }
    }

    /// Finds what would keep a rehearsal from starting, while the caller can still correct it.
    /// Returns a temporary ensemble's name.
    async fn check_rehearsal(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        namespace: &str,
    ) -> Result<EnsembleName> {
        if !self.backups.has_exact_backups(name) {
            return Err(blocked(BackupBlocker::ExactOff));
        }
        let namespace = match namespace.trim() {
            "" => name.namespace.as_str(),
            namespace => namespace,
        };
        check_label(namespace, MAX_LABEL_LEN)
            .map_err(|error| invalid(Field::Namespace, FieldError::Label(error)))?;
        let target = temporary_ensemble(name, namespace);
        let plan = Box::pin(self.plan_temporary(cx, name, &target)).await?;
        match plan.blocker() {
            Some(fact) => Err(Error::new(
                AppError::Blocked { fact: Box::new(fact.clone()) },
                "could not plan a rehearsal",
            )),
            None => Ok(target),
        }
    }

    /// Plans the temporary ensemble, if the caller could also restore into it and remove it.
    async fn plan_temporary(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        target: &EnsembleName,
    ) -> Result<Plan> {
        cx.authorize(Verb::Admin, name)?;
        if !cx.rights().may_within(
            Verb::Admin,
            &Scope::Namespace(target.cluster.clone(), target.namespace.clone()),
        ) {
            return Err(invalid(Field::Namespace, FieldError::NotGranted));
        }
        let policies = self.policies.covering_policies(target).await?;
        let backups = self.backups.current_exact_backups(name).await?;
        let backup = backups.iter().find(|backup| backup.is_committed());
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let cluster = self.lookup.cluster(&name.cluster)?.offer();
        let mut versions = self.config.versions.clone();
        versions
            .retain(|offer| policies.iter().all(|policy| policy.allows_version(&offer.version)));
        let form = rehearsal::create_form(
            target,
            &status,
            observed.requirements.cpu.as_deref(),
            backup,
            &cluster,
            &versions,
        );
        let plan = self.actions.plan_creation_with_any_name(cx, &form).await?;
        let restore = Intent::Restore { source: name.clone(), at: plan.planned_at, zxid: None };
        if ![&plan.intent, &restore, &REMOVAL].into_iter().all(|intent| is_free(intent, &policies))
        {
            return Err(blocked(BackupBlocker::RehearsalRestricted));
        }
        Ok(plan)
    }
}

fn temporary_ensemble(source: &EnsembleName, namespace: &str) -> EnsembleName {
    EnsembleName::new(source.cluster.clone(), namespace, name::temporary_name(rand::random()))
}

fn describe(intent: AuditIntent, new: &StoredRehearsal) -> AuditIntent {
    let details =
        json!({ "into": new.rehearsal.target.to_string(), "as": new.rehearsal.requested_by });
    intent.with_ensemble(&new.owner.ensemble).with_change(None, Some(details))
}

fn audit_state(schedule: &RehearsalSchedule) -> Value {
    json!({ "every_days": schedule.every_days, "namespace": schedule.namespace })
}
