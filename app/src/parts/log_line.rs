//! A log entry's message and explanation. It expands to the full text.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    ensemble::log::{LogEntry, LogLevel},
};

use crate::{i18n::words, ui::Moment};

/// A row of `ol.log`.
#[component]
pub fn LogLine(entry: LogEntry, now: Timestamp) -> impl IntoView {
    let w = &words().logs;
    let tone = match entry.level {
        LogLevel::Error => Some("down"),
        LogLevel::Warn => Some("warn"),
        LogLevel::Info | LogLevel::Debug => None,
    };
    // The second line is the exception.
    let message = entry.message().lines().take(2).collect::<Vec<_>>().join("\n");
    let known = entry.known.as_ref().map(|known| view! { <p>{(w.explained)(entry.myid, known)}</p> });
    view! {
        <li data-s=tone>
            <details>
                <summary>
                    <Moment at=entry.at() now/>
                    <span class="pod">{entry.pod}</span>
                    <b>{entry.level.key()}</b>
                    <samp>{entry.previous.then(|| view! { <i>{w.previous}</i> })}{message}</samp>
                </summary>
                <pre>{entry.text}</pre>
            </details>
            {known}
        </li>
    }
}
