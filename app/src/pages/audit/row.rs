//! A row of the audit table.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    Timestamp,
    audit::{AuditEvent, AuditQuery, AuditResult},
};
use menagerie_routes as routes;

use super::opened::Opened;
use crate::{
    i18n::words,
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
    let w = &words().audit;
    let open = query.open == event.number.to_string();
    let target = AuditQuery { open: if open { String::new() } else { event.number.to_string() }, ..query };
    let href = format!("{}#event-{}", routes::audit(&target), event.number);
    let on = on(&event);
    let full = on.clone();
    let token = event.token.clone().map(|label| view! { <span class="why mono" title=w.token>{label}</span> });
    let note = event.reason.clone().or_else(|| event.refusal.as_deref().map(w.refusal_is));
    let time = (words().time.moment)(event.at, now);
    view! {
        <tr id=format!("event-{}", event.number) class:sel=open>
            <td class="n dim mono opt">{thousands(event.number.unsigned_abs())}</td>
            <td class="mono nb"><time datetime=event.at.rfc3339() title=event.at.exact()>{time}</time></td>
            <th scope="row"><a class="go" href=href aria-expanded=if open { "true" } else { "false" }>{person(&event.actor)}</a>{token}</th>
            <td>{(w.action)(event.action)}<span class="nar soft">{on.clone()}</span></td>
            <td class="ob" title=full>{on.map_or(Either::Left(view! { <Dash/> }), Either::Right)}</td>
            <td><Badge shape=Shape::from(event.result) word=(w.result)(event.result)/></td>
            <td class="soft opt"><span class="cut reason" title=note.clone()>{note.clone()}</span></td>
            <td class="mono soft opt">{event.origin.clone()}</td>
        </tr>
        {open.then(|| view! { <tr class="open"><td colspan="8"><Opened event/></td></tr> })}
    }
}

/// Describes the event's target: the ensemble and its znode, if any, or else the account, token, group or package, with the role that it
/// gained or lost.
fn on(event: &AuditEvent) -> Option<String> {
    let about = event.about();
    if let Some(name) = &event.ensemble {
        let znode = about.filter(|about| about.subject.starts_with('/')).map(|about| format!(" {}", about.subject));
        return Some(format!("{}/{}{}", name.namespace, name.name, znode.unwrap_or_default()));
    }
    let about = about?;
    let binding = about.binding.map(|binding| format!(": {}, {}", (words().shell.role)(binding.role), (words().access.scope)(&binding)));
    Some(format!("{}{}", about.subject, binding.unwrap_or_default()))
}

fn person(name: &str) -> String {
    if name.is_empty() { words().audit.nobody.into() } else { name.into() }
}
