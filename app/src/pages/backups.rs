//! An ensemble's backups and restores. The page polls while one is running.

mod answers;
mod choose;
mod exact;
mod lists;
mod mode;
pub(super) mod past_znode;
mod rehearsals;
mod restore;
mod schedule;
mod stored;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::{EnsembleKind, EnsembleName, Verb, rehearsal::Rehearsal};
use menagerie_routes as routes;
use menagerie_routes::RestoreQuery;
use menagerie_view::backups::{
    page::BackupsPage, protection::Protection, restore::RestoreChoice, schedule::ScheduleSettings,
};

use self::{
    answers::answers,
    choose::render_restore_choice,
    exact::exact_panels,
    lists::{BackupList, Restores},
    mode::render_mode_form,
    rehearsals::{RehearsalFormPanel, rehearsal_panel},
    restore::{emptied_note, restore_panel},
    schedule::SchedulePanel,
    stored::{assigned_form, earlier_forms, upload_form},
};
use crate::{
    adaptations::reactive,
    components::{PageTitle, provide_submit_input},
    i18n::{messages, punctuation},
    server_fns,
    state::{
        focus_page, subscribe_layout, use_ensemble_name, use_form_error, use_polling, use_query,
    },
    ui::{FormErrorNote, Loaded, Note, Shape},
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const SLOW_POLL_INTERVAL: Duration = Duration::from_secs(4);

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
        let RestoreQuery { restore, into } = query.get();
        // This page stays when the user goes to another ensemble's backups.
        target.set(into);
        if !restore.is_empty() {
            focus_page();
        }
    });
    let refetch = Callback::new(move |()| page.refetch());
    let chosen = use_query::<RestoreChoice>();
    Effect::new(move |_| {
        if chosen.with(RestoreChoice::is_open) {
            focus_page();
        }
    });
    view! {
        <PageTitle text=text.title />
        <div class="view backups-page">
            <h2 class="page-title">{text.title}</h2>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &BackupsPage| Some(page.read_at)
                view=move |page| view! { <Body page refetch query chosen target /> }
            />
        </div>
    }
}

#[component]
fn Body(
    page: BackupsPage,
    refetch: Callback<()>,
    query: Memo<RestoreQuery>,
    chosen: Memo<RestoreChoice>,
    target: RwSignal<String>,
) -> impl IntoView {
    let text = &messages().backups;
    let is_busy = page.is_busy();
    // A rehearsal takes minutes, and a backup may start unasked.
    let is_pending = page.rehearsals.all.first().is_some_and(Rehearsal::is_progressing)
        || page.protection() == Protection::Waiting;
    let interval =
        if is_busy { Some(POLL_INTERVAL) } else { is_pending.then_some(SLOW_POLL_INTERVAL) };
    if let Some(interval) = interval {
        use_polling(
            interval,
            ".backups-page :is(input, textarea, select):focus, .backups-page details[open], \
             .backups-page .choose",
            refetch,
        );
    }
    let snapshot = (page.can_manage && page.has_snapshots).then(|| {
        view! {
            <form
                method="post"
                action=routes::take_snapshot(&page.ensemble).to_string()
                data-download=""
            >
                <button class="btn">{text.snapshot}</button>
            </form>
        }
    });
    let move_link = (page.can_manage && has_own_tree(&page.ensemble)).then(|| {
        view! {
            <a
                class="btn"
                href=routes::moves::page(&page.ensemble, &Default::default()).to_string()
            >
                {text.move_title}
            </a>
        }
    });
    let refresh = is_busy.then(|| {
        view! {
            <a class="btn" rel="external" href=routes::backups(&page.ensemble).to_string()>
                {text.refresh}
            </a>
        }
    });
    let schedule = page.schedule.map(ScheduleSettings::effective).map(|schedule| {
        let summary = (text.schedule)(schedule.every_hours, schedule.keep);
        view! { <span class="soft">{summary}</span> }
    });
    let recreated = page.schedule.and_then(|settings| settings.earlier).map(|earlier| {
        let detail = (text.earlier_schedule)(earlier.every_hours, earlier.keep);
        view! { <Note shape=Shape::Warn title=text.choose_schedule detail /> }
    });
    let schedule_form = if page.can_manage {
        page.schedule
            .map(|settings| view! { <SchedulePanel name=page.ensemble.clone() settings /> })
    } else {
        None
    };
    let restore_form = {
        let page = page.clone();
        reactive(move || {
            let at = query.get().restore;
            (page.can_manage && !at.is_empty()).then(|| restore_panel(&page, &at, target))
        })
    };
    let choice = {
        let page = page.clone();
        reactive(move || {
            let choice = chosen.get();
            (page.can_restore && choice.is_open()).then(|| render_restore_choice(&page, choice))
        })
    };
    let exact = exact_panels(&page);
    let mode = page
        .coverage
        .as_ref()
        .filter(|coverage| page.can_manage && coverage.has_storage && !coverage.is_fixed);
    let mode = mode.map(|coverage| render_mode_form(&page.ensemble, coverage));
    let locked = (!page.can_restore).then(|| {
        let href = routes::explain_access(Verb::Admin, &page.ensemble.to_string()).to_string();
        view! {
            <span class="soft">
                {messages().protection.needs_admin}{punctuation().space}
                <a href=href>{messages().roles.request}</a>
            </span>
        }
    });
    let rehearsals = page.exact.is_on.then(|| rehearsal_panel(&page));
    let rehearsal_form = (page.can_manage && page.exact.is_on).then(|| {
        view! {
            <RehearsalFormPanel
                name=page.ensemble.clone()
                schedule=page.rehearsals.schedule.clone()
            />
        }
    });
    let earlier = if page.earlier > 0 {
        Some(earlier_forms(&page))
    } else {
        (page.assigned > 0).then(|| assigned_form(&page))
    };
    let upload = (page.exact.can_upload && has_own_tree(&page.ensemble))
        .then(|| upload_form(&page.ensemble));
    let has_forms = mode.is_some()
        || schedule_form.is_some()
        || rehearsal_form.is_some()
        || earlier.is_some()
        || upload.is_some();
    let forms = has_forms.then(|| {
        view! { <div class="stack">{mode}{schedule_form}{rehearsal_form}{earlier}{upload}</div> }
    });
    let emptied = emptied_note(&page);
    let summary = answers(&page);
    view! {
        {recreated}
        {emptied}
        {summary}
        {choice}
        {restore_form}
        <div class="row">{refresh}{snapshot}{move_link}{schedule}{locked}</div>
        <div class="both">
            <div class="stack">
                <Restores page=page.clone() />
                {exact}
                {rehearsals}
                <BackupList page />
            </div>
            {forms}
        </div>
    }
}

/// Returns whether the whole tree is the ensemble's, so that it can be moved or replaced.
fn has_own_tree(name: &EnsembleName) -> bool {
    match name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::ByAddress => true,
        EnsembleKind::Tenant => false,
    }
}
