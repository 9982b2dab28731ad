//! An audit event's details: the state before and after, the request, the resulting operation and its hash in the chain.

use leptos::{either::Either, prelude::*};
use menagerie_model::audit::{AuditAction, AuditEvent, AuditQuery};
use menagerie_routes as routes;

use crate::i18n::messages;

#[component]
pub fn EventDetails(event: AuditEvent) -> impl IntoView {
    let text = &messages().audit;
    let actor_url = routes::audit(&AuditQuery { actor: event.actor.clone(), ..AuditQuery::default() }).to_string();
    let ensemble_url =
        event.ensemble.as_ref().map(|name| routes::audit(&AuditQuery { ensemble: name.to_string(), ..AuditQuery::default() }).to_string());
    // A creation has no previous state.
    let before = event.before.clone().filter(|_| event.action != AuditAction::Create);
    let states = [(text.before, before), (text.after, event.after.clone())];
    let states: Vec<_> = states.into_iter().filter_map(|(title, json)| json.map(|json| json_block(title, &json))).collect();
    let states = if states.is_empty() { Either::Left(view! { <p class="soft">{text.no_details}</p> }) } else { Either::Right(states) };
    let actor = event.actor.clone();
    view! {
        <div class="ev">
            <div class="stack tight">{states}</div>
            <Record event/>
            <p class="row acts">
                <a class="btn plain s" href=actor_url>{(text.by_user)(&actor)}</a>
                {ensemble_url.map(|href| view! { <a class="btn plain s" href=href>{text.on_ensemble}</a> })}
            </p>
        </div>
    }
}

fn json_block(title: &'static str, json: &str) -> impl IntoView + use<> {
    let value = serde_json::from_str::<serde_json::Value>(json).ok();
    let text = value.and_then(|value| serde_json::to_string_pretty(&value).ok()).unwrap_or_else(|| json.to_owned());
    view! { <h3>{title}</h3><pre class="code" tabindex="0" role="region" aria-label=title>{text}</pre> }
}

#[component]
fn Record(event: AuditEvent) -> impl IntoView {
    let text = &messages().audit;
    let ended = event.ended_at.map(|at| at.format_utc());
    let operation = event.operation.map(|id| {
        let href = routes::operation(&id).to_string();
        view! { <dt>{text.operation}</dt><dd class="mono"><a href=href>{id.to_string()}</a></dd> }
    });
    let token = event.token.map(|label| view! { <dt>{text.token}</dt><dd class="mono">{label}</dd> });
    let reason = event.reason.map(|reason| view! { <dt>{text.reason}</dt><dd>{reason}</dd> });
    let refusal = event
        .refusal
        .map(|kind| view! { <dt>{text.refusal}</dt><dd>{(text.refusal_text)(&kind)} " " <span class="mono dim">{kind}</span></dd> });
    view! {
        <dl class="kv">
            {reason}
            {refusal}
            <dt>{text.intent}</dt>
            <dd>{event.at.format_utc()}</dd>
            <dt>{text.outcome}</dt>
            <dd>{ended.map_or(Either::Left(text.no_outcome), Either::Right)}</dd>
            {operation}
            {token}
            <dt>{text.request}</dt>
            <dd class="mono">{event.request_id}</dd>
            <dt>{text.hash}</dt>
            <dd class="mono">{event.hash}</dd>
        </dl>
    }
}
