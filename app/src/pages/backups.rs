//! An ensemble's backups and restores. The page polls while one is running.

mod lists;
mod restore;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::backup::page::BackupsPage;
use menagerie_routes as routes;

use self::{
    lists::{Kept, Restores},
    restore::RestorePanel,
};
use crate::{
    i18n::words,
    parts::{EnsembleHeading, PageTitle},
    server_fns,
    state::{follow_panel, use_ensemble_name, use_returned},
    ui::{Loaded, ReturnedProblem, drawn},
};

const LOOK: Duration = Duration::from_secs(1);

#[component]
pub fn Backups() -> impl IntoView {
    let w = &words().backups;
    let (name, returned) = (use_ensemble_name(), use_returned());
    let page = server_fns::ask(move || name.get(), server_fns::get_backups);
    follow_panel();
    let again = Callback::new(move |()| page.refetch());
    view! {
        <PageTitle text=w.title/>
        <div class="view backups-page">
            <EnsembleHeading title=w.title name/>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|page: &BackupsPage| Some(page.read_at) view=move |page| view! { <Body page again/> }/>
        </div>
    }
}

#[component]
fn Body(page: BackupsPage, again: Callback<()>) -> impl IntoView {
    let w = &words().backups;
    let is_busy = page.is_busy();
    Effect::new(move |_| {
        if is_busy && let Ok(timer) = set_timeout_with_handle(move || again.run(()), LOOK) {
            on_cleanup(move || timer.clear());
        }
    });
    let button = |is_possible: bool, to: routes::Address, label: &'static str| {
        (page.can_manage && is_possible)
            .then(|| view! { <form method="post" action=to.to_string()><button class="btn">{label}</button></form> })
    };
    let back_up = button(page.schedule.is_some() && !is_busy, routes::backups(&page.ensemble), w.back_up);
    let snapshot = button(page.has_snapshots, routes::take_snapshot(&page.ensemble), w.snapshot);
    let refresh = is_busy.then(|| view! { <a class="btn" rel="external" href=routes::backups(&page.ensemble).to_string()>{w.refresh}</a> });
    let schedule = page.schedule.map(|(hours, kept)| view! { <span class="soft">{(w.schedule)(hours, kept)}</span> });
    view! {
        <div class="row">{back_up}{refresh}{snapshot}{schedule}</div>
        <div class="both">
            <div class="stack"><Restores page=page.clone()/><Kept page=page.clone()/></div>
            {page.can_manage.then(|| view! { <RestorePanel page/> })}
        </div>
    }
}
