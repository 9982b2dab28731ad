//! The alert rules in effect for a scope, with the current values if the scope is an ensemble.

mod thresholds;

use leptos::prelude::*;
use menagerie_model::alert::{
    Severity, ThresholdForm,
    page::{RuleRow, RulesPage},
};
use menagerie_routes as routes;

use self::thresholds::Thresholds;
use super::alerts::Frame;
use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{follow_panel, use_query, use_returned},
    ui::{Badge, Dash, Loaded, ReturnedProblem, Shape, drawn},
};

#[component]
pub fn AlertRules() -> impl IntoView {
    let w = &words().alerts;
    let (typed, returned) = (use_query::<ThresholdForm>(), use_returned());
    let page = server_fns::ask(move || typed.get(), |typed| server_fns::get_alert_rules(typed.scope));
    follow_panel();
    view! {
        <PageTitle text=w.rules/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{w.title}</h1></header>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|page: &RulesPage| Some(page.frame.now) view=move |page| view! { <Body page typed=typed.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: RulesPage, typed: ThresholdForm) -> impl IntoView {
    let w = &words().alerts;
    let [rule, severity, fires, now] = w.columns;
    let scopes = page.frame.scopes.clone();
    let scope = (!scopes.is_empty()).then_some(typed.scope.as_str());
    let rows = page.rules.into_iter().map(|rule| row(rule, page.has_values, scope)).collect_view();
    view! {
        <Frame at=1 frame=page.frame scope=typed.scope.clone()/>
        <div class="panel">
            <table class="tbl">
                <caption class="vh">{w.rules}</caption>
                <thead><tr><th scope="col">{rule}</th><th scope="col" class="opt">{severity}</th><th scope="col">{fires}</th><th scope="col">{now}</th></tr></thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
        <Thresholds thresholds=page.thresholds scopes typed/>
    }
}

/// Renders a rule. With a scope, its condition links to the form that changes it.
fn row(RuleRow { rule, in_force, value, lacks_source, firing }: RuleRow, has_values: bool, scope: Option<&str>) -> impl IntoView + use<> {
    let (w, said) = (&words().alerts, words().alert_condition(rule, in_force));
    let condition = match scope {
        Some(scope) => {
            let form = ThresholdForm { scope: scope.into(), rule: rule.key().into(), ..ThresholdForm::default() };
            view! { <a href=format!("{}#thresholds", routes::alert_rules(&form)) title=w.change>{said}</a> }.into_any()
        }
        None => said.into_any(),
    };
    let value = match (rule.gauge(), value) {
        (Some(gauge), Some(value)) => (w.amount)(gauge.unit(), value).into_any(),
        _ if lacks_source => view! { <span class="dim">{w.needs_prometheus}</span> }.into_any(),
        (Some(_), None) if has_values => view! { <Dash/> }.into_any(),
        _ => ().into_any(),
    };
    let shape = if rule.severity() == Severity::Critical { Shape::Down } else { Shape::Warn };
    let word = if has_values { w.firing.into() } else { format!("{} {firing}", w.firing) };
    view! {
        <tr>
            <th scope="row">{(w.rule)(rule)}</th>
            <td class="opt soft">{(w.severity)(rule.severity())}</td>
            <td>{condition}</td>
            <td><span class="row">{(firing > 0).then(|| view! { <Badge shape word/> })}{value}</span></td>
        </tr>
    }
}
