//! Detects that a plan is outdated. When the ensemble changes in a way that affects planning, the plan is computed again in the background.
//! Only a different fingerprint counts, because the server would accept the same one.

use leptos::prelude::*;
use menagerie_model::{
    EnsemblePage, EnsembleStatus, MyId,
    action::{pod_template::PodForm, setting::ConfigureForm},
    ensemble::page::Ability,
    error::AppError,
    live::News,
    operation::OperationRow,
    plan::{Intent, Plan},
};
use menagerie_routes as routes;

use crate::{
    server_fns,
    state::{follow, follow_panel},
};

/// The live state of a plan's ensemble.
#[derive(Clone, Copy)]
pub struct Ground {
    /// The latest status. `None` before the first event, and for a plan that creates an ensemble.
    pub now: RwSignal<Option<EnsembleStatus>>,
    /// Whether planning again would give a different plan.
    pub changed: Signal<bool>,
}

/// The parts of an ensemble's state that plans depend on. It excludes counters and ages.
type Basis = (Option<u16>, Vec<(MyId, bool, bool)>, Vec<Ability>, Option<OperationRow>);

impl Ground {
    /// Subscribes to the events of the plan's ensemble.
    pub fn under(plan: &Plan) -> Self {
        let (now, changed) = (RwSignal::new(None), RwSignal::new(false));
        let ground = Self { now, changed: changed.into() };
        if matches!(plan.intent, Intent::Create(_)) {
            follow_panel();
            return ground;
        }
        let (plan, last) = (StoredValue::new(plan.clone()), StoredValue::new(None));
        follow(routes::ensemble_events(&plan.read_value().ensemble), move |news: News<EnsemblePage>| match news {
            News::Page(page) => {
                let basis = Some(basis(&page));
                let first = last.with_value(Option::is_none);
                let moved = if first { page.status.strip != plan.read_value().now } else { last.with_value(|last| *last != basis) };
                last.set_value(basis);
                now.set(Some(page.status));
                if moved {
                    look_again(plan, changed);
                }
            }
            News::Gone => changed.set(true),
            _ => {}
        });
        ground
    }
}

fn basis(page: &EnsemblePage) -> Basis {
    let status = &page.status;
    let members = status.members.iter().map(|member| (member.myid, member.votes(), member.state.serves())).collect();
    let running = page.operations.iter().find(|operation| operation.state.open());
    // An operation's progress doesn't affect the plan.
    let running = running.map(|row| OperationRow { done: 0, state: menagerie_model::operation::OperationState::Running, ..row.clone() });
    (status.leader, members, page.abilities.clone(), running)
}

/// Turns a missing plan, from a form that has since become invalid, into an error.
fn planned(plan: Option<Plan>) -> Result<Plan, AppError> {
    plan.ok_or(AppError::PlanOutdated)
}

fn look_again(plan: StoredValue<Plan>, changed: RwSignal<bool>) {
    leptos::task::spawn_local(async move {
        let Some((name, intent, fingerprint)) =
            plan.try_with_value(|plan| (plan.ensemble.clone(), plan.intent.clone(), plan.fingerprint.clone()))
        else {
            return;
        };
        let again = match intent {
            Intent::Scale { to } => server_fns::plan_scale(name, to).await,
            Intent::Configure { changes, later } => {
                server_fns::get_configure(name, ConfigureForm::of(&changes, later)).await.and_then(|page| planned(page.plan))
            }
            Intent::PodTemplate { changes } => {
                server_fns::get_pod_template(name, PodForm::of(&changes)).await.and_then(|page| planned(page.plan))
            }
            Intent::Delete { volumes } => server_fns::plan_delete(name, volumes).await,
            Intent::Stop => server_fns::plan_stop(name).await,
            Intent::Start => server_fns::plan_start(name).await,
            Intent::Repair => server_fns::plan_repair(name).await,
            Intent::Replace { myid } => server_fns::plan_replace(name, myid).await,
            Intent::Upgrade { version, .. } => server_fns::plan_upgrade(name, version).await,
            Intent::Restart { by } => server_fns::get_restart(name, by).await.map(|page| page.plan),
            Intent::Create(_) => return,
        };
        // If the request fails, leave the plan as it is: the server compares fingerprints again on submission.
        if let Ok(again) = again {
            changed.try_set(again.fingerprint != fingerprint);
        }
    });
}
