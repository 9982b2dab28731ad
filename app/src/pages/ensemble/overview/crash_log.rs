//! The last lines that a crashed member logged.

use leptos::{prelude::*, task::spawn_local};
use menagerie_model::{EnsembleName, Member};
use menagerie_routes as routes;
use menagerie_view::ensemble::logs::{LogPage, LogQuery};

use super::PageState;
use crate::{adaptations::reactive, components::LogLine, i18n::messages, server_fns, ui::Panel};

const MAX_CRASH_LOG_LINES: usize = 6;

/// A member's latest crash. The restarts and the reason only tell it from the previous one.
#[derive(Clone, PartialEq)]
struct Crash {
    pod: String,
    restarts: u32,
    reason: Option<String>,
}

impl Crash {
    fn of(member: &Member) -> Option<Self> {
        let facts = member.facts.as_deref()?;
        if facts.exit_code.is_none() || facts.terminating || member.state.is_serving() {
            return None;
        }
        Some(Self {
            pod: member.pod.clone(),
            restarts: facts.restarts,
            reason: facts.reason.clone(),
        })
    }
}

/// The log tail of the first crashed member. It reloads after each restart.
///
/// The lines load after the page, so without scripts there is only a link.
#[component]
pub fn CrashLog(state: PageState) -> impl IntoView {
    let name = state.with_untracked(|page| page.status.name.clone());
    let crashed = Memo::new(move |_| {
        state.with(|page| {
            if page.can_read_logs { page.status.members.iter().find_map(Crash::of) } else { None }
        })
    });
    let logs = RwSignal::new(None);
    let ensemble = name.clone();
    Effect::new(move |_| {
        if let Some(Crash { pod, .. }) = crashed.get() {
            let page =
                server_fns::get_logs(ensemble.clone(), LogQuery { pod, ..LogQuery::default() });
            spawn_local(async move { drop(logs.try_set(page.await.ok())) });
        }
    });
    reactive(move || {
        crashed
            .get()
            .map(|Crash { pod, .. }| logs.with(|page| crash_log_panel(&name, pod, page.as_ref())))
    })
}

fn crash_log_panel(
    name: &EnsembleName,
    pod: String,
    page: Option<&LogPage>,
) -> impl IntoView + use<> {
    let text = &messages().logs;
    let lines = page.map(|page| {
        let last =
            page.entries.iter().take(MAX_CRASH_LOG_LINES).rev().filter(|entry| entry.pod == pod);
        last.map(|entry| view! { <LogLine entry=entry.clone() now=page.read_at /> }).collect_view()
    });
    let title = (text.last_lines)(&pod);
    let href = routes::logs(name, &LogQuery { pod, ..LogQuery::default() }).to_string();
    let end = ViewFn::from(move || {
        view! {
            <a class="btn s" href=href.clone()>
                {text.show}
            </a>
        }
    });
    view! {
        <Panel id="last-lines" title end>
            <ol class="log">{lines}</ol>
        </Panel>
    }
}
