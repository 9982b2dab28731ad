//! The log filters.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    ensemble::{log::LogLevel, log_page::LogQuery},
};
use menagerie_routes as routes;

use crate::i18n::words;

#[component]
pub fn Filters(name: EnsembleName, pods: Vec<String>, query: LogQuery) -> impl IntoView {
    let w = &words().logs;
    let option = |value: &str, label: &str, chosen: &str| {
        view! { <option value=value.to_owned() selected={value == chosen}>{label.to_owned()}</option> }
    };
    let pods = pods.iter().map(|pod| option(pod, pod, &query.pod)).collect_view();
    let levels = LogLevel::ALL.iter().zip(w.levels).map(|(level, label)| option(level.key(), label, &query.level)).collect_view();
    let file = routes::logs_file(&name, &query).to_string();
    view! {
        <form class="row" role="search" aria-label=w.title method="get" action=routes::logs(&name, &LogQuery::default()).to_string()>
            <input class="in" type="search" name="text" value=query.text aria-label=w.text placeholder=w.text autocomplete="off" spellcheck="false"/>
            <select class="in" name="pod" aria-label=w.member><option value="">{w.all_members}</option>{pods}</select>
            <select class="in" name="level" aria-label=w.level>{levels}</select>
            <label class="check"><input type="checkbox" name="probes" value="true" checked={query.probes == "true"}/>{w.probes}</label>
            <input type="hidden" name="before" value=query.before/>
            <button class="btn primary">{w.submit}</button>
            <a class="btn" rel="external" download="" href=file>{w.download}</a>
        </form>
    }
}
