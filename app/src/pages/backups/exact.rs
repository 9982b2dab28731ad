//! The exact backups, and the periods that shipped logs cover.

use leptos::prelude::*;
use menagerie_model::backups::{
    BackupState,
    exact::{BackupCause, ExactBackup, Ownership},
};
use menagerie_routes as routes;
use menagerie_view::backups::{
    page::{BackupsPage, RestoreRange},
    past::PastQuery,
};

use super::{
    choose::restore_link,
    lists::{progress_bar, state_badge},
};
use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Ago, Badge, Note, Panel, Shape},
};

/// Older rows are folded away.
const UNFOLDED_ROWS: usize = 5;

pub fn exact_panels(page: &BackupsPage) -> AnyView {
    let text = &messages().exact_backups;
    let exact = &page.exact;
    let permission = exact.lacks_permission.then(|| {
        view! {
            <Note
                shape=Shape::Warn
                title=text.lacks_permission.title
                detail=text.lacks_permission.detail
            />
        }
    });
    let mut rows: Vec<AnyView> =
        exact.backups.iter().map(|backup| backup_row(page, backup)).collect();
    let older = rows.split_off(rows.len().min(UNFOLDED_ROWS));
    let older = (!older.is_empty()).then(|| {
        let label = (text.older)(older.len() as u64);
        view! {
            <details>
                <summary>{label}</summary>
                <ul>{older}</ul>
            </details>
        }
    });
    let list = (!rows.is_empty()).then(|| {
        view! {
            <Panel id="exact" title=text.title note=text.hint>
                <ul>{rows}</ul>
                {older}
            </Panel>
        }
    });
    erased(view! {
        {permission}
        {ranges(page)}
        {list}
    })
}

fn backup_row(page: &BackupsPage, backup: &ExactBackup) -> AnyView {
    let text = &messages().exact_backups;
    let stored = &messages().stored_backups;
    let at = backup.at;
    let is_doubtful = backup.is_doubtful();
    let badge = if is_doubtful {
        erased(view! { <Badge shape=Shape::Warn label=text.unverified /> })
    } else {
        state_badge(&backup.state, true)
    };
    let summary = match &backup.state {
        BackupState::Running => (messages().znodes.bytes)(backup.bytes),
        BackupState::Done => (text.summary)(backup),
        BackupState::Failed { reason } => reason.clone(),
    };
    let notes = [
        (text.cause)(backup.cause),
        match backup.ownership {
            Ownership::Earlier => Some(stored.of_earlier),
            Ownership::Assigned if backup.cause != BackupCause::Upload => Some(stored.assigned),
            Ownership::Own | Ownership::Assigned => None,
        },
        is_doubtful.then_some(text.digest_differs),
        backup.precedes_drop.then_some(messages().backups.precedes_drop),
    ];
    let notes =
        notes.into_iter().flatten().map(|note| view! { <p class="soft">{note}</p> }).collect_view();
    let actions = (page.can_manage && backup.is_done()).then(|| {
        let browse = routes::past_znode(
            &page.ensemble,
            &PastQuery { at: at.rfc3339(), ..PastQuery::default() },
        )
        .to_string();
        view! {
            <span class="row">
                {restore_link(page, at)} <a class="btn s" href=browse>
                    {text.browse}
                </a>
                <a
                    class="btn s"
                    rel="external"
                    download=""
                    href=routes::exact_backup(&page.ensemble, at).to_string()
                >
                    {messages().ensemble.download}
                </a>
            </span>
        }
    });
    let delete = (page.can_manage
        && backup.cause == BackupCause::Upload
        && backup.state != BackupState::Running)
        .then(|| {
            let action = routes::delete_uploaded_backup(&page.ensemble).to_string();
            view! {
                <form method="post" action=action>
                    <button class="btn s" name="at" value=at.rfc3339()>
                        {stored.delete_upload}
                    </button>
                </form>
            }
        });
    erased(view! {
        <li>
            {badge} <div>
                <p>{at.format_utc()}<span class="dim">" · "<Ago at now=page.read_at /></span></p>
                <p class="soft">{summary}</p>
                {notes}
                {delete}
            </div> {actions} {progress_bar(&backup.state)}
        </li>
    })
}

fn ranges(page: &BackupsPage) -> Option<AnyView> {
    let text = &messages().exact_backups;
    let ranges = &page.exact.ranges;
    let older = ranges.iter().skip(1).map(Some).chain([None]);
    let rows: Vec<AnyView> =
        ranges.iter().zip(older).map(|(range, older)| range_row(page, range, older)).collect();
    (!rows.is_empty()).then(|| {
        erased(view! {
            <Panel id="ranges" title=text.ranges>
                <ul>{rows}</ul>
            </Panel>
        })
    })
}

fn range_row(page: &BackupsPage, range: &RestoreRange, older: Option<&RestoreRange>) -> AnyView {
    let text = &messages().exact_backups;
    let (shape, label) = match (range.is_open, &range.error) {
        (true, None) => (Shape::Ok, text.shipping),
        (true, Some(_)) => (Shape::Warn, text.stalled),
        (false, _) => (Shape::Stopped, text.ended),
    };
    let error = range.error.clone().map(|error| view! { <p class="soft">{error}</p> });
    let gap =
        older.map(|older| view! { <p class="soft">{(text.gap)(older.until, range.from)}</p> });
    let history = routes::past_znode(
        &page.ensemble,
        &PastQuery { at: range.until.rfc3339(), ..PastQuery::default() },
    )
    .to_string();
    erased(view! {
        <li>
            <Badge shape label />
            <div>
                <p>{(text.range)(range.from, range.until)}</p>
                <p class="soft">{(text.last_zxid)(range.last_zxid)}</p>
                {error}
                {gap}
            </div>
            <span class="row">
                {page.can_manage.then(|| restore_link(page, range.until))}
                <a class="btn s" href=history>
                    {text.past_title}
                </a>
            </span>
        </li>
    })
}
