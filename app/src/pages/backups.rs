//! An ensemble's backups and restores. The page polls while one is running.

mod exact;
mod lists;
pub(super) mod past_znode;
mod rehearsals;
mod restore;
mod schedule;
mod stored;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_i18n::{number::thousands, time::Span};
use menagerie_model::{backups::BackupState, rehearsal::Rehearsal};
use menagerie_routes as routes;
use menagerie_routes::{RestoreQuery, RestoreTargetsQuery};
use menagerie_view::backups::{page::BackupsPage, schedule::ScheduleSettings};

use self::{
    exact::{exact_panels, restore_destination_form},
    lists::{BackupList, Restores},
    rehearsals::{RehearsalFormPanel, rehearsal_panel},
    restore::{emptied_note, restore_panel},
    schedule::SchedulePanel,
    stored::{assigned_form, earlier_forms, upload_form},
};
use crate::{
    adaptations::reactive,
    components::{PageTitle, figures, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{focus_page, subscribe_layout, use_clock, use_ensemble_name, use_form_error, use_query},
    ui::{FormErrorNote, Loaded, Note, Shape},
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const REHEARSAL_POLL_INTERVAL: Duration = Duration::from_secs(4);

#[component]
pub fn Backups() -> impl IntoView {
    let text = &messages().backups;
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_backups);
    subscribe_layout();
    provide_submit_input();
    let query = use_query::<RestoreQuery>();
    let target = RwSignal::new(query.get_untracked().into);
    Effect::new(move |_| {
        if query.get().restore.is_empty() {
            // This page stays when the user goes to another ensemble's backups.
            target.set(String::new());
        } else {
            focus_page();
        }
    });
    let refetch = Callback::new(move |()| page.refetch());
    let chosen = use_query::<RestoreTargetsQuery>();
    Effect::new(move |_| {
        if !chosen.get().point.is_empty() {
            focus_page();
        }
    });
    view! {
        <PageTitle text=text.title/>
        <div class="view backups-page">
            <h2 class="page-title">{text.title}</h2>
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &BackupsPage| Some(page.read_at) view=move |page| view! { <Body page refetch query chosen target/> }/>
        </div>
    }
}

#[component]
fn Body(
    page: BackupsPage,
    refetch: Callback<()>,
    query: Memo<RestoreQuery>,
    chosen: Memo<RestoreTargetsQuery>,
    target: RwSignal<String>,
) -> impl IntoView {
    let text = &messages().backups;
    let is_busy = page.is_busy();
    Effect::new(move |_| {
        if is_busy && let Ok(timer) = set_timeout_with_handle(move || refetch.run(()), POLL_INTERVAL) {
            on_cleanup(move || timer.clear());
        }
    });
    let is_rehearsing = page.rehearsals.all.first().is_some_and(Rehearsal::is_progressing);
    Effect::new(move |_| {
        // A rehearsal takes minutes and may start unasked, so it must not clear a form or fold a list that is in use.
        let refetch_if_idle = move || {
            if !matches!(
                document().query_selector(".backups-page :is(input, textarea, select):focus, .backups-page details[open]"),
                Ok(Some(_))
            ) {
                refetch.run(());
            }
        };
        if is_rehearsing && let Ok(timer) = set_interval_with_handle(refetch_if_idle, REHEARSAL_POLL_INTERVAL) {
            on_cleanup(move || timer.clear());
        }
    });
    let back_up = (page.can_manage && page.schedule.is_some() && !is_busy).then(|| {
        view! { <form method="post" action=routes::backups(&page.ensemble).to_string()><button class="btn primary">{text.back_up}</button></form> }
    });
    let back_up_exactly = (page.can_manage && page.exact.is_on && !is_busy).then(|| {
        let action = routes::back_up_exactly(&page.ensemble).to_string();
        view! { <form method="post" action=action><button class="btn">{messages().exact_backups.back_up}</button></form> }
    });
    let snapshot = (page.can_manage && page.has_snapshots).then(|| {
        view! { <form method="post" action=routes::take_snapshot(&page.ensemble).to_string() data-download=""><button class="btn">{text.snapshot}</button></form> }
    });
    let refresh =
        is_busy.then(|| view! { <a class="btn" rel="external" href=routes::backups(&page.ensemble).to_string()>{text.refresh}</a> });
    let schedule = page
        .schedule
        .map(ScheduleSettings::effective)
        .map(|schedule| view! { <span class="soft">{(text.schedule)(schedule.every_hours, schedule.keep)}</span> });
    let recreated = page.schedule.and_then(|settings| settings.earlier).map(|earlier| {
        let detail = (text.earlier_schedule)(earlier.every_hours, earlier.keep);
        view! { <Note shape=Shape::Warn title=text.choose_schedule detail/> }
    });
    let schedule_form =
        if page.can_manage { page.schedule.map(|settings| view! { <SchedulePanel name=page.ensemble.clone() settings/> }) } else { None };
    let restore_form = {
        let page = page.clone();
        reactive(move || {
            let at = query.get().restore;
            (page.can_manage && !at.is_empty()).then(|| restore_panel(&page, &at, target))
        })
    };
    let targets = {
        let page = page.clone();
        reactive(move || {
            Some(chosen.get())
                .filter(|chosen| page.can_manage && !chosen.point.is_empty())
                .map(|chosen| restore_destination_form(&page, chosen))
        })
    };
    // Without a store, the list of portable backups says how to get one.
    let exact = (page.schedule.is_some() || !page.exact.backups.is_empty()).then(|| exact_panels(&page));
    let rehearsals = page.exact.is_on.then(|| rehearsal_panel(&page));
    let rehearsal_form = (page.can_manage && page.exact.is_on)
        .then(|| view! { <RehearsalFormPanel name=page.ensemble.clone() schedule=page.rehearsals.schedule.clone()/> });
    let earlier = if page.earlier > 0 { Some(earlier_forms(&page)) } else { (page.assigned > 0).then(|| assigned_form(&page)) };
    let upload = page.exact.can_upload.then(|| upload_form(&page.ensemble));
    let has_forms = schedule_form.is_some() || rehearsal_form.is_some() || earlier.is_some() || upload.is_some();
    let forms = has_forms.then(|| view! { <div class="stack">{schedule_form}{rehearsal_form}{earlier}{upload}</div> });
    let emptied = emptied_note(&page);
    let summary = totals(&page);
    view! {
        {recreated}
        {emptied}
        {summary}
        <div class="row">{back_up}{back_up_exactly}{refresh}{snapshot}{schedule}</div>
        <div class="both">
            <div class="stack">{restore_form}{targets}<Restores page=page.clone()/>{exact}{rehearsals}<BackupList page/></div>
            {forms}
        </div>
    }
}

/// Sums up the finished backups, if there are any.
fn totals(page: &BackupsPage) -> Option<impl IntoView + use<>> {
    let text = messages();
    let done: Vec<_> = page.backups.iter().filter(|backup| backup.state == BackupState::Done).collect();
    let count = done.len() as u64;
    let exact = page.exact.backups.iter().filter(|backup| backup.is_done()).map(|backup| (backup.at, backup.bytes));
    let all: Vec<_> = done.iter().map(|backup| (backup.at, backup.bytes)).chain(exact).collect();
    let newest = all.iter().map(|(at, _)| *at).max()?;
    let bytes: u64 = all.iter().map(|(_, bytes)| bytes).sum();
    let proven_at = page.rehearsals.last_proven().map(|rehearsal| rehearsal.began_at);
    let read_at = page.read_at;
    let clock = use_clock();
    Some(reactive(move || {
        let ago = |at| (text.time.ago)(Span::between(at, clock.now(read_at)));
        let mut totals = vec![
            (text.backups.newest, ago(newest)),
            (text.backups.stored, thousands(count)),
            (text.backups.total_size, (text.znodes.bytes)(bytes)),
        ];
        totals.extend(proven_at.map(|at| (text.rehearsal.last_proven, ago(at))));
        figures(totals)
    }))
}
