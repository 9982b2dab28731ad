//! A row of the audit table.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    Timestamp,
    audit::{AuditEvent, AuditQuery, AuditResult},
};
use menagerie_routes as routes;

use super::details::EventDetails;
use crate::{
    i18n::messages,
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
    let toggled = AuditQuery { open: if is_open { String::new() } else { event.number.to_string() }, ..query };
    let href = format!("{}#event-{}", routes::audit(&toggled), event.number);
    let target = describe_target(&event);
    let tooltip = target.clone();
    let token = event.token.clone().map(|label| view! { <span class="why mono" title=text.token>{label}</span> });
    let note = event.reason.clone().or_else(|| event.refusal.as_deref().map(text.refusal_text));
    let time = (messages().time.timestamp)(event.at, now);
    view! {
        <tr id=format!("event-{}", event.number) class:sel=is_open>
            <td class="n dim mono opt">{thousands(event.number.unsigned_abs())}</td>
            <td class="mono nb"><time datetime=event.at.rfc3339() title=event.at.format_utc()>{time}</time></td>
            <th scope="row"><a class="go" href=href aria-expanded=if is_open { "true" } else { "false" }>{actor_name(&event.actor)}</a>{token}</th>
            <td>{(text.action)(event.action)}<span class="nar soft">{target.clone()}</span></td>
            <td class="ob" title=tooltip>{target.map_or(Either::Left(view! { <Dash/> }), Either::Right)}</td>
            <td><Badge shape=Shape::from(event.result) label=(text.result)(event.result)/></td>
            <td class="soft opt"><span class="cut reason" title=note.clone()>{note.clone()}</span></td>
            <td class="mono soft opt">{event.origin.clone()}</td>
        </tr>
        {is_open.then(|| view! { <tr class="open"><td colspan="8"><EventDetails event/></td></tr> })}
    }
}

/// Describes the event's target: the ensemble and its znode, if any, or else the account, token, group or package, with the role that it
/// gained or lost.
fn describe_target(event: &AuditEvent) -> Option<String> {
    let target = event.target();
    if let Some(name) = &event.ensemble {
        let znode = target.filter(|target| target.subject.starts_with('/')).map(|target| format!(" {}", target.subject));
        return Some(format!("{}/{}{}", name.namespace, name.name, znode.unwrap_or_default()));
    }
    let target = target?;
    let binding = target
        .binding
        .map(|binding| format!(": {}, {}", (messages().shell.role)(binding.role), (messages().access.binding_scope)(&binding)));
    Some(format!("{}{}", target.subject, binding.unwrap_or_default()))
}

fn actor_name(name: &str) -> String {
    if name.is_empty() { messages().audit.anonymous.into() } else { name.into() }
}
