//! A row of the audit table.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    Timestamp,
    audit::{AuditAction, AuditEvent, AuditQuery, AuditResult},
};
use menagerie_routes as routes;

use super::list_url;
use crate::{
    components::describe_binding,
    i18n::{messages, punctuation},
    ui::{Badge, Dash, Shape},
};

impl From<AuditResult> for Shape {
    fn from(result: AuditResult) -> Self {
        match result {
            AuditResult::Started => Shape::Busy,
            AuditResult::Done => Shape::Ok,
            AuditResult::Refused => Shape::Down,
            AuditResult::Failed => Shape::Risk,
        }
    }
}

/// An event's row, followed by its details when expanded. The link toggles them.
#[component]
pub fn Row(event: AuditEvent, query: AuditQuery, now: Timestamp) -> impl IntoView {
    let text = &messages().audit;
    let is_open = query.open == event.number.to_string();
    let toggled = AuditQuery {
        open: if is_open { String::new() } else { event.number.to_string() },
        ..query
    };
    let href = format!("{}#event-{}", list_url(&toggled), event.number);
    let target = describe_target(&event);
    let tooltip = target.clone();
    let token = event.token.clone().map(|label| {
        view! {
            <span class="why mono" title=text.token>
                {label}
            </span>
        }
    });
    let note = event.reason.clone().or_else(|| event.refusal.as_deref().map(text.refusal_text));
    let time = (messages().time.timestamp)(event.at, now);
    view! {
        <tr id=format!("event-{}", event.number) class:sel=is_open>
            <td class="n dim mono opt">{thousands(event.number.unsigned_abs())}</td>
            <td class="mono nb">
                <time datetime=event.at.rfc3339() title=event.at.format_utc()>
                    {time}
                </time>
            </td>
            <th scope="row">
                <a class="go" href=href aria-expanded=if is_open { "true" } else { "false" }>
                    {actor_name(&event.actor)}
                </a>
                {token}
            </th>
            <td>{(text.action)(event.action)}<span class="nar soft">{target.clone()}</span></td>
            <td class="ob" title=tooltip>
                {target.map_or(Either::Left(view! { <Dash /> }), Either::Right)}
            </td>
            <td>
                <Badge shape=Shape::from(event.result) label=(text.result)(event.result) />
            </td>
            <td class="soft opt">
                <span class="cut reason" title=note.clone()>
                    {note.clone()}
                </span>
            </td>
            <td class="mono soft opt">{event.origin.clone()}</td>
        </tr>
        {is_open
            .then(|| {
                view! {
                    <tr class="open">
                        <td colspan="8">
                            <EventDetails event />
                        </td>
                    </tr>
                }
            })}
    }
}

/// Describes the event's target: the ensemble and its znode, if any, or else the account, token,
/// group or package, with the role that it gained or lost.
fn describe_target(event: &AuditEvent) -> Option<String> {
    let target = event.target();
    if let Some(name) = &event.ensemble {
        let znode = target
            .filter(|target| target.subject.starts_with('/'))
            .map(|target| format!(" {}", target.subject));
        return Some(format!("{}/{}{}", name.namespace, name.name, znode.unwrap_or_default()));
    }
    let target = target?;
    let binding = target
        .binding
        .map(|binding| format!("{}{}", punctuation().colon, describe_binding(&binding)));
    Some(format!("{}{}", target.subject, binding.unwrap_or_default()))
}

fn actor_name(name: &str) -> String {
    if name.is_empty() { messages().audit.anonymous.into() } else { name.into() }
}

/// An audit event's details: the state before and after, the request, the resulting operation and
/// its hash in the chain.
#[component]
fn EventDetails(event: AuditEvent) -> impl IntoView {
    let text = &messages().audit;
    let actor_url =
        list_url(&AuditQuery { actor: event.actor.clone(), ..AuditQuery::default() }).to_string();
    let ensemble_url = event.ensemble.as_ref().map(|name| {
        list_url(&AuditQuery { ensemble: name.to_string(), ..AuditQuery::default() }).to_string()
    });
    // A creation has no previous state.
    let before = if event.action == AuditAction::Create { None } else { event.before.clone() };
    let states = [(text.before, before), (text.after, event.after.clone())];
    let states: Vec<_> = states
        .into_iter()
        .filter_map(|(title, json)| json.map(|json| json_block(title, &json)))
        .collect();
    let states = if states.is_empty() {
        Either::Left(view! { <p class="soft">{text.no_details}</p> })
    } else {
        Either::Right(states)
    };
    let actor = event.actor.clone();
    view! {
        <div class="ev">
            <div class="stack tight">{states}</div>
            <Record event />
            <p class="row acts">
                <a class="btn plain s" href=actor_url>
                    {(text.by_user)(&actor)}
                </a>
                {ensemble_url
                    .map(|href| {
                        view! {
                            <a class="btn plain s" href=href>
                                {text.on_ensemble}
                            </a>
                        }
                    })}
            </p>
        </div>
    }
}

fn json_block(title: &'static str, json: &str) -> impl IntoView + use<> {
    let value = serde_json::from_str::<serde_json::Value>(json).ok();
    let text = value
        .and_then(|value| serde_json::to_string_pretty(&value).ok())
        .unwrap_or_else(|| json.to_owned());
    view! {
        <h3>{title}</h3>
        <pre class="code" tabindex="0" role="region" aria-label=title>
            {text}
        </pre>
    }
}

#[component]
fn Record(event: AuditEvent) -> impl IntoView {
    let text = &messages().audit;
    let ended = event.ended_at.map(|at| at.format_utc());
    let operation = event.operation.map(|id| {
        let href = routes::operation(&id).to_string();
        view! {
            <dt>{text.operation}</dt>
            <dd class="mono">
                <a href=href>{id.to_string()}</a>
            </dd>
        }
    });
    let token = event.token.map(|label| {
        view! {
            <dt>{text.token}</dt>
            <dd class="mono">{label}</dd>
        }
    });
    let reason = event.reason.map(|reason| {
        view! {
            <dt>{text.reason}</dt>
            <dd>{reason}</dd>
        }
    });
    let refusal = event.refusal.map(|kind| {
        view! {
            <dt>{text.refusal}</dt>
            <dd>{(text.refusal_text)(&kind)} " " <span class="mono dim">{kind}</span></dd>
        }
    });
    view! {
        <dl class="kv">
            {reason} {refusal} <dt>{text.intent}</dt> <dd>{event.at.format_utc()}</dd>
            <dt>{text.outcome}</dt>
            <dd>{ended.map_or(Either::Left(text.no_outcome), Either::Right)}</dd> {operation}
            {token} <dt>{text.request}</dt> <dd class="mono">{event.request_id}</dd>
            <dt>{text.hash}</dt> <dd class="mono">{event.hash}</dd>
        </dl>
    }
}
