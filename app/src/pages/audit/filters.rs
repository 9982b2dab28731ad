//! Filters by user, ensemble, action, result and time. The form uses GET, so every result has a URL.

use leptos::prelude::*;
use leptos_router::components::Form;
use menagerie_model::audit::{AuditAction, AuditQuery, AuditResult};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Icon, IconName},
};

#[component]
pub fn Filters(query: AuditQuery) -> impl IntoView {
    let f = &words().audit.filter;
    let actions = AuditAction::ALL.map(|action| (action.key(), (words().audit.action)(action)));
    let results = AuditResult::ALL.map(|result| (result.key(), (words().audit.result)(result)));
    let everything = routes::audit(&AuditQuery::default()).to_string();
    view! {
        <Form method="GET" action=routes::audit(&AuditQuery::default()).to_string() attr:class="filters" attr:role="search">
            <label class="find">
                <Icon name=IconName::Search/>
                <span class="vh">{f.person}</span>
                <input class="in" type="search" name="actor" placeholder=f.person value=query.actor/>
            </label>
            <label><span class="vh">{f.ensemble}</span><input class="in s" name="ensemble" placeholder=f.ensemble value=query.ensemble/></label>
            <Pick name="action" label=f.action chosen=query.action options=actions.to_vec()/>
            <Pick name="result" label=f.result chosen=query.result options=results.to_vec()/>
            <Time name="since" label=f.since value=field(&query.since, "00:00")/>
            <Time name="until" label=f.until value=field(&query.until, "23:59")/>
            <button class="btn s">{f.apply}</button>
            <a class="btn plain s" href=everything>{f.clear}</a>
        </Form>
    }
}

#[component]
fn Pick(name: &'static str, label: &'static str, chosen: String, options: Vec<(&'static str, &'static str)>) -> impl IntoView {
    let any = format!("{label}: {}", words().audit.filter.any);
    let options =
        options.into_iter().map(|(value, word)| view! { <option value=value selected=value == chosen>{word}</option> }).collect_view();
    view! {
        <label>
            <span class="vh">{label}</span>
            <select class="in s" name=name><option value="">{any}</option>{options}</select>
        </label>
    }
}

/// A native date and time input.
#[component]
fn Time(name: &'static str, label: &'static str, value: String) -> impl IntoView {
    view! {
        <label class="when" title=words().audit.filter.time_hint>
            <span>{label}</span>
            <input class="in s" type="datetime-local" name=name value=value/>
        </label>
    }
}

/// Converts a time from the URL to a `datetime-local` value: to the minute, without a zone. A plain date gets `default_time`.
fn field(typed: &str, of_day: &str) -> String {
    let typed = typed.trim();
    match typed.len() {
        10 => format!("{typed}T{of_day}"),
        _ => typed.strip_suffix('Z').and_then(|utc| utc.get(..16)).unwrap_or(typed).to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::field;

    #[test]
    fn url_time_converts_to_datetime_local() {
        let shown = ["", "2026-11-23", "2026-11-23T14:00", "2026-11-23T14:00:17Z"].map(|typed| field(typed, "23:59"));
        assert_eq!(shown, ["", "2026-11-23T23:59", "2026-11-23T14:00", "2026-11-23T14:00"]);
    }
}
