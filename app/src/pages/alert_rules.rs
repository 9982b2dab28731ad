//! The alert rules in effect for a scope, with the current values if the scope is an ensemble.

use leptos::prelude::*;
use menagerie_model::{
    alert::{
        Severity, Threshold, ThresholdForm,
        page::{RuleRow, RulesPage},
    },
    form_field::Field as FieldName,
};
use menagerie_routes as routes;

use super::alerts::{AlertsHeader, rule_choices};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Badge, Dash, Field, FormErrorNote, Loaded, Panel, Shape, reactive},
};

#[component]
pub fn AlertRules() -> impl IntoView {
    let text = &messages().alerts;
    let form = use_query::<ThresholdForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || form.get(), |form| server_fns::get_alert_rules(form.scope));
    subscribe_layout();
    view! {
        <PageTitle text=text.rules/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{text.title}</h1></header>
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &RulesPage| Some(page.frame.now) view=move |page| view! { <Body page form=form.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: RulesPage, form: ThresholdForm) -> impl IntoView {
    let text = &messages().alerts;
    let [rule, severity, fires, now] = text.columns;
    let scopes = page.frame.scopes.clone();
    let scope = (!scopes.is_empty()).then_some(form.scope.as_str());
    let rows = page.rules.into_iter().map(|rule| rule_row(rule, page.has_values, scope)).collect_view();
    view! {
        <AlertsHeader active=1 frame=page.frame scope=form.scope.clone()/>
        <div class="panel">
            <table class="tbl">
                <caption class="vh">{text.rules}</caption>
                <thead><tr><th scope="col">{rule}</th><th scope="col" class="opt">{severity}</th><th scope="col">{fires}</th><th scope="col">{now}</th></tr></thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
        <Thresholds thresholds=page.thresholds scopes form/>
    }
}

/// Renders a rule. With a scope, its condition links to the form that changes it.
fn rule_row(
    RuleRow { rule, effective, value, is_source_missing, firing }: RuleRow,
    has_values: bool,
    scope: Option<&str>,
) -> impl IntoView + use<> {
    let text = &messages().alerts;
    let description = messages().alert_condition(rule, effective);
    let condition = match scope {
        Some(scope) => {
            let form = ThresholdForm { scope: scope.into(), rule: rule.key().into(), ..ThresholdForm::default() };
            view! { <a href=format!("{}#thresholds", routes::alert_rules(&form)) title=text.change>{description}</a> }.into_any()
        }
        None => description.into_any(),
    };
    let value = match (rule.gauge(), value) {
        (Some(gauge), Some(value)) => (text.amount)(gauge.unit(), value).into_any(),
        _ if is_source_missing => view! { <span class="dim">{text.needs_prometheus}</span> }.into_any(),
        (Some(_), None) if has_values => view! { <Dash/> }.into_any(),
        _ => ().into_any(),
    };
    let shape = if rule.severity() == Severity::Critical { Shape::Down } else { Shape::Warn };
    let label = if has_values { text.firing.into() } else { format!("{} {firing}", text.firing) };
    view! {
        <tr>
            <th scope="row">{(text.rule)(rule)}</th>
            <td class="opt soft">{(text.severity)(rule.severity())}</td>
            <td>{condition}</td>
            <td><span class="row">{(firing > 0).then(|| view! { <Badge shape label/> })}{value}</span></td>
        </tr>
    }
}

/// Overrides of the rules' limits and durations, and the form that sets them. Renders nothing if there are none and the user can't add any.
#[component]
fn Thresholds(thresholds: Vec<(Threshold, bool)>, scopes: Vec<String>, form: ThresholdForm) -> impl IntoView {
    let text = &messages().alerts;
    (!thresholds.is_empty() || !scopes.is_empty()).then(|| {
        view! {
            <Panel id="thresholds" title=text.thresholds note=text.thresholds_note>
                <ul class="others">{thresholds.into_iter().map(threshold_row).collect_view()}</ul>
                {(!scopes.is_empty()).then(|| threshold_form(scopes, form))}
            </Panel>
        }
    })
}

fn threshold_row((threshold, can_remove): (Threshold, bool)) -> impl IntoView {
    let text = &messages().alerts;
    let title = format!("{} · {} {}", (text.rule)(threshold.rule), (messages().access.scope)(&threshold.scope), threshold.labels)
        .trim_end()
        .to_owned();
    let remove = can_remove.then(|| {
        view! { <form method="post" action=routes::remove_threshold(&threshold.id).to_string()><button class="btn s" aria-label=format!("{}: {title}", text.remove)>{text.remove}</button></form> }
    });
    view! { <li><div><strong>{title}</strong><p class="soft">{messages().alert_condition(threshold.rule, threshold.settings)} " · " {threshold.by}</p></div>{remove}</li> }
}

fn threshold_form(scopes: Vec<String>, ThresholdForm { scope, labels, rule, limit, seconds, off }: ThresholdForm) -> impl IntoView {
    let text = &messages().alerts;
    let label = messages().problem.field;
    view! {
        <form method="post" action=routes::alert_rules(&ThresholdForm::default()).to_string() class="body fields">
            <Field name="rule" label=label(FieldName::Rule) value=rule choices=rule_choices().collect()/>
            <Field name="scope" label=label(FieldName::Scope) value=scope hint=text.scope_hint list=scopes/>
            <Field name="labels" label=label(FieldName::Labels) value=labels hint=text.labels_hint/>
            <Field name="limit" label=label(FieldName::Limit) value=limit hint=text.limit_hint/>
            <Field name="seconds" label=label(FieldName::Seconds) value=seconds hint=text.seconds_hint/>
            <div class="row">
                <button class="btn primary">{text.set}</button>
                <label class="check"><input type="checkbox" name="off" value="yes" checked=!off.is_empty()/><span>{text.turn_off}</span></label>
            </div>
        </form>
    }
}
