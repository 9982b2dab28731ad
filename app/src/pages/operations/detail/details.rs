//! Details of the operation's request, and its impact on clients or the facts of its plan.

use leptos::{either::Either, prelude::*};
use menagerie_model::audit::AuditQuery;
use menagerie_routes as routes;
use menagerie_view::operations::OperationPage;

use super::PageState;
use crate::{
    adaptations::{erased, reactive},
    components::EnsembleTitle,
    i18n::{messages, punctuation},
    ui::{Ago, Dash, Panel},
};

/// The panels next to the steps.
#[component]
pub fn Details(state: PageState) -> impl IntoView {
    let text = &messages().operation;
    let ensemble = state.with_untracked(|page| page.operation.row.ensemble.to_string());
    let audit = routes::audit(&AuditQuery { ensemble, ..AuditQuery::default() }).to_string();
    let effect = if state.with_untracked(|page| page.operation.row.action.is_data()) {
        erased(reactive(move || state.with(planned_facts)))
    } else {
        erased(view! {
            <Panel id="felt" title=text.client_impact>
                <div class="body">
                    <ClientImpact state />
                </div>
            </Panel>
        })
    };
    view! {
        <aside class="stack gap">
            <Panel id="who" title=text.request_title>
                <div class="body">
                    <RequestDetails state />
                </div>
                <footer>
                    <a href=audit>{text.audit}</a>
                </footer>
            </Panel>
            {effect}
        </aside>
    }
}

/// Lists what the plan of a data operation said. Those who may not read its paths get no facts.
fn planned_facts(page: &OperationPage) -> Option<AnyView> {
    let guards = page.operation.plan.own_guards();
    let facts: Vec<String> = guards.map(|guard| (messages().plan.guard)(&guard.fact)).collect();
    if facts.is_empty() {
        return None;
    }
    let facts = facts.into_iter().map(|fact| view! { <p>{fact}</p> }).collect_view();
    Some(erased(view! {
        <Panel id="planned" title=messages().operation.as_planned>
            <div class="body stack planned">{facts}</div>
        </Panel>
    }))
}

#[component]
fn RequestDetails(state: PageState) -> impl IntoView {
    let text = &messages().operation;
    reactive(move || {
        state.with(|page| {
            let operation = &page.operation;
            let row = &page.operation.row;
            let now = page.now;
            let started = operation.started_at.map(|at| {
                view! {
                    <dt>{text.started}</dt>
                    <dd>
                        <Ago at now />
                    </dd>
                }
            });
            let ended = row.ended_at.map(|at| {
                view! {
                    <dt>{text.ended}</dt>
                    <dd>
                        <Ago at now />
                    </dd>
                }
            });
            view! {
                <dl class="kv">
                    <dt>{text.requested_by}</dt>
                    <dd>
                        {row.requested_by.clone()} {punctuation().comma}
                        <Ago at=row.requested_at now />
                    </dd>
                    <dt>{text.reason}</dt>
                    <dd>{operation.reason.clone()}</dd>
                    <dt>{text.ensemble}</dt>
                    <dd>
                        <EnsembleTitle name=row.ensemble.clone() link=true />
                    </dd>
                    {started}
                    {ended}
                    <dt>{text.plan}</dt>
                    <dd class="mono">
                        {operation.plan.fingerprint.chars().take(12).collect::<String>()}
                    </dd>
                    <dt>{text.request}</dt>
                    <dd class="mono">{operation.request_id.clone()}</dd>
                    <dt>{text.id}</dt>
                    <dd class="mono">{row.id.to_string()}</dd>
                </dl>
            }
        })
    })
}

#[component]
fn ClientImpact(state: PageState) -> impl IntoView {
    let text = &messages().operation;
    reactive(move || {
        state.with(|page| {
            let leaderless = page.operation.longest_leaderless_ms.map(messages().time.duration);
            view! {
                <dl class="kv num">
                    <dt>{text.elections}</dt>
                    <dd>{page.operation.elections.to_string()}</dd>
                    <dt>{text.leaderless}</dt>
                    <dd>{leaderless.map_or(Either::Left(view! { <Dash /> }), Either::Right)}</dd>
                </dl>
            }
        })
    })
}
