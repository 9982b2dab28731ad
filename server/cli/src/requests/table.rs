//! Formats requests for the terminal. Their text comes from other users, so control characters are
//! escaped.

use menagerie_model::requests::{RequestState, bulk::ItemState};
use menagerie_view::requests::permissions::RequestAction;
use menagerie_wire::{
    ChangeRequest, RequestPreview, language::messages, requests::bulk::BulkChange,
};

use crate::{
    table::{or_dash, plan_review, table},
    words,
};

pub fn requests(items: &[ChangeRequest]) -> String {
    let mut table = table(&["ID", "WHAT", "SCOPE", "STATE", "BY", "ASKED", "START"]);
    for item in items {
        let state = words::label(item.state, messages().request.state);
        let start = or_dash(item.start_at.as_ref());
        let cells = [
            &item.id,
            &item.title,
            &item.scope,
            &state,
            &item.requested_by,
            &words::ago(item.requested_at),
            &start,
        ];
        table.add_row(cells.map(|cell| escape_controls(cell)));
    }
    table.trim_fmt()
}

pub fn request(request: &ChangeRequest) -> String {
    let ChangeRequest { id, action, scope, title, reason, requested_by, requested_at, .. } =
        request;
    let action = action.into_str();
    let state = words::label(request.state, messages().request.state);
    let mut lines = vec![format!("{id} {action} {scope}: {state}"), title.clone()];
    lines.extend(request.cause.as_ref().map(|cause| cause.message.clone()));
    lines.push(format!("requested by {requested_by} at {requested_at}: {reason}"));
    for (label, decision) in [
        ("approved", &request.approval),
        ("emergency override", &request.emergency),
        (state.as_str(), &request.closure),
    ] {
        if let Some(decision) = decision {
            lines.push(format!(
                "{label} by {} at {}{}",
                decision.by,
                decision.at,
                suffix(&decision.comment)
            ));
        }
    }
    lines.extend(request.start_at.as_ref().map(|at| format!("scheduled for {at}")));
    lines.extend(request.ended_at.is_none().then(|| format!("expires at {}", request.expires_at)));
    lines.extend(request.operation.as_ref().map(|operation| format!("operation {operation}")));
    lines.extend(request.bulk.as_ref().and_then(pause));
    let mut lines: Vec<String> = lines.iter().map(|line| escape_controls(line)).collect();
    lines.extend(request.bulk.as_ref().map(|bulk| format!("\n{}", bulk_items(bulk))));
    lines.join("\n")
}

fn bulk_items(bulk: &BulkChange) -> String {
    let mut table = table(&["ENSEMBLE", "STATE", "OPERATION", "CAUSE"]);
    for item in &bulk.items {
        let cause = item.cause.as_ref().map(|cause| escape_controls(&cause.message));
        table.add_row([
            item.ensemble.clone(),
            words::label(item.state, messages().bulk.state),
            or_dash(item.operation.as_ref()),
            or_dash(cause),
        ]);
    }
    table.trim_fmt()
}

/// Says what holds a bulk change back, if a person has to continue it.
pub fn pause(bulk: &BulkChange) -> Option<String> {
    let operation = bulk
        .items
        .iter()
        .find(|item| item.state == ItemState::Paused)
        .and_then(|item| item.operation.as_ref());
    operation
        .map(|id| format!("operation {id} is paused"))
        .or_else(|| bulk.paused_by.as_ref().map(|name| format!("paused by {name}")))
}

fn bulk_status(bulk: &BulkChange) -> String {
    let done = bulk
        .items
        .iter()
        .filter(|item| matches!(item.state, ItemState::Succeeded | ItemState::Unchanged))
        .count();
    let failure = bulk
        .items
        .iter()
        .find(|item| matches!(item.state, ItemState::Failed | ItemState::Outdated));
    let mut parts = vec![format!("{done} of {} done", bulk.items.len())];
    parts.extend(failure.map(|item| format!("stopped at {}", item.ensemble)));
    parts.extend(pause(bulk));
    format!(" ({})", parts.join(", "))
}

/// Formats the paragraphs that follow an open request.
pub fn preview(id: &str, preview: &RequestPreview) -> String {
    let mut paragraphs = Vec::new();
    paragraphs.extend(preview.plan.as_ref().map(plan_review));
    paragraphs.extend(preview.bulk.as_ref().map(crate::requests::bulk::review));
    let bulk_plans =
        preview.bulk.iter().flat_map(|bulk| &bulk.items).filter_map(|item| item.plan.as_ref());
    for write in preview.plan.iter().chain(bulk_plans).flat_map(|plan| &plan.writes) {
        let lines: Vec<String> = write.diff.iter().map(|line| escape_controls(line)).collect();
        paragraphs.push(format!("{}\n{}", write.object, lines.join("\n")));
    }
    if preview.plan.is_none() {
        paragraphs.extend(preview.change.as_ref().map(ToString::to_string));
    }
    paragraphs.extend(
        preview
            .unavailable
            .as_ref()
            .map(|cause| format!("The change can't be planned now. {}", cause.message)),
    );
    paragraphs.extend(preview.new_warnings.iter().map(|warning| {
        format!("New warning since the request: {} {}", warning.fact, warning.note)
    }));
    if preview.actions.contains(&RequestAction::Approve) {
        paragraphs.push(format!(
            "To approve exactly this: menagerie requests approve {id} --plan {}",
            preview.fingerprint
        ));
    }
    paragraphs.iter().map(|paragraph| format!("\n\n{paragraph}")).collect()
}

/// Says in one line what a request waits for, or how it ended.
pub fn status(request: &ChangeRequest) -> String {
    let state = match (request.state, &request.closure) {
        (state, Some(closure)) => {
            format!("was {} by {}{}", state.into_str(), closure.by, suffix(&closure.comment))
        }
        (RequestState::Pending, _) => "is waiting for approval".to_owned(),
        (RequestState::Approved, _) => match (&request.start_at, &request.emergency) {
            (Some(at), None) => format!("is scheduled for {at}"),
            _ => "is waiting to start".to_owned(),
        },
        (state @ (RequestState::Started | RequestState::Failed | RequestState::Expired), _) => {
            format!("has {}", state.into_str())
        }
        (state, _) => format!("is {}", state.into_str()),
    };
    let cause = request
        .cause
        .as_ref()
        .map(|cause| suffix(cause.message.trim_end_matches('.')))
        .unwrap_or_default();
    let progress = request.bulk.as_ref().map(bulk_status).unwrap_or_default();
    escape_controls(&format!("request {} {state}{progress}{cause}", request.id))
}

fn suffix(detail: &str) -> String {
    if detail.is_empty() { String::new() } else { format!(": {detail}") }
}

fn escape_controls(text: &str) -> String {
    text.chars()
        .map(|c| if c.is_control() { c.escape_default().to_string() } else { c.to_string() })
        .collect()
}
