//! The problems of the fleet, and the alerts of one ensemble: those that are open, the mutes, and
//! the alerts resolved in a time range.

mod filters;
mod findings;
mod groups;
mod header;
pub(super) mod receivers;
mod row;
pub(super) mod rules;

use std::{sync::Arc, time::Duration};

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{
    EnsembleName,
    alerts::{Alert, Severity},
    form_field::Field as FieldName,
};
use menagerie_routes::{self as routes, Href};
use menagerie_view::{
    alerts::{
        forms::{MuteForm, ThresholdForm},
        list::AlertQuery,
        page::{AlertsPage, MuteRow},
    },
    timeline::range::TimeQuery,
};

use self::{
    filters::filters,
    findings::{AcceptedFindings, finding_group},
    groups::alert_list,
    header::delivery_warning,
};
use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, Period, TimeAxis, TimeBar, TimeInput, TimeStrip},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error, use_interval, use_query},
    ui::{Choice, Empty, Field, FormErrorNote, IconName, Loaded, Panel, clear_filters},
};

pub(super) use self::header::{ProblemsHeader, Tab, rule_choices};

const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// The filters and the time range, which links and forms preserve.
struct ListState {
    query: AlertQuery,
    axis: TimeAxis,
}

impl ListState {
    fn href(&self, query: &AlertQuery) -> Href {
        routes::alerts_with(query).during(&self.axis.window.query)
    }
}

#[component]
pub fn Problems() -> impl IntoView {
    subscribe_layout();
    let title = messages().shell.problems;
    alerts_page(
        erased(view! {
            <PageTitle text=title />
            <header class="row">
                <h1>{title}</h1>
            </header>
        }),
        None,
    )
}

/// The tab inside an ensemble.
#[component]
pub fn EnsembleAlerts() -> impl IntoView {
    let title = messages().alerts.title;
    alerts_page(
        erased(view! {
            <PageTitle text=title />
            <h2 class="vh">{title}</h2>
        }),
        Some(use_ensemble_name()),
    )
}

fn alerts_page(heading: AnyView, ensemble: Option<Memo<EnsembleName>>) -> AnyView {
    let form = use_query::<MuteForm>();
    let form_error = use_form_error();
    let time = use_query::<TimeQuery>();
    let params = use_query::<AlertQuery>();
    let query = move || AlertQuery {
        ensemble: ensemble.map(|name| name.get().to_string()).unwrap_or_default(),
        ..params.get()
    };
    let page = server_fns::page_resource(
        move || (query(), time.get(), form.get()),
        |(query, time, _)| server_fns::list_alerts(query, time),
    );
    let input = TimeInput::default();
    let polled_input = input.clone();
    use_interval(POLL_INTERVAL, move || {
        if !polled_input.is_in_use(
            ".alerts-page :is(.others .btn:hover, .panel :focus-visible, \
             input:focus, details[open])",
        ) {
            page.refetch();
        }
    });
    let body =
        move |page: AlertsPage| body(page, untrack(query), form.get_untracked(), input.clone());
    erased(view! {
        <div class="view objects-page alerts-page">
            {heading} {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=page now=|page: &AlertsPage| Some(page.frame.now) view=body />
        </div>
    })
}

fn body(mut page: AlertsPage, mut query: AlertQuery, form: MuteForm, input: TimeInput) -> AnyView {
    let text = &messages().alerts;
    let scopes = [std::mem::take(&mut query.mute), query.ensemble.clone(), query.scope.clone()];
    let form = MuteForm {
        scope: scopes.into_iter().find(|scope| !scope.is_empty()).unwrap_or_default(),
        ..form
    };
    let axis = TimeAxis {
        window: Arc::new(page.window.clone()),
        page: routes::alerts_with(&query.first_page()),
        input,
    };
    let state = ListState { query, axis };
    let is_tab = !state.query.ensemble.is_empty();
    let rules = is_tab.then(|| {
        let href = routes::alert_rules(&ThresholdForm {
            scope: state.query.ensemble.clone(),
            ..ThresholdForm::default()
        });
        view! {
            <p class="more">
                <a href=href.to_string()>{text.rules}</a>
            </p>
        }
    });

    let firing = alert_list(&state, &page.firing, |query| &mut query.page);
    let findings = std::mem::take(&mut page.findings);
    let empty = (page.firing.total == 0
        && findings.groups.is_empty()
        && (page.frame.is_enabled || !is_tab))
        .then(|| empty(&state.query));
    let groups = findings
        .groups
        .into_iter()
        .filter_map(|group| finding_group(group, page.frame.now))
        .collect_view();
    let count = if page.firing.total > 0 {
        (text.alert_count)(page.firing.total as u64)
    } else {
        String::new()
    };
    let title = if is_tab { text.firing } else { text.open_problems };
    let open = erased(view! {
        {filters(&state, &page.rules)}
        <Panel id="firing" title note=count>
            {firing}
            <div class="findings">{groups}</div>
            {empty}
            {rules}
        </Panel>
    });
    let resolved = page
        .resolved
        .as_ref()
        .map(|list| alert_list(&state, list, |query| &mut query.resolved_page));
    let resolved_note = match &page.resolved {
        None => Some(text.resolved_unknown),
        Some(_) if page.is_truncated => Some(text.truncated),
        Some(list) => (list.total == 0).then_some(text.none_resolved),
    };
    let resolved = erased(view! {
        <Panel id="resolved" title=text.resolved>
            {resolved}
            {resolved_note.map(|message| view! { <p class="more">{message}</p> })}
        </Panel>
    });
    let range = erased(view! {
        <TimeBar axis=state.axis.clone() />
        {strip(&state, &page)}
    });
    let mutes = mutes(&state, page.mutes, page.frame.scopes.clone(), form);
    if is_tab {
        // The time bar stays in place between an ensemble's pages.
        return erased((range, delivery_warning(&page.frame, true), open, mutes, resolved));
    }
    erased(view! {
        <ProblemsHeader tab=Tab::Open frame=page.frame scope=state.query.scope.clone() />
        {open}
        <AcceptedFindings rows=findings.accepted />
        {mutes}
        {range}
        {resolved}
    })
}

fn empty(query: &AlertQuery) -> AnyView {
    let text = messages();
    let (icon, Explained { title, detail }) = match query {
        _ if query.is_filtered() || !matches!(query.scope.as_str(), "" | "*") => {
            (IconName::Search, text.alerts.no_match)
        }
        _ if query.ensemble.is_empty() => (
            IconName::Check,
            Explained { title: text.finding.fleet.none, detail: text.finding.fleet.none_detail },
        ),
        _ => (IconName::Check, text.alerts.none),
    };
    erased(view! {
        <Empty icon title detail>
            {(icon == IconName::Search).then(clear_filters)}
        </Empty>
    })
}

/// Plots the periods in which the listed alerts fired.
fn strip(state: &ListState, page: &AlertsPage) -> AnyView {
    let period = |alert: &Alert| {
        let class = if alert.rule.severity() == Severity::Critical { "p-down" } else { "p-warn" };
        Period { class, from: alert.since, to: alert.resolved_at.unwrap_or(page.window.now) }
    };
    let groups = page.resolved.iter().chain([&page.firing]).flat_map(|list| &list.groups);
    let periods: Vec<_> =
        groups.flat_map(|group| &group.rows).map(|(row, _)| period(&row.alert)).collect();
    erased(view! { <TimeStrip axis=state.axis.clone() label=messages().alerts.listed periods /> })
}

/// Renders the active mutes, and the form that adds one. Renders nothing if there are none and the
/// user can't add any.
fn mutes(
    state: &ListState,
    mutes: Vec<MuteRow>,
    scopes: Vec<String>,
    form: MuteForm,
) -> Option<AnyView> {
    let text = &messages().alerts;
    if mutes.is_empty() && scopes.is_empty() {
        return None;
    }
    let rows = mutes.into_iter().map(|mute| erased(mute_row(state, mute))).collect_view();
    let action = routes::mutes(&state.query).during(&state.axis.window.query).to_string();
    let form = (!scopes.is_empty()).then(|| erased(mute_form(action, scopes, form)));
    Some(erased(view! {
        <Panel id="mutes" title=text.mutes note=text.mute_note>
            <ul class="others">{rows}</ul>
            {form}
        </Panel>
    }))
}

fn mute_row(state: &ListState, MuteRow { mute, can_unmute }: MuteRow) -> impl IntoView + use<> {
    let window = &state.axis.window;
    let text = &messages().alerts;
    let title = format!(
        "{} · {}",
        mute.rule.map_or(text.all_rules, text.rule),
        (messages().access.scope)(&mute.scope)
    );
    let unmute = can_unmute.then(|| {
        view! {
            <form
                method="post"
                action=routes::unmute(&mute.id, &state.query).during(&window.query).to_string()
            >
                <button class="btn s" aria-label=format!("{}: {title}", text.unmute)>
                    {text.unmute}
                </button>
            </form>
        }
    });
    view! {
        <li>
            <div>
                <strong>{title}</strong>
                <p class="soft">
                    {format!(
                        "{} · {} · {}",
                        mute.reason,
                        mute.by,
                        (text.muted_until)(&window.zone.format(mute.until)),
                    )}
                </p>
            </div>
            {unmute}
        </li>
    }
}

/// Renders the form, collapsed unless the URL fills in a rule, duration or reason.
fn mute_form(
    action: String,
    scopes: Vec<String>,
    MuteForm { scope, rule, hours, reason }: MuteForm,
) -> impl IntoView {
    let text = &messages().alerts;
    let label = messages().problem.field;
    let is_prefilled = !rule.is_empty() || !hours.is_empty() || !reason.is_empty();
    let rules = std::iter::once(Choice { value: String::new(), label: text.all_rules.into() })
        .chain(rule_choices())
        .collect();
    view! {
        <details class="body" open=is_prefilled>
            <summary class="btn s">{text.new_mute}</summary>
            <form method="post" action=action class="fields">
                <Field
                    name="scope"
                    label=label(FieldName::Scope)
                    value=scope
                    hint=text.scope_hint
                    list=scopes
                />
                <Field name="rule" label=label(FieldName::Rule) value=rule choices=rules />
                <Field
                    name="hours"
                    label=label(FieldName::Hours)
                    value=if hours.is_empty() { "4".into() } else { hours }
                    hint=text.hours_hint
                />
                <Field name="reason" label=label(FieldName::Reason) value=reason />
                <div class="row">
                    <button class="btn primary">{text.mute}</button>
                </div>
            </form>
        </details>
    }
}
