//! The answers at the top of the page: is the ensemble protected, to which times can it go back,
//! and when was that proven.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::backups::mode::BackupMode;
use menagerie_routes as routes;
use menagerie_view::backups::{page::BackupsPage, protection::Protection, restore::RestoreChoice};

use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    ui::{Ago, Mark, Shape},
};

pub fn answers(page: &BackupsPage) -> AnyView {
    let questions = &messages().protection.questions;
    let answers = [
        (questions.is_protected, protection(page)),
        (questions.restorable_times, restorable_times(page)),
        (questions.last_proof, last_proof(page)),
    ];
    let answers = answers.map(|(question, answer)| {
        view! {
            <section class="panel">
                <h3>{question}</h3>
                {answer}
            </section>
        }
    });
    erased(view! { <div class="answers">{answers.into_iter().collect_view()}</div> })
}

fn protection(page: &BackupsPage) -> AnyView {
    let text = &messages().protection;
    let protection = page.protection();
    let shape = match protection {
        Protection::Protected => Shape::Ok,
        Protection::Waiting => Shape::Wait,
        Protection::Incomplete | Protection::WithoutLogs | Protection::Off => Shape::Warn,
        Protection::Failing | Protection::Overdue => Shape::Down,
    };
    let Explained { title: answer, detail } = (text.protection)(protection);
    let newest = page.newest_own_backup().map(|at| {
        view! { <p class="soft">{messages().backups.newest}" · "<Ago at now=page.read_at /></p> }
    });
    let why = page.coverage.as_ref().map(text.coverage).unwrap_or_default();
    let detail = punctuation().join(&[detail, &why]);
    erased(view! {
        <p class="answer" data-s=shape.into_str()>
            <Mark shape />
            {answer}
        </p>
        {newest}
        <p class="soft">{detail}</p>
        {next_step(page)}
    })
}

/// Returns the button that does the most for the ensemble's protection.
fn next_step(page: &BackupsPage) -> Option<AnyView> {
    let text = &messages().protection;
    let coverage = page.coverage.as_ref()?;
    if !coverage.has_storage {
        return Some(help_link("backups/portable.md#storage", text.set_up_storage));
    }
    let gets_nothing = coverage.requested().is_some() && !coverage.kinds().any();
    let needs_files = coverage.wants_logs() || gets_nothing;
    if needs_files && coverage.may_read_files == Some(false) && !coverage.lacks_pods {
        return Some(help_link("backups/exact.md#turn-them-on", text.grant_files));
    }
    if !page.can_manage || page.is_busy() {
        return None;
    }
    Some(match page.schedule {
        Some(_) => erased(view! {
            <form method="post" action=routes::backups(&page.ensemble).to_string()>
                <button class="btn">{messages().backups.back_up}</button>
            </form>
        }),
        None if coverage.is_fixed => help_link("backups/overview.md", text.turn_on),
        None => {
            let mode = if coverage.may_read_files == Some(true) {
                BackupMode::Continuous
            } else {
                BackupMode::Scheduled
            };
            let action = routes::backup_mode(&page.ensemble).to_string();
            erased(view! {
                <form method="post" action=action>
                    <button class="btn primary" name="mode" value=mode.into_str()>
                        {text.turn_on}
                    </button>
                </form>
            })
        }
    })
}

fn help_link(target: &str, label: &'static str) -> AnyView {
    erased(view! {
        <a class="btn" href=routes::help_page(target).to_string()>
            {label}
        </a>
    })
}

fn restorable_times(page: &BackupsPage) -> AnyView {
    let text = &messages().protection;
    let times = page.backup_times();
    let Some((newest, oldest)) = times.first().zip(times.last()) else {
        return erased(view! { <p class="answer">{text.no_times}</p> });
    };
    let ranges = &page.exact.ranges;
    let answer = if ranges.is_empty() { text.only_backups } else { text.any_second };
    let lines = [
        ranges.first().map(|range| (messages().exact_backups.range)(range.from, range.until)),
        (ranges.len() > 1).then(|| (text.earlier_periods)(ranges.len() as u64 - 1)),
        Some((text.backups)(times.len() as u64, *oldest, *newest)),
    ];
    let lines =
        lines.into_iter().flatten().map(|line| view! { <p class="soft">{line}</p> }).collect_view();
    let href = routes::choose_restore(&page.ensemble, &RestoreChoice::latest()).to_string();
    let restore = page.can_restore.then(|| {
        view! {
            <a class="btn primary" href=href>
                {text.open_restore}
            </a>
        }
    });
    erased(view! {
        <p class="answer">{answer}</p>
        {lines}
        {restore}
    })
}

fn last_proof(page: &BackupsPage) -> AnyView {
    let text = &messages().protection;
    let answer = match page.last_proven() {
        Some(at) => erased(view! {
            <p class="answer">
                <Ago at now=page.read_at />
            </p>
            <p class="soft">{text.proven}</p>
        }),
        None => erased(view! {
            <p class="answer">{text.never_proven.title}</p>
            <p class="soft">{text.never_proven.detail}</p>
        }),
    };
    let link = match page.exact.is_on {
        _ if !page.can_manage || page.newest_own_backup().is_none() => None,
        true => Some(("#rehearse".to_owned(), messages().rehearsal.form_title)),
        false => Some((
            routes::choose_restore(&page.ensemble, &RestoreChoice::latest()).to_string(),
            text.how_to_prove,
        )),
    };
    erased(view! {
        {answer}
        {link
            .map(|(href, label)| {
                view! {
                    <a class="btn" href=href>
                        {label}
                    </a>
                }
            })}
    })
}
