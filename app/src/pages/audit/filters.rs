//! Filters by user, ensemble, action, result and time. The form uses GET, so every result has a
//! URL.

use leptos::prelude::*;
use leptos_router::components::Form;
use menagerie_model::{
    IntoEnumIterator,
    audit::{AuditAction, AuditQuery, AuditResult},
};
use menagerie_view::fleet::search::NameKind;

use super::list_url;
use crate::{
    components::KnownNames,
    i18n::{messages, punctuation},
    state::use_frame,
    ui::{Icon, IconName},
};

#[component]
pub fn Filters(query: AuditQuery) -> impl IntoView {
    let text = &messages().audit.filter;
    let actions =
        AuditAction::ALL.map(|action| (action.into_str(), (messages().audit.action)(action)));
    let results = AuditResult::iter()
        .map(|result| (result.into_str(), (messages().audit.result)(result)))
        .collect::<Vec<_>>();
    let is_framed = use_frame().is_some();
    let clear_url = list_url(&AuditQuery::default()).to_string();
    view! {
        <Form
            method="GET"
            action=list_url(&AuditQuery::default()).to_string()
            attr:class="filters"
            attr:role="search"
        >
            <label class="find">
                <Icon name=IconName::Search />
                <span class="vh">{text.user}</span>
                <input
                    class="in"
                    type="search"
                    name="actor"
                    list="known-users"
                    placeholder=text.user
                    value=query.actor
                />
            </label>
            <label hidden=is_framed>
                <span class="vh">{text.ensemble}</span>
                <input
                    class="in s"
                    name="ensemble"
                    list="known-ensembles"
                    placeholder=text.ensemble
                    value=query.ensemble
                />
            </label>
            <FilterSelect
                name="action"
                label=text.action
                selected=query.action
                options=actions.to_vec()
            />
            <FilterSelect name="result" label=text.result selected=query.result options=results />
            <TimeInput
                name="since"
                label=text.since
                value=to_datetime_local(&query.since, "00:00")
            />
            <TimeInput
                name="until"
                label=text.until
                value=to_datetime_local(&query.until, "23:59")
            />
            <button class="btn s">{text.apply}</button>
            <a class="btn plain s" href=clear_url>
                {text.clear}
            </a>
            <KnownNames id="known-users" kind=NameKind::User />
            <KnownNames id="known-ensembles" kind=NameKind::Ensemble />
        </Form>
    }
}

#[component]
fn FilterSelect(
    name: &'static str,
    label: &'static str,
    selected: String,
    options: Vec<(&'static str, &'static str)>,
) -> impl IntoView {
    let any = [label, messages().audit.filter.any].join(punctuation().colon);
    let options = options
        .into_iter()
        .map(|(value, option_label)| {
            view! {
                <option value=value selected=value == selected>
                    {option_label}
                </option>
            }
        })
        .collect_view();
    view! {
        <label>
            <span class="vh">{label}</span>
            <select class="in s" name=name>
                <option value="">{any}</option>
                {options}
            </select>
        </label>
    }
}

/// A native date and time input.
#[component]
fn TimeInput(name: &'static str, label: &'static str, value: String) -> impl IntoView {
    view! {
        <label class="when" title=messages().audit.filter.time_hint>
            <span>{label}</span>
            <input class="in s" type="datetime-local" name=name value=value />
        </label>
    }
}

/// Converts a time from the URL to a `datetime-local` value: to the minute, without a zone. A plain
/// date gets `default_time`.
fn to_datetime_local(input: &str, default_time: &str) -> String {
    let input = input.trim();
    match input.len() {
        10 => format!("{input}T{default_time}"),
        _ => input.strip_suffix('Z').and_then(|utc| utc.get(..16)).unwrap_or(input).to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::to_datetime_local;

    #[test]
    fn url_time_converts_to_datetime_local() {
        let values = ["", "2026-11-23", "2026-11-23T14:00", "2026-11-23T14:00:17Z"]
            .map(|input| to_datetime_local(input, "23:59"));
        assert_eq!(values, ["", "2026-11-23T23:59", "2026-11-23T14:00", "2026-11-23T14:00"]);
    }
}
