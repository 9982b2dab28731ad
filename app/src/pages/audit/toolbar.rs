//! Links to date ranges, exports and the verification of the hash chain.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    audit::{AuditQuery, VERIFY_CHAIN},
};
use menagerie_routes as routes;

use crate::i18n::messages;

const DAY_MS: i64 = 86_400_000;

/// The row below the filters.
#[component]
pub fn Toolbar(query: AuditQuery, can_check: bool, now: Timestamp) -> impl IntoView {
    let text = &messages().audit;
    let filter_text = &text.filter;
    let query = AuditQuery { before: String::new(), open: String::new(), ..query };
    let links = [(filter_text.today, 0, 0), (filter_text.yesterday, 1, 1), (filter_text.week, 6, 0)].map(|(label, first, last)| {
        let days = AuditQuery { since: utc_date(now, first), until: utc_date(now, last), ..query.clone() };
        let is_selected = days == query;
        view! { <a class="chip" href=routes::audit(&days).to_string() aria-current=is_selected.then_some("true")>{label}</a> }
    });
    let check = AuditQuery { check: VERIFY_CHAIN.into(), ..query.clone() };
    let check = can_check.then(|| view! { <a class="btn plain s" href=routes::audit(&check).to_string()>{text.verify}</a> });
    let export_link = |kind, label| view! { <a class="btn plain s" rel="external" download="" href=routes::audit_export(&query, kind).to_string()>{label}</a> };
    view! {
        <div class="filters">
            <nav class="row" aria-label=filter_text.days>{links.into_iter().collect_view()}</nav>
            <div class="row end"><span class="dim">{text.export}</span>{export_link("csv", text.csv)}{export_link("jsonl", text.json_lines)}{check}</div>
        </div>
    }
}

/// Returns the UTC date `days_ago` days before `now`.
fn utc_date(now: Timestamp, days_ago: i64) -> String {
    now.plus_ms(-days_ago * DAY_MS).rfc3339().chars().take(10).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utc_date_counts_days_back() {
        let now = Timestamp::from_ms(1_795_392_000_000);
        assert_eq!([0, 1, 6].map(|days_ago| utc_date(now, days_ago)), ["2026-11-23", "2026-11-22", "2026-11-17"]);
    }
}
