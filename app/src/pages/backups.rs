//! An ensemble's backups and restores. The page polls while one is running.

mod lists;
mod restore;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::backup::page::BackupsPage;
use menagerie_routes as routes;

use self::{
    lists::{BackupList, Restores},
    restore::RestorePanel,
};
use crate::{
    components::{EnsembleHeading, PageTitle},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error},
    ui::{FormErrorNote, Loaded, reactive},
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

#[component]
pub fn Backups() -> impl IntoView {
    let text = &messages().backups;
    let (name, form_error) = (use_ensemble_name(), use_form_error());
    let page = server_fns::page_resource(move || name.get(), server_fns::get_backups);
    subscribe_layout();
    let refetch = Callback::new(move |()| page.refetch());
    view! {
        <PageTitle text=text.title/>
        <div class="view backups-page">
            <EnsembleHeading title=text.title name/>
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &BackupsPage| Some(page.read_at) view=move |page| view! { <Body page refetch/> }/>
        </div>
    }
}

#[component]
fn Body(page: BackupsPage, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().backups;
    let is_busy = page.is_busy();
    Effect::new(move |_| {
        if is_busy && let Ok(timer) = set_timeout_with_handle(move || refetch.run(()), POLL_INTERVAL) {
            on_cleanup(move || timer.clear());
        }
    });
    let button = |is_possible: bool, url: routes::Href, label: &'static str| {
        (page.can_manage && is_possible)
            .then(|| view! { <form method="post" action=url.to_string()><button class="btn">{label}</button></form> })
    };
    let back_up = button(page.schedule.is_some() && !is_busy, routes::backups(&page.ensemble), text.back_up);
    let snapshot = button(page.has_snapshots, routes::take_snapshot(&page.ensemble), text.snapshot);
    let refresh =
        is_busy.then(|| view! { <a class="btn" rel="external" href=routes::backups(&page.ensemble).to_string()>{text.refresh}</a> });
    let schedule = page.schedule.map(|(hours, retained)| view! { <span class="soft">{(text.schedule)(hours, retained)}</span> });
    view! {
        <div class="row">{back_up}{refresh}{snapshot}{schedule}</div>
        <div class="both">
            <div class="stack"><Restores page=page.clone()/><BackupList page=page.clone()/></div>
            {page.can_manage.then(|| view! { <RestorePanel page/> })}
        </div>
    }
}
