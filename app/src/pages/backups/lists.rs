//! The lists of retained backups and of restore results.

use leptos::prelude::*;
use menagerie_model::{
    backup::{Backup, BackupState, Restore, page::BackupsPage},
    znode::compare::CompareQuery,
};
use menagerie_routes as routes;

use crate::{
    components::counters_behind,
    i18n::messages,
    ui::{Ago, Badge, Empty, IconName, Note, Panel, Shape},
};

#[component]
pub fn BackupList(page: BackupsPage) -> impl IntoView {
    let text = &messages().backups;
    if page.backups.is_empty() {
        let detail = if page.schedule.is_some() { text.none_yet } else { text.disabled };
        return view! { <Empty icon=IconName::File title=text.none detail/> }.into_any();
    }
    let rows = page.backups.iter().map(|backup| backup_row(&page, backup)).collect_view();
    view! { <Panel id="kept" title=text.stored><ul>{rows}</ul></Panel> }.into_any()
}

fn backup_row(page: &BackupsPage, backup: &Backup) -> AnyView {
    let text = &messages().ensemble;
    let file = routes::backup(&page.ensemble, backup.at).to_string();
    let at = backup.at;
    let now = page.read_at;
    let file = (page.can_manage && backup.state == BackupState::Done)
        .then(|| view! { <a class="btn s" rel="external" download="" href=file>{text.download}</a> });
    let retention_note = backup.precedes_drop.then(|| view! { <p class="soft">{messages().backups.precedes_drop}</p> });
    let summary = backup.state.failure_reason().map_or_else(|| (text.backup_text)(backup), str::to_owned);
    view! {
        <li>
            {state_badge(&backup.state, backup.is_complete())}
            <div><p>{at.format_utc()}<span class="dim">" · "<Ago at now/></span></p><p class="soft">{summary}</p>{retention_note}</div>
            {file}
        </li>
    }
    .into_any()
}

/// The restores. Renders nothing if there are none.
#[component]
pub fn Restores(page: BackupsPage) -> impl IntoView {
    let rows: Vec<AnyView> = page.restores.iter().map(|(restore, address)| restore_row(&page, restore, address.clone())).collect();
    (!rows.is_empty()).then(|| view! { <Panel id="restores" title=messages().backups.restores><ul>{rows}</ul></Panel> })
}

fn restore_row(page: &BackupsPage, restore: &Restore, address: Option<String>) -> AnyView {
    let text = &messages().backups;
    let compare =
        routes::compare_znodes(&page.ensemble, &CompareQuery { with: restore.into.to_string(), ..CompareQuery::default() }).to_string();
    let is_done = restore.state == BackupState::Done;
    let switch_hint = address.filter(|_| restore.is_identical() && restore.into != page.ensemble);
    let switch_hint = switch_hint.map(|address| view! { <p class="soft">{text.switch_hint}" "<span class="mono">{address}</span></p> });
    let compare = (is_done && restore.into != page.ensemble).then(|| view! { <a class="btn s" href=compare>{text.compare}</a> });
    view! {
        <li>
            {state_badge(&restore.state, restore.is_identical())}
            <div>
                <p><a href=routes::ensemble(&restore.into).to_string()>{restore.into.to_string()}</a><span class="dim">" · "<Ago at=restore.at now=page.read_at/></span></p>
                <p>{(text.result)(restore)}</p>
                <p class="soft">{(text.restore_summary)(&restore.backup_at.format_utc(), &restore.actor)}</p>
                {is_done.then(|| gap_notes(restore))}
                {switch_hint}
                {compare}
            </div>
        </li>
    }
    .into_any()
}

fn gap_notes(restore: &Restore) -> AnyView {
    let text = &messages().backups;
    let gaps = &restore.gaps;
    let sentences = [
        (gaps.denied > 0).then(|| (text.denied)(gaps.denied)),
        (gaps.substituted > 0).then(|| (text.substituted)(gaps.substituted)),
        (!gaps.has_counters).then(|| text.no_counters.to_owned()),
    ];
    let sentences = sentences.into_iter().flatten().map(|sentence| view! { <p>{sentence}</p> }).collect_view();
    let ledgers =
        restore.has_ledgers.then(|| view! { <Note shape=Shape::Warn title=text.bookkeeper_warning[0] detail=text.bookkeeper_warning[1]/> });
    view! { {sentences}{counters_behind(&gaps.parents_behind, gaps.counters_behind)}{ledgers} }.into_any()
}

fn state_badge(state: &BackupState, is_complete: bool) -> AnyView {
    let shape = match state {
        BackupState::Running => Shape::Busy,
        BackupState::Done if is_complete => Shape::Ok,
        BackupState::Done => Shape::Warn,
        BackupState::Failed { .. } => Shape::Down,
    };
    let text = &messages().backups;
    let label = if shape == Shape::Warn { text.incomplete } else { (text.state)(state) };
    view! { <Badge shape label/> }.into_any()
}
