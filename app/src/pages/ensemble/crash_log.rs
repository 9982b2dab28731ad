//! The last lines that a member logged before it crashed. They load after the page, so without scripts there is only a link.

use leptos::{prelude::*, task::spawn_local};
use menagerie_model::{
    EnsembleName, Member,
    ensemble::log_page::{LogPage, LogQuery},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    components::LogLine,
    i18n::messages,
    server_fns,
    ui::{Panel, reactive},
};

const MAX_LINES: usize = 6;

/// The log tail of the first crashed member. It reloads after each restart.
#[component]
pub fn CrashLog(state: PageState) -> impl IntoView {
    let crash = |member: &Member| {
        let facts = member.facts.as_ref().filter(|facts| facts.exit_code.is_some() && !facts.terminating && !member.state.is_serving())?;
        Some((member.pod.clone(), facts.restarts, facts.reason.clone()))
    };
    let name = state.with_untracked(|page| page.status.name.clone());
    let crashed = Memo::new(move |_| state.with(|page| page.status.members.iter().find_map(crash).filter(|_| page.can_read_logs)));
    let (logs, ensemble) = (RwSignal::new(None), name.clone());
    Effect::new(move |_| {
        if let Some((pod, ..)) = crashed.get() {
            let page = server_fns::get_logs(ensemble.clone(), LogQuery { pod, ..LogQuery::default() });
            spawn_local(async move { drop(logs.try_set(page.await.ok())) });
        }
    });
    reactive(move || crashed.get().map(|(pod, ..)| logs.with(|page| panel(&name, pod, page.as_ref()))))
}

fn panel(name: &EnsembleName, pod: String, page: Option<&LogPage>) -> impl IntoView + use<> {
    let text = &messages().logs;
    let lines = page.map(|page| {
        let last = page.entries.iter().take(MAX_LINES).rev().filter(|entry| entry.pod == pod);
        last.map(|entry| view! { <LogLine entry=entry.clone() now=page.read_at/> }).collect_view()
    });
    let (title, href) = ((text.last_lines)(&pod), routes::logs(name, &LogQuery { pod, ..LogQuery::default() }).to_string());
    let end = ViewFn::from(move || view! { <a class="btn s" href=href.clone()>{text.show}</a> });
    view! { <Panel id="last-lines" title end><ol class="log">{lines}</ol></Panel> }
}
