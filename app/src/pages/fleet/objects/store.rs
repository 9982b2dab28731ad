//! The backups of deleted ensembles, and the scans that find more of them in the store.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    backups::{BackupState, stored::StoreScan},
};
use menagerie_routes as routes;
use menagerie_view::backups::stored::{EarlierBackups, StoreOverview};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Ago, Badge, Field, Panel, Shape},
};

pub fn store_overview(StoreOverview { earlier, scans }: StoreOverview, now: Timestamp) -> AnyView {
    let text = &messages().stored_backups;
    let none = earlier.is_empty().then(|| view! { <p class="body soft">{text.none}</p> });
    let rows: Vec<AnyView> = earlier.iter().map(earlier_row).collect();
    let scans = scans.map(|scans| {
        let rows: Vec<AnyView> = scans.into_iter().map(|scan| scan_row(scan, now)).collect();
        view! {
            <Panel id="scans" title=text.scan_title note=text.scan_hint>
                <ul class="others">{rows}</ul>
                <form
                    class="body stack tight"
                    method="post"
                    action=routes::scan_backup_store().to_string()
                >
                    <Field name="scope" label=text.scope value="*" hint=text.scope_hint />
                    <div class="row">
                        <button class="btn">{text.scan}</button>
                    </div>
                </form>
            </Panel>
        }
    });
    erased(view! {
        <Panel id="earlier" title=text.title note=text.hint>
            {none}
            <ul class="others">{rows}</ul>
        </Panel>
        {scans}
    })
}

fn earlier_row(earlier: &EarlierBackups) -> AnyView {
    let text = &messages().stored_backups;
    let doubt = earlier.may_still_run.then(|| view! { <p class="soft">{text.may_still_run}</p> });
    erased(view! {
        <li>
            <div>
                <strong>{earlier.name.to_string()}</strong>
                <p class="soft">{(text.summary)(earlier)}</p>
                {doubt}
            </div>
            <div class="row">
                <a class="btn s" href=routes::backups(&earlier.name).to_string()>
                    {text.open}
                </a>
            </div>
        </li>
    })
}

fn scan_row(scan: StoreScan, now: Timestamp) -> AnyView {
    let shape = match scan.state {
        BackupState::Running => Shape::Busy,
        BackupState::Done if scan.skipped == 0 => Shape::Ok,
        BackupState::Done => Shape::Warn,
        BackupState::Failed { .. } => Shape::Down,
    };
    let label = (messages().backups.state)(&scan.state);
    let result = (messages().stored_backups.scan_result)(&scan);
    let problems = scan.state.failure_reason().map(str::to_owned).into_iter().chain(scan.problems);
    let problems = problems.map(|problem| view! { <p class="soft">{problem}</p> }).collect_view();
    let at = scan.began_at;
    erased(view! {
        <li>
            <div>
                <strong>{scan.scope.to_string()}</strong>
                <span class="dim">" · "<Ago at now /></span>
                <p class="soft">{result}</p>
                {problems}
            </div>
            <Badge shape label />
        </li>
    })
}
