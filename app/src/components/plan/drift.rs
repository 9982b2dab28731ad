//! Detects that a plan is outdated. When the ensemble changes in a way that affects planning, the
//! plan is computed again in the background. Only a different fingerprint counts, because the
//! server would accept the same one.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleStatus, MyId, actions::intent::Intent, error::AppError, operations::OperationRow,
    plan::Plan,
};
use menagerie_view::{
    actions::{
        expand_volumes::ExpandForm,
        pod_template::form::PodForm,
        restore::{RecoverQuery, RestorePointForm},
        security::form::SecurityForm,
        settings::form::ConfigureForm,
    },
    ensemble::page::{ActionButton, EnsemblePage},
};

use crate::{
    server_fns,
    state::{subscribe_layout, use_frame},
};

/// The live state of a plan's ensemble.
#[derive(Clone, Copy)]
pub struct Drift {
    /// The latest status. `None` before the first event, and for a plan that creates an ensemble.
    pub latest: RwSignal<Option<EnsembleStatus>>,
    /// Whether planning again would give a different plan.
    pub is_outdated: Signal<bool>,
}

/// The parts of an ensemble's state that plans depend on. It excludes counters and ages.
type PlanInputs = (Option<u16>, Vec<(MyId, bool, bool)>, Vec<ActionButton>, Option<OperationRow>);

impl Drift {
    /// Follows the updates of the plan's ensemble.
    pub fn watch(plan: &Plan) -> Self {
        let latest = RwSignal::new(None);
        let is_outdated = RwSignal::new(false);
        let drift = Self { latest, is_outdated: is_outdated.into() };
        let Some(frame) = use_frame() else {
            subscribe_layout();
            return drift;
        };
        let plan = StoredValue::new(plan.clone());
        let last = StoredValue::new(None);
        Effect::new(move |_| {
            if frame.is_gone.get() {
                is_outdated.set(true);
            } else if let Some(page) = frame.latest.get() {
                let inputs = Some(plan_inputs(&page));
                let is_first = last.with_value(Option::is_none);
                let has_changed = if is_first {
                    page.status.quorum_bar != plan.read_value().now
                } else {
                    last.with_value(|last| *last != inputs)
                };
                last.set_value(inputs);
                latest.set(Some(page.status));
                if has_changed {
                    recheck(plan, is_outdated);
                }
            }
        });
        drift
    }
}

fn plan_inputs(page: &EnsemblePage) -> PlanInputs {
    let status = &page.status;
    let members = status
        .members
        .iter()
        .map(|member| (member.myid, member.votes(), member.state.is_serving()))
        .collect();
    let running = page.operations.iter().find(|operation| operation.state.is_open());
    // An operation's progress doesn't affect the plan.
    let running = running.map(|row| OperationRow {
        done: 0,
        state: menagerie_model::operations::OperationState::Running,
        ..row.clone()
    });
    (status.leader, members, page.buttons.clone(), running)
}

/// Turns a missing plan, from a form that has since become invalid, into an error.
fn require_plan(plan: Option<Plan>) -> Result<Plan, AppError> {
    plan.ok_or(AppError::PlanOutdated)
}

fn recheck(plan: StoredValue<Plan>, is_outdated: RwSignal<bool>) {
    leptos::task::spawn_local(async move {
        let Some((name, intent, fingerprint)) = plan.try_with_value(|plan| {
            (plan.ensemble.clone(), plan.intent.clone(), plan.fingerprint.clone())
        }) else {
            return;
        };
        let replanned = match intent {
            Intent::Scale { to } => server_fns::plan_scale(name, to, None).await,
            Intent::ScaleWithObservers { to, observers } => {
                server_fns::plan_scale(name, to, Some(observers)).await
            }
            Intent::Configure { changes, later } => {
                server_fns::get_configure(name, ConfigureForm::from_changes(&changes, later))
                    .await
                    .and_then(|page| require_plan(page.plan))
            }
            Intent::PodTemplate { changes } => {
                server_fns::get_pod_template(name, PodForm::from_changes(&changes))
                    .await
                    .and_then(|page| require_plan(page.plan))
            }
            Intent::Security(change) => {
                server_fns::get_security(name, SecurityForm::from_change(&change))
                    .await
                    .and_then(|page| require_plan(page.plan))
            }
            Intent::Delete { volumes } => server_fns::plan_delete(name, volumes).await,
            Intent::Replace { myid } => server_fns::plan_replace(name, myid).await,
            Intent::Restore { source, at, zxid } => {
                server_fns::get_restore(name, RestorePointForm::for_review(&source, at, zxid))
                    .await
                    .and_then(|page| require_plan(page.plan))
            }
            Intent::Recover { lost } => {
                server_fns::plan_recover(name, RecoverQuery::new(&lost)).await
            }
            Intent::ExpandVolumes { volume, storage } => {
                server_fns::get_expand_volumes(name, ExpandForm::for_review(volume, &storage))
                    .await
                    .and_then(|page| require_plan(page.plan))
            }
            Intent::Upgrade { version, .. } => server_fns::plan_upgrade(name, version).await,
            Intent::Restart { by } => {
                server_fns::get_restart(name, by, None).await.map(|page| page.plan)
            }
            Intent::RestartMember { myid } => {
                server_fns::get_restart(name, Default::default(), Some(myid))
                    .await
                    .map(|page| page.plan)
            }
            Intent::Create(_) => return,
            simple => server_fns::plan_simple_action(name, simple.action()).await,
        };
        // If the request fails, leave the plan as it is: the server compares fingerprints again on
        // submission.
        if let Ok(replanned) = replanned {
            is_outdated.try_set(replanned.fingerprint != fingerprint);
        }
    });
}
