//! The lists of retained backups and of restore results.

use leptos::prelude::*;
use menagerie_model::backups::{Backup, BackupState, Restore};
use menagerie_routes as routes;
use menagerie_routes::ListQuery;
use menagerie_view::{backups::page::BackupsPage, znodes::compare::CompareQuery};

use super::choose::restore_link;
use crate::{
    adaptations::reactive,
    components::{counters_behind, paginate},
    i18n::{messages, punctuation},
    state::use_query,
    ui::{Ago, Badge, Note, Panel, Shape},
};

#[component]
pub fn BackupList(page: BackupsPage) -> impl IntoView {
    let text = &messages().backups;
    if page.backups.is_empty() {
        return ().into_any();
    }
    let list = use_query::<ListQuery>();
    let content = reactive(move || {
        let (shown, pager) = paginate(&page.backups, &routes::backups(&page.ensemble), &list.get());
        let rows: Vec<_> = shown.iter().map(|backup| backup_row(&page, backup)).collect();
        view! {
            <ul>{rows}</ul>
            {pager}
        }
    });
    view! {
        <Panel id="kept" title=text.stored>
            {content}
        </Panel>
    }
    .into_any()
}

fn backup_row(page: &BackupsPage, backup: &Backup) -> AnyView {
    let text = &messages().ensemble;
    let file = routes::backup(&page.ensemble, backup.at).to_string();
    let at = backup.at;
    let now = page.read_at;
    let actions = (page.can_restore && backup.state == BackupState::Done).then(|| {
        view! {
            <span class="row">
                {restore_link(page, at)} <a class="btn s" rel="external" download="" href=file>
                    {text.download}
                </a>
            </span>
        }
    });
    let retention_note = backup
        .precedes_drop
        .then(|| view! { <p class="soft">{messages().backups.precedes_drop}</p> });
    let summary =
        backup.state.failure_reason().map_or_else(|| (text.backup_text)(backup), str::to_owned);
    view! {
        <li>
            {state_badge(&backup.state, backup.is_complete())} <div>
                <p>{at.format_utc()}<span class="dim">" · "<Ago at now /></span></p>
                <p class="soft">{summary}</p>
                {retention_note}
            </div> {actions} {progress_bar(&backup.state)}
        </li>
    }
    .into_any()
}

/// The restores. Renders nothing if there are none.
#[component]
pub fn Restores(page: BackupsPage) -> impl IntoView {
    let rows: Vec<AnyView> = page
        .restores
        .iter()
        .map(|(restore, address)| restore_row(&page, restore, address.clone()))
        .collect();
    (!rows.is_empty()).then(|| {
        view! {
            <Panel id="restores" title=messages().backups.restores>
                <ul>{rows}</ul>
            </Panel>
        }
    })
}

fn restore_row(page: &BackupsPage, restore: &Restore, address: Option<String>) -> AnyView {
    let text = &messages().backups;
    let compare = routes::compare_znodes(
        &page.ensemble,
        &CompareQuery { with: restore.into.to_string(), ..CompareQuery::default() },
    )
    .to_string();
    let is_done = restore.state == BackupState::Done;
    let switch_hint =
        if restore.is_identical() && restore.into != page.ensemble { address } else { None };
    let switch_hint = switch_hint.map(|address| {
        view! {
            <p class="soft">
                {text.switch_hint}{punctuation().space}<span class="mono">{address}</span>
            </p>
        }
    });
    let compare = (is_done && restore.into != page.ensemble).then(|| {
        view! {
            <a class="btn s" href=compare>
                {text.compare}
            </a>
        }
    });
    view! {
        <li>
            {state_badge(&restore.state, restore.is_identical())} <div>
                <p>
                    <a href=routes::ensemble(&restore.into)
                        .to_string()>{restore.into.to_string()}</a>
                    <span class="dim">" · "<Ago at=restore.at now=page.read_at /></span>
                </p>
                <p>{(text.result)(restore)}</p>
                <p class="soft">
                    {(text.restore_summary)(&restore.backup_at.format_utc(), &restore.actor)}
                </p>
                {is_done.then(|| gap_notes(restore))}
                {switch_hint}
                {compare}
            </div> {operation_link(restore)}
        </li>
    }
    .into_any()
}

fn operation_link(restore: &Restore) -> Option<AnyView> {
    let text = &messages().rehearsal;
    let href = routes::operation(restore.operation.as_ref()?).to_string();
    let label = if restore.state == BackupState::Running { text.follow } else { text.details };
    let link = view! {
        <a class="btn s" href=href>
            {label}
        </a>
    };
    Some(link.into_any())
}

pub fn progress_bar(state: &BackupState) -> Option<AnyView> {
    let label = (messages().backups.state)(state);
    (*state == BackupState::Running)
        .then(|| view! { <progress aria-label=label></progress> }.into_any())
}

fn gap_notes(restore: &Restore) -> AnyView {
    let text = &messages().backups;
    let gaps = &restore.gaps;
    let sentences = [
        (gaps.denied > 0).then(|| (text.denied)(gaps.denied)),
        (gaps.substituted > 0).then(|| (text.substituted)(gaps.substituted)),
        (!gaps.has_counters).then(|| text.no_counters.to_owned()),
    ];
    let sentences =
        sentences.into_iter().flatten().map(|sentence| view! { <p>{sentence}</p> }).collect_view();
    let ledgers = restore.has_ledgers.then(|| {
        view! {
            <Note
                shape=Shape::Warn
                title=text.bookkeeper_warning.title
                detail=text.bookkeeper_warning.detail
            />
        }
    });
    view! {
        {sentences}
        {counters_behind(&gaps.parents_behind, gaps.counters_behind)}
        {ledgers}
    }
    .into_any()
}

pub fn state_badge(state: &BackupState, is_complete: bool) -> AnyView {
    let shape = match state {
        BackupState::Running => Shape::Busy,
        BackupState::Done if is_complete => Shape::Ok,
        BackupState::Done => Shape::Warn,
        BackupState::Failed { .. } => Shape::Down,
    };
    let text = &messages().backups;
    let label = if shape == Shape::Warn { text.incomplete } else { (text.state)(state) };
    view! { <Badge shape label /> }.into_any()
}
