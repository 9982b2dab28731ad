//! A list of grouped alerts. What the alerts of a group have in common is said once, above them.

use leptos::prelude::*;
use menagerie_model::{
    MyId, Timestamp,
    alerts::{Alert, Evidence},
};
use menagerie_view::alerts::{
    list::{AlertGroup, AlertList, AlertQuery, Grouping},
    page::AlertRow,
};

use super::{
    ListState,
    row::{alert_row, rule_title, subject},
};
use crate::{
    adaptations::erased,
    components::zoned_time,
    i18n::{messages, punctuation},
    ui::Pager,
};

/// Renders one page of a list. `page_field` selects the parameter that holds its number.
pub(super) fn alert_list(
    state: &ListState,
    list: &AlertList,
    page_field: fn(&mut AlertQuery) -> &mut String,
) -> AnyView {
    let url = |page: usize| {
        let mut query = state.query.clone();
        *page_field(&mut query) = page.to_string();
        state.href(&query).to_string()
    };
    let pages = list.total.div_ceil(AlertList::PAGE_SIZE);
    let previous = (list.page > 1).then(|| url(list.page - 1));
    let next = (list.page < pages).then(|| url(list.page + 1));
    let pager = (pages > 1)
        .then(|| view! { <Pager summary=format!("{} / {pages}", list.page) previous next /> });
    let groups = list
        .groups
        .iter()
        .filter_map(|group| alert_group(state, group, list.grouping))
        .collect_view();
    erased(view! {
        <div>{groups}</div>
        {pager}
    })
}

fn alert_group(state: &ListState, group: &AlertGroup, grouping: Grouping) -> Option<AnyView> {
    let text = messages();
    let window = &state.axis.window;
    let (first, _) = group.rows.first()?;
    let title = match grouping {
        Grouping::Rule => rule_title(first),
        Grouping::Scope => subject(&first.alert.scope),
        Grouping::Incident => {
            let from = group.rows.iter().map(|(row, _)| row.alert.since).min()?;
            let to = first.alert.resolved_at.unwrap_or(window.now);
            let href = state.axis.url(&window.around(from, to));
            erased(view! {
                <a href=href title=text.timeline.zoom_to_incident>
                    {zoned_time(window, from)}
                    " – "
                    {zoned_time(window, to)}
                </a>
            })
        }
    };
    // One rule can have several causes, each with its own advice.
    let mut causes: Vec<Cause<'_>> = Vec::new();
    for (row, myid) in &group.rows {
        let (fact, advice) = explain(&row.alert, *myid, window.now);
        let shows_advice = grouping == Grouping::Rule && row.alert.resolved_at.is_none();
        let advice = shows_advice.then_some(advice);
        let row = CauseRow { row, myid: *myid, fact };
        match causes.iter_mut().find(|cause| cause.advice == advice) {
            Some(cause) => cause.rows.push(row),
            None => causes.push(Cause { advice, rows: vec![row] }),
        }
    }
    let causes = causes.into_iter().map(|cause| cause.render(state, grouping)).collect_view();
    let count = (group.total > 1).then(
        || view! { <span class="dim">{(text.alerts.alert_count)(group.total as u64)}</span> },
    );
    Some(erased(view! {
        <div class="alert-group">
            <h3 class="row">{title}{count}</h3>
            {causes}
        </div>
    }))
}

/// The alerts of a group that have the same advice.
struct Cause<'a> {
    advice: Option<String>,
    rows: Vec<CauseRow<'a>>,
}

struct CauseRow<'a> {
    row: &'a AlertRow,
    myid: Option<MyId>,
    fact: String,
}

impl Cause<'_> {
    fn render(self, state: &ListState, grouping: Grouping) -> AnyView {
        let is_shared =
            self.rows.len() > 1 && self.rows.windows(2).all(|pair| pair[0].fact == pair[1].fact);
        let fact = match self.rows.first() {
            Some(first) if is_shared && !first.fact.is_empty() => Some(first.fact.clone()),
            _ => None,
        };
        let advice = self
            .advice
            .map(|advice| punctuation().join(&[messages().finding.advice_label, &advice]));
        let sentences = fact
            .into_iter()
            .chain(advice)
            .map(|sentence| view! { <p class="soft">{sentence}</p> })
            .collect_view();
        let rows = self.rows.into_iter().map(|CauseRow { row, myid, fact }| {
            alert_row(state, row, grouping, myid, (!is_shared).then_some(fact))
        });
        erased(view! {
            {sentences}
            <ul class="others">{rows.collect_view()}</ul>
        })
    }
}

/// Returns the fact and the advice. The fact names the member where notifications name its pod.
fn explain(alert: &Alert, myid: Option<MyId>, now: Timestamp) -> (String, String) {
    let mut alert = alert.clone();
    if let (Evidence::Number { pod, .. }, Some(myid)) = (&mut alert.evidence, myid) {
        *pod = (messages().timeline.member)(myid);
    }
    messages().explain_alert(&alert, alert.resolved_at.unwrap_or(now))
}
