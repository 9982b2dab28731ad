//! The alert rules in effect for a scope, with the current values if the scope is an ensemble.

mod thresholds;

use leptos::prelude::*;
use menagerie_i18n::alerts::RuleColumns;
use menagerie_model::alerts::{Rule, Severity};
use menagerie_routes as routes;
use menagerie_routes::{ListQuery, Runbook};
use menagerie_view::{
    alerts::{
        forms::ThresholdForm,
        page::{RuleRow, RulesPage},
    },
    fleet::search::NameKind,
    original::Original,
};

use self::thresholds::{threshold_form, threshold_row};
use super::{ProblemsHeader, Tab};
use crate::{
    adaptations::{erased, reactive},
    components::{KnownNames, PageTitle, figures, list_filter, paginate},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Badge, Dash, FormErrorNote, Icon, IconName, Loaded, Panel, Shape},
};

#[component]
pub fn AlertRules() -> impl IntoView {
    let text = &messages().alerts;
    let form = use_query::<ThresholdForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || form.get().scope, server_fns::get_alert_rules);
    let list = use_query::<ListQuery>();
    subscribe_layout();
    view! {
        <PageTitle text=text.rules />
        <div class="view objects-page alerts-page rules-page">
            <header class="row">
                <h1>{messages().shell.problems}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &RulesPage| Some(page.frame.now)
                view=move |page| view! { <Body page list form /> }
            />
        </div>
    }
}

#[component]
fn Body(page: RulesPage, list: Memo<ListQuery>, form: Memo<ThresholdForm>) -> impl IntoView {
    let text = &messages().alerts;
    let labels = &messages().alert_rules;
    let scope = form.get_untracked().scope;
    let count = |is_counted: fn(&RuleRow) -> bool| {
        page.rules.iter().filter(|row| is_counted(row)).count().to_string()
    };
    let totals = figures(vec![
        (text.rules, count(|_| true)),
        (text.firing, count(|row| row.firing > 0)),
        (labels.changed, count(is_changed)),
        (labels.off, count(|row| row.effective.is_off)),
    ]);
    let overrides: Vec<_> = page.thresholds.iter().cloned().map(threshold_row).collect();
    let overrides = (!overrides.is_empty()).then(|| {
        view! {
            <Panel id="thresholds" title=text.thresholds note=text.thresholds_note>
                <ul class="others">{overrides}</ul>
            </Panel>
        }
    });
    let tabs =
        view! { <ProblemsHeader tab=Tab::Rules frame=page.frame.clone() scope=scope.clone() /> };
    let filter = list_filter(rules_url(&scope), list, labels.filter);
    let table = reactive(move || rule_table(&page, &form.get(), &list.get()));
    view! {
        {tabs}
        <form class="row scope" method="get" action=rules_url("").to_string()>
            <label for="shown-scope">{labels.in_effect}</label>
            <input
                class="in"
                id="shown-scope"
                name="scope"
                value=scope
                placeholder="*"
                list="known-scopes"
                autocomplete="off"
                spellcheck="false"
            />
            <KnownNames id="known-scopes" kind=NameKind::Scope />
            <button class="btn">{labels.show}</button>
        </form>
        {totals}
        <div class="panel">{filter}{table}</div>
        {overrides}
    }
}

fn rules_url(scope: &str) -> routes::Href {
    routes::alert_rules(&ThresholdForm { scope: scope.into(), ..ThresholdForm::default() })
}

fn is_changed(row: &RuleRow) -> bool {
    row.effective.limit != row.rule.limit() || row.effective.for_s != row.rule.for_s()
}

fn state_label(row: &RuleRow) -> Option<&'static str> {
    let labels = &messages().alert_rules;
    if row.effective.is_off {
        Some(labels.off)
    } else if is_changed(row) {
        Some(labels.changed)
    } else {
        None
    }
}

fn group_title(rule: Rule) -> &'static str {
    let groups = &messages().alert_rules.groups;
    match rule {
        Rule::Epoch
        | Rule::VolumeFills
        | Rule::Certificate
        | Rule::Clock
        | Rule::EphemeralPaths
        | Rule::ChildList
        | Rule::Counter
        | Rule::Quota
        | Rule::Growth => groups.forecasts,
        Rule::DataVanished | Rule::BackupOverdue => groups.availability,
        _ if rule.is_health_rule() => groups.availability,
        _ if rule.is_ensemble_rule() => groups.load,
        _ => groups.menagerie,
    }
}

fn is_match(row: &RuleRow, list: &ListQuery) -> bool {
    let text = &messages().alerts;
    let firing = if row.firing > 0 { text.firing } else { "" };
    list.matches(&[
        (text.rule)(row.rule),
        (text.severity)(row.rule.severity()),
        group_title(row.rule),
        firing,
        state_label(row).unwrap_or_default(),
    ])
}

fn rule_table(page: &RulesPage, form: &ThresholdForm, list: &ListQuery) -> AnyView {
    let text = &messages().alerts;
    let RuleColumns { rule, severity, fires, now } = text.columns;
    let mut matching: Vec<_> = page.rules.iter().filter(|row| is_match(row, list)).collect();
    matching.sort_by_key(|row| {
        page.rules.iter().position(|first| group_title(first.rule) == group_title(row.rule))
    });
    let (shown, pager) = paginate(&matching, &rules_url(&form.scope), list);
    let edited = if page.frame.scopes.is_empty() { None } else { Rule::from_key(&form.rule) };
    let editor = || {
        threshold_form(
            page.frame.scopes.clone(),
            form.clone(),
            list.append_to(&rules_url(&form.scope)),
        )
    };
    let groups = shown.chunk_by(|a, b| group_title(a.rule) == group_title(b.rule)).map(|group| {
        let rows = group.iter().map(|row| {
            let editor_row = (edited == Some(row.rule)).then(|| {
                view! {
                    <tr class="sel">
                        <td colspan="4">{editor()}</td>
                    </tr>
                }
            });
            (
                rule_row(
                    row,
                    page.has_values,
                    edit_url(page, row, &form.scope).map(|url| list.append_to(&url)),
                ),
                editor_row,
            )
        });
        let rows: Vec<_> = rows.collect();
        erased(view! {
            <tbody>
                <tr class="group">
                    <th scope="rowgroup" colspan="4">
                        {group_title(group[0].rule)}
                    </th>
                </tr>
                {rows}
            </tbody>
        })
    });
    let groups: Vec<_> = groups.collect();
    // A rejected form may have a scope that its rule doesn't apply to.
    let unlisted = edited.filter(|edited| shown.iter().all(|row| row.rule != *edited));
    let unlisted = unlisted.map(|edited| {
        view! {
            <div class="body">
                <h2>{(text.rule)(edited)}</h2>
                {editor()}
            </div>
        }
    });
    erased(view! {
        {unlisted}
        <table class="tbl">
            <caption class="vh">{text.rules}</caption>
            <thead>
                <tr>
                    <th scope="col">{rule}</th>
                    <th scope="col" class="opt">
                        {severity}
                    </th>
                    <th scope="col">{fires}</th>
                    <th scope="col">{now}</th>
                </tr>
            </thead>
            {groups}
        </table>
        {pager}
    })
}

/// Links to the form with the rule's current settings, so that changing one doesn't reset the
/// others. `None` if the user can't change any.
fn edit_url(page: &RulesPage, row: &RuleRow, scope: &str) -> Option<routes::Href> {
    let widest = page.frame.scopes.first()?;
    let scope = if scope.is_empty() { widest.as_str() } else { scope };
    let form = page.threshold_form(row, scope);
    Some(routes::alert_rules(&form).with_original(&Original::of(&form)))
}

fn rule_row(row: &RuleRow, has_values: bool, edit_url: Option<String>) -> AnyView {
    let text = &messages().alerts;
    let &RuleRow { rule, effective, value, is_source_missing, firing } = row;
    let description = messages().alert_condition(rule, effective);
    let condition = match edit_url {
        Some(href) => erased(view! {
            <a class="btn s" href=href title=text.change data-noscroll="">
                {description}
                <Icon name=IconName::Edit />
            </a>
        }),
        None => erased(description),
    };
    let state = state_label(row).map(|label| view! { <span class="tag">{label}</span> });
    let value = match (rule.gauge(), value) {
        (Some(gauge), Some(value)) => (text.amount)(gauge.unit(), value).into_any(),
        _ if is_source_missing => {
            view! { <span class="dim">{text.needs_prometheus}</span> }.into_any()
        }
        (Some(_), None) if has_values => view! { <Dash /> }.into_any(),
        _ => ().into_any(),
    };
    let shape = if rule.severity() == Severity::Critical { Shape::Down } else { Shape::Warn };
    let runbook = Runbook::for_rule(rule).href().to_string();
    let label = if has_values { text.firing.into() } else { format!("{} {firing}", text.firing) };
    erased(view! {
        <tr>
            <th scope="row">
                <a rel="external" href=runbook title=messages().shell.runbook>
                    {(text.rule)(rule)}
                </a>
            </th>
            <td class="opt soft">{(text.severity)(rule.severity())}</td>
            <td>
                <span class="row">{condition}{state}</span>
            </td>
            <td>
                <span class="row">
                    {(firing > 0).then(|| view! { <Badge shape label /> })}{value}
                </span>
            </td>
        </tr>
    })
}
