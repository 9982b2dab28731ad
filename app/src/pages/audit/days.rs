//! Links to date ranges, exports and the verification of the hash chain.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    audit::{AuditQuery, CHAIN},
};
use menagerie_routes as routes;

use crate::i18n::words;

const DAY_MS: i64 = 86_400_000;

/// The row below the filters.
#[component]
pub fn Days(query: AuditQuery, can_check: bool, now: Timestamp) -> impl IntoView {
    let w = &words().audit;
    let f = &w.filter;
    let query = AuditQuery { before: String::new(), open: String::new(), ..query };
    let links = [(f.today, 0, 0), (f.yesterday, 1, 1), (f.week, 6, 0)].map(|(word, first, last)| {
        let days = AuditQuery { since: day(now, first), until: day(now, last), ..query.clone() };
        let is_chosen = days == query;
        view! { <a class="chip" href=routes::audit(&days).to_string() aria-current=is_chosen.then_some("true")>{word}</a> }
    });
    let check = AuditQuery { check: CHAIN.into(), ..query.clone() };
    let check = can_check.then(|| view! { <a class="btn plain s" href=routes::audit(&check).to_string()>{w.check}</a> });
    let file = |kind, word| view! { <a class="btn plain s" rel="external" download="" href=routes::audit_export(&query, kind).to_string()>{word}</a> };
    view! {
        <div class="filters">
            <nav class="row" aria-label=f.days>{links.into_iter().collect_view()}</nav>
            <div class="row end"><span class="dim">{w.export}</span>{file("csv", w.csv)}{file("jsonl", w.lines)}{check}</div>
        </div>
    }
}

/// Returns the UTC date `days_ago` days before `now`.
fn day(now: Timestamp, ago: i64) -> String {
    now.plus_ms(-ago * DAY_MS).rfc3339().chars().take(10).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utc_date_counts_days_back() {
        let now = Timestamp::from_ms(1_795_392_000_000);
        assert_eq!([0, 1, 6].map(|ago| day(now, ago)), ["2026-11-23", "2026-11-22", "2026-11-17"]);
    }
}
