//! The lists of retained backups and of restore results.

use leptos::prelude::*;
use menagerie_model::{
    backup::{Backup, BackupState, Restore, page::BackupsPage},
    znode::compare::CompareQuery,
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::counters_behind,
    ui::{Ago, Badge, Empty, IconName, Note, Panel, Shape},
};

#[component]
pub fn Kept(page: BackupsPage) -> impl IntoView {
    let w = &words().backups;
    if page.backups.is_empty() {
        let why = if page.schedule.is_some() { w.none_yet } else { w.off };
        return view! { <Empty icon=IconName::File title=w.none why/> }.into_any();
    }
    let rows = page.backups.iter().map(|one| backup(&page, one)).collect_view();
    view! { <Panel id="kept" title=w.kept><ul>{rows}</ul></Panel> }.into_any()
}

fn backup(page: &BackupsPage, backup: &Backup) -> AnyView {
    let w = &words().ensemble;
    let (file, at, now) = (routes::backup(&page.ensemble, backup.at).to_string(), backup.at, page.read_at);
    let file = (page.can_manage && backup.state == BackupState::Done)
        .then(|| view! { <a class="btn s" rel="external" download="" href=file>{w.download}</a> });
    let kept = backup.precedes_drop.then(|| view! { <p class="soft">{words().backups.precedes_drop}</p> });
    let said = backup.state.why().map_or_else(|| (w.backup_is)(backup), str::to_owned);
    view! {
        <li>
            {state(&backup.state, backup.is_complete())}
            <div><p>{at.exact()}<span class="dim">" · "<Ago at now/></span></p><p class="soft">{said}</p>{kept}</div>
            {file}
        </li>
    }
    .into_any()
}

/// The restores. Renders nothing if there are none.
#[component]
pub fn Restores(page: BackupsPage) -> impl IntoView {
    let rows: Vec<AnyView> = page.restores.iter().map(|(one, address)| restore(&page, one, address.clone())).collect();
    (!rows.is_empty()).then(|| view! { <Panel id="restores" title=words().backups.restores><ul>{rows}</ul></Panel> })
}

fn restore(page: &BackupsPage, restore: &Restore, address: Option<String>) -> AnyView {
    let w = &words().backups;
    let compare =
        routes::compare_znodes(&page.ensemble, &CompareQuery { with: restore.into.to_string(), ..CompareQuery::default() }).to_string();
    let is_done = restore.state == BackupState::Done;
    let switch = address.filter(|_| restore.is_identical() && restore.into != page.ensemble);
    let switch = switch.map(|address| view! { <p class="soft">{w.switch}" "<span class="mono">{address}</span></p> });
    let compare = (is_done && restore.into != page.ensemble).then(|| view! { <a class="btn s" href=compare>{w.compare}</a> });
    view! {
        <li>
            {state(&restore.state, restore.is_identical())}
            <div>
                <p><a href=routes::ensemble(&restore.into).to_string()>{restore.into.to_string()}</a><span class="dim">" · "<Ago at=restore.at now=page.read_at/></span></p>
                <p>{(w.result)(restore)}</p>
                <p class="soft">{(w.of)(&restore.backup_at.exact(), &restore.actor)}</p>
                {is_done.then(|| gaps(restore))}
                {switch}
                {compare}
            </div>
        </li>
    }
    .into_any()
}

fn gaps(restore: &Restore) -> AnyView {
    let (w, gaps) = (&words().backups, &restore.gaps);
    let sentences = [
        (gaps.denied > 0).then(|| (w.denied)(gaps.denied)),
        (gaps.substituted > 0).then(|| (w.substituted)(gaps.substituted)),
        (!gaps.has_counters).then(|| w.no_counters.to_owned()),
    ];
    let sentences = sentences.into_iter().flatten().map(|sentence| view! { <p>{sentence}</p> }).collect_view();
    let ledgers = restore.has_ledgers.then(|| view! { <Note shape=Shape::Warn what=w.ledgers[0] so=w.ledgers[1]/> });
    view! { {sentences}{counters_behind(&gaps.parents_behind, gaps.counters_behind)}{ledgers} }.into_any()
}

fn state(state: &BackupState, is_complete: bool) -> AnyView {
    let shape = match state {
        BackupState::Running => Shape::Busy,
        BackupState::Done if is_complete => Shape::Ok,
        BackupState::Done => Shape::Warn,
        BackupState::Failed { .. } => Shape::Down,
    };
    let w = &words().backups;
    let word = if shape == Shape::Warn { w.incomplete } else { (w.state)(state) };
    view! { <Badge shape word/> }.into_any()
}
