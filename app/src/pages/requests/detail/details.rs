//! The record of a request: who asked for what, and who decided. Unlike the preview, it stays after
//! the request has ended.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    actions::{bulk::BulkField, intent::Intent},
    form_field::Field,
    requests::{ChangeRequest, Decision, Subject},
    self_service::request_state::RequestState,
};

use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    ui::{Ago, Panel},
};

#[component]
pub fn Details(request: ChangeRequest, now: Timestamp) -> impl IntoView {
    let text = &messages().request;
    let closed_by = match (request.state, request.subject.bulk()) {
        (RequestState::Declined, _) => text.declined_by,
        (_, Some(bulk)) if bulk.items.iter().any(|item| item.operation.is_some()) => {
            messages().bulk.aborted_by
        }
        _ => text.withdrawn_by,
    };
    let concurrency = request.subject.bulk().map(|bulk| {
        entry(
            (messages().problem.field)(Field::Bulk(BulkField::Concurrency)),
            bulk.concurrency.to_string(),
        )
    });
    let decisions = [
        (text.approved_by, request.approval),
        (text.overridden_by, request.emergency),
        (closed_by, request.closure),
    ];
    let decisions = decisions
        .into_iter()
        .filter_map(|(label, decision)| Some(decision_entry(label, decision?, now)))
        .collect_view();
    let start = (!matches!(request.subject, Subject::Role(_)))
        .then(|| entry(text.start, (text.start_time)(request.start)));
    let expiry =
        request.state.is_open().then(|| entry(text.expires, request.expires_at.format_utc()));
    let end_of_wait = if request.state == RequestState::Started {
        messages().operation.started
    } else {
        text.ended
    };
    let end = request.ended_at.map(|at| entry(end_of_wait, at.format_utc()));
    let list = erased(view! {
        <dl class="kv">
            <dt>{text.requested_by}</dt>
            <dd>
                {request.requested_by} {punctuation().comma} <Ago at=request.requested_at now />
            </dd>
            {entry(text.reason, request.reason)}
            {start}
            {concurrency}
            {decisions}
            {expiry}
            {end}
            <dt>{text.id}</dt>
            <dd class="mono">{request.id.0}</dd>
        </dl>
    });
    view! {
        <Panel id="details" title=text.details>
            <div class="body">{list}</div>
        </Panel>
    }
}

/// Lists the values of an operation that has more of them than its title shows.
pub fn requested_values(subject: &Subject) -> Option<AnyView> {
    let text = &messages().request;
    let intents = match subject {
        Subject::Operation { intent, .. } => vec![intent],
        Subject::Bulk(bulk) => bulk.items.iter().map(|item| &item.intent).collect(),
        Subject::Direct(_) | Subject::Role(_) => Vec::new(),
    };
    let mut values = Vec::new();
    for value in intents.into_iter().flat_map(intent_values) {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    if values.is_empty() {
        return None;
    }
    let label = messages().problem.field;
    let entries = values
        .into_iter()
        .map(|(field, value)| entry(label(field), value.unwrap_or_else(|| text.unset.to_owned())))
        .collect_view();
    Some(erased(view! {
        <Panel id="values" title=text.values>
            <div class="body">
                <dl class="kv">{entries}</dl>
            </div>
        </Panel>
    }))
}

fn intent_values(intent: &Intent) -> Vec<(Field, Option<String>)> {
    match intent {
        Intent::Configure { changes, .. } => changes
            .iter()
            .map(|change| (Field::Setting(change.key), change.after.clone()))
            .collect(),
        Intent::PodTemplate { changes } => {
            changes.iter().map(|change| (Field::Pod(change.key), change.after.clone())).collect()
        }
        Intent::Create(spec) => {
            let size = [
                (Field::Version, &spec.version),
                (Field::Cpu, &spec.cpu),
                (Field::Memory, &spec.memory),
                (Field::Storage, &spec.storage),
            ];
            let pods =
                spec.pods.iter().map(|change| (Field::Pod(change.key), change.after.clone()));
            size.into_iter()
                .map(|(field, value)| (field, Some(value.clone())))
                .chain(pods)
                .collect()
        }
        _ => Vec::new(),
    }
}

fn entry(label: &'static str, value: String) -> impl IntoView {
    view! {
        <dt>{label}</dt>
        <dd>{value}</dd>
    }
}

fn decision_entry(label: &'static str, decision: Decision, now: Timestamp) -> impl IntoView {
    let Decision { by, at, comment } = decision;
    let comment = (!comment.is_empty()).then(|| view! { <p class="soft">{comment}</p> });
    view! {
        <dt>{label}</dt>
        <dd>{by} {punctuation().comma} <Ago at now />{comment}</dd>
    }
}
