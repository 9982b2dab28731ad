//! The filters and the choice of grouping above the alerts.

use leptos::prelude::*;
use menagerie_model::alerts::{Rule, Severity};
use menagerie_routes as routes;
use menagerie_view::alerts::list::{ACKNOWLEDGED, AlertQuery, BY_ENSEMBLE, MUTED, OPEN};

use super::ListState;
use crate::{
    adaptations::erased,
    components::form_target,
    i18n::messages,
    ui::{Icon, IconName, facet_menu},
};

type QueryField = fn(&mut AlertQuery) -> &mut String;

#[derive(Clone, Copy)]
struct FacetChoice {
    value: &'static str,
    label: &'static str,
    /// The number of firing alerts, if known.
    count: Option<usize>,
}

impl FacetChoice {
    const fn uncounted(value: &'static str, label: &'static str) -> Self {
        Self { value, label, count: None }
    }
}

pub(super) fn filters(state: &ListState, rules: &[(Rule, usize)]) -> AnyView {
    let text = &messages().alerts;
    let query = &state.query;
    let is_fleet = query.ensemble.is_empty();
    let (action, hidden) = form_target(
        &state.href(&routes::clear_field(&state.query.first_page(), |query| &mut query.q)),
    );
    let search = is_fleet.then(|| {
        view! {
            <label class="find">
                <Icon name=IconName::Search />
                <input
                    class="in"
                    type="search"
                    name="q"
                    aria-label=text.search
                    placeholder=text.search
                    value=query.q.clone()
                />
            </label>
        }
    });
    let severities = [Severity::Critical, Severity::Warning]
        .map(|severity| FacetChoice::uncounted(severity.into_str(), (text.severity)(severity)));
    let states = [
        FacetChoice::uncounted(OPEN, text.states.open),
        FacetChoice::uncounted(ACKNOWLEDGED, text.states.acknowledged),
        FacetChoice::uncounted(MUTED, text.states.muted),
    ];
    let rules: Vec<FacetChoice> = rules
        .iter()
        .map(|(rule, count)| FacetChoice {
            value: rule.key(),
            label: (text.rule)(*rule),
            count: Some(*count),
        })
        .collect();
    let facets = vec![
        facet(state, text.facets.severity, |query| &mut query.severity, &severities),
        facet(state, text.facets.state, |query| &mut query.state, &states),
        facet(state, text.facets.rule, |query| &mut query.kind, &rules),
    ];
    let clear = query.is_filtered().then(|| {
        let AlertQuery { ensemble, scope, group, .. } = query.clone();
        let href =
            state.href(&AlertQuery { ensemble, scope, group, ..AlertQuery::default() }).to_string();
        // A full load also clears text that was typed but not submitted.
        view! {
            <a class="btn plain s" rel="external" href=href>
                {text.clear_filters}
            </a>
        }
    });
    let groupings = [("", text.by_rule), (BY_ENSEMBLE, text.by_ensemble)].map(|(key, label)| {
        let href = url_with(state, |query| &mut query.group, key);
        view! {
            <a class="btn s" href=href aria-current=(query.group == key).then_some("true")>
                {label}
            </a>
        }
    });
    erased(view! {
        <form class="row" role="search" aria-label=text.title method="get" action=action>
            {hidden}
            {search}
            {facets}
            {clear}
            {is_fleet.then(|| view! { <span class="join end">{groupings}</span> })}
        </form>
    })
}

fn url_with(state: &ListState, field: QueryField, value: &str) -> String {
    let mut query = state.query.first_page();
    *field(&mut query) = value.into();
    state.href(&query).to_string()
}

fn facet(
    state: &ListState,
    name: &'static str,
    field: QueryField,
    choices: &[FacetChoice],
) -> AnyView {
    let text = &messages().fleet.facet;
    let selected = field(&mut state.query.clone()).clone();
    let label = choices
        .iter()
        .find(|choice| choice.value == selected)
        .map_or(selected.as_str(), |choice| choice.label);
    let link = |FacetChoice { value, label, count }: FacetChoice| {
        view! {
            <a
                href=url_with(state, field, value)
                aria-current=(value == selected).then_some("true")
            >
                <span>{label}</span>
                <span class="end dim">{count.map(|count| count.to_string())}</span>
            </a>
        }
    };
    let links = std::iter::once(FacetChoice::uncounted("", text.any))
        .chain(choices.iter().copied())
        .map(link)
        .collect_view();
    erased(facet_menu(name, (!selected.is_empty()).then_some(label), links))
}
