//! A log entry's message and explanation. It expands to the full text.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    ensemble::log::{LogEntry, LogLevel},
};

use super::MemberName;
use crate::{i18n::messages, ui::TimeOfDay};

/// A row of `ol.log`. `time` replaces the entry's time in UTC.
#[component]
pub fn LogLine(
    entry: LogEntry,
    now: Timestamp,
    #[prop(optional)] time: Option<AnyView>,
) -> impl IntoView {
    let text = &messages().logs;
    let tone = match entry.level {
        LogLevel::Error => Some("down"),
        LogLevel::Warn => Some("warn"),
        LogLevel::Info | LogLevel::Debug => None,
    };
    let time = time.unwrap_or_else(|| view! { <TimeOfDay at=entry.at() now /> }.into_any());
    // The second line is the exception.
    let message = entry.message().lines().take(2).collect::<Vec<_>>().join("\n");
    let explanation = entry
        .known
        .as_ref()
        .map(|explanation| view! { <p>{(text.explain)(entry.myid, explanation)}</p> });
    view! {
        <li data-s=tone>
            <details>
                <summary>
                    {time} <MemberName myid=entry.myid pod=entry.pod />
                    <b>{entry.level.into_str()}</b>
                    <samp>{entry.previous.then(|| view! { <i>{text.previous}</i> })}{message}</samp>
                </summary>
                <pre>{entry.text}</pre>
            </details>
            {explanation}
        </li>
    }
}
