//! An ensemble's history: roles and metrics over time, events, and its state at any chosen time.

mod chart;
mod controls;
mod entries;
mod geometry;
mod plot;
mod roles;
mod then;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    ensemble::timeline::{TimelinePage, TimelineQuery},
};
use menagerie_routes as routes;

use self::{chart::Charts, controls::Controls, entries::EntryList, roles::Roles, then::AsItWas};
use crate::{
    i18n::words,
    parts::{EnsembleHeading, PageTitle},
    server_fns,
    state::{every, follow_panel, use_ensemble_name, use_query},
    ui::{Empty, IconName, Loaded, Note, Panel, Shape, drawn},
};

const LOOK: Duration = Duration::from_secs(15);

/// The state that this page's components share.
#[derive(Clone, Copy)]
struct Shown {
    page: StoredValue<TimelinePage>,
    range: StoredValue<String>,
    /// The index of the point under the pointer, shared by all charts.
    cursor: RwSignal<Option<usize>>,
}

impl Shown {
    /// Returns this page's URL for another time.
    fn link(self, at: Option<Timestamp>) -> String {
        let query =
            TimelineQuery { range: self.range.get_value(), at: at.map(Timestamp::rfc3339).unwrap_or_default(), before: String::new() };
        self.page.with_value(|page| routes::timeline(&page.ensemble, &query).to_string())
    }
}

#[component]
pub fn Timeline() -> impl IntoView {
    let w = &words().timeline;
    let (name, query) = (use_ensemble_name(), use_query::<TimelineQuery>());
    let page = server_fns::ask(move || (name.get(), query.get()), |(name, query)| server_fns::get_timeline(name, query));
    follow_panel();
    every(LOOK, move || {
        let is_in_use = matches!(document().query_selector(".past :is(a:hover, :focus-visible)"), Ok(Some(_)));
        if !is_in_use && query.with_untracked(|query| query.at.is_empty() && query.before.is_empty()) {
            page.refetch();
        }
    });
    view! {
        <PageTitle text=w.title/>
        <div class="view timeline-page">
            <EnsembleHeading title=w.title name/>
            {drawn(move || view! { <Controls name=name.get() query=query.get()/> })}
            <Loaded resource=page now=|page: &TimelinePage| Some(page.now) view=move |page| view! { <Body page query=query.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: TimelinePage, query: TimelineQuery) -> impl IntoView {
    let w = &words().timeline;
    let shown = Shown { page: StoredValue::new(page.clone()), range: StoredValue::new(query.range.clone()), cursor: RwSignal::new(None) };
    let older = page.entries.older.map(|before| {
        let href = routes::timeline(&page.ensemble, &TimelineQuery { before: before.rfc3339(), ..query });
        view! { <p class="more"><a href=format!("{href}#entries")>{w.older}</a></p> }
    });
    let charts = match page.series.lines.is_empty() {
        true => view! { <Empty icon=IconName::Info title=w.no_numbers why=w.no_numbers_why/> }.into_any(),
        false => view! { <Roles shown/><Charts shown/> }.into_any(),
    };
    view! {
        <div class="stack gap past">
            {(!page.is_recording).then(|| view! { <Note shape=Shape::Stopped what=w.off so=w.off_so/> })}
            {page.lacks_prometheus.then(|| view! { <Note shape=Shape::Unknown what=w.lacks_prometheus so=""/> })}
            {page.then.map(|then| view! { <AsItWas shown then/> })}
            <section class="panel">{charts}</section>
            <Panel id="entries" title=w.entries><EntryList shown entries=page.entries.items/>{older}</Panel>
        </div>
    }
}
