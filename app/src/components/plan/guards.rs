//! A plan's guards, blocking ones first.

use leptos::prelude::*;
use menagerie_model::plan::{Guard, GuardFact, GuardOutcome};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Mark, Panel, Shape},
};

#[component]
pub fn Guards(guards: Vec<Guard>) -> impl IntoView {
    let text = &messages().plan;
    let note = (text.guards_note)(&guards);
    let rows = guards.into_iter().map(row).collect_view();
    view! {
        <Panel id="guards" title=text.guards note=note>
            <ul class="guards">{rows}</ul>
        </Panel>
    }
}

fn row(guard: Guard) -> impl IntoView {
    let text = &messages().plan;
    let shape = match guard.outcome {
        GuardOutcome::Blocks => Shape::Down,
        GuardOutcome::Warns => Shape::Warn,
        GuardOutcome::Passes => Shape::Ok,
    };
    let running = match &guard.fact {
        GuardFact::NoOtherOperation { running: Some(id) } => Some(routes::operation(id).to_string()),
        _ => None,
    };
    view! {
        <li>
            <span data-s=shape.key()><Mark shape/></span>
            <p>
                <b>{(text.guard)(&guard.fact)}</b>
                " "
                <span class="soft">{(text.guard_note)(&guard.fact)}</span>
                {running.map(|href| view! { " " <a href=href>{text.running}</a> })}
            </p>
        </li>
    }
}
