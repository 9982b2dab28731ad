use menagerie_model::{
    actions::intent::Intent,
    operations::ControlRequest,
    plan::PlanVerdict,
    requests::bulk::{BulkChange, ItemState},
    self_service::request_state::RequestState,
};

use super::{count, time::TIME};
use crate::bulk::BulkMessages;

pub const BULK: BulkMessages = BulkMessages {
    title: "Bulk change",
    ensembles: "Ensembles",
    in_order: "in the order in which they start",
    ensembles_hint: "One cluster/namespace/name per line, at most 100. The first is the canary: the others start once it has succeeded.",
    settings_hint: "An empty field keeps each ensemble's value. Enter “default” to restore the default. The members are restarted.",
    concurrency_hint: "How many ensembles change at once after the canary, from 1 to 10.",
    change_form: "Back",
    leave_out_blocked: "Leave out the blocked ensembles",
    canary: "canary",
    left_out: "Left out",
    unchanged: "It has this version or these settings already.",
    unavailable: "Can't be planned",
    full_plan: "Full plan",
    progress: "Progress",
    controls: "Remaining ensembles",
    controls_hint: "Pausing and aborting only hold back further starts. A running operation has its own buttons.",
    aborted: "Aborted",
    aborted_by: "Aborted by",
    change,
    verdict: |verdict| match verdict {
        PlanVerdict::Allowed => "All checks passed",
        PlanVerdict::Warned => "Has warnings",
        PlanVerdict::Blocked => "Blocked",
    },
    order,
    estimate: |ms| format!("It takes {} if no ensemble has to wait.", (TIME.about)(ms)),
    done: |done, all| format!("{done} of {all} done"),
    state: |state| match state {
        ItemState::Waiting => "Waiting",
        ItemState::Running => "Running",
        ItemState::Paused => "Paused",
        ItemState::Succeeded => "Succeeded",
        ItemState::Unchanged => "Already up to date",
        ItemState::Failed => "Failed",
        ItemState::Outdated => "Outdated",
        ItemState::Cancelled => "Not started",
    },
    control: |control| match control {
        ControlRequest::Pause => "Pause",
        ControlRequest::Continue => "Continue",
        ControlRequest::Abort => "Abort",
    },
    outlook,
};

fn change(bulk: &BulkChange) -> String {
    let ensembles = count(bulk.items.len() as u64, "ensemble", "ensembles");
    match bulk.items.first().map(|item| &item.intent) {
        Some(Intent::Upgrade { version, .. }) => format!("Upgrade {ensembles} to {version}"),
        _ => format!("{} {ensembles}", (super::PAGES.plan.action_title)(bulk.action)),
    }
}

fn order(concurrency: u16) -> String {
    format!("The canary goes first, then {concurrency} at a time. The first failure stops the rest.")
}

fn outlook(bulk: &BulkChange, state: RequestState) -> Option<String> {
    if let Some(item) = bulk.failure() {
        return Some(format!("The change stopped at {}. Finished ensembles keep the change, and no others start.", item.ensemble));
    }
    let has_started = bulk.items.iter().any(|item| item.operation.is_some());
    Some(match (state, &bulk.paused) {
        _ if has_started && bulk.count(ItemState::Cancelled) > 0 => {
            "Ensembles that had started keep the change. The others stay as they were.".into()
        }
        (RequestState::Started, Some(pause)) => format!("Paused by {}. No other ensemble starts until the change is continued.", pause.by),
        (RequestState::Started, _) if bulk.count(ItemState::Paused) > 0 => {
            "An operation is paused. Continue or abort it on its page.".into()
        }
        (RequestState::Started, _) => order(bulk.concurrency),
        _ => return None,
    })
}
