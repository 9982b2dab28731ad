//! The log filters.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    ensemble::{log::LogLevel, log_page::LogQuery},
};
use menagerie_routes as routes;

use crate::i18n::messages;

#[component]
pub fn Filters(name: EnsembleName, pods: Vec<String>, query: LogQuery) -> impl IntoView {
    let text = &messages().logs;
    let option = |value: &str, label: &str, selected: &str| {
        view! { <option value=value.to_owned() selected={value == selected}>{label.to_owned()}</option> }
    };
    let pods = pods.iter().map(|pod| option(pod, pod, &query.pod)).collect_view();
    let levels = LogLevel::ALL.iter().zip(text.levels).map(|(level, label)| option(level.key(), label, &query.level)).collect_view();
    let download_url = routes::logs_file(&name, &query).to_string();
    view! {
        <form class="row" role="search" aria-label=text.title method="get" action=routes::logs(&name, &LogQuery::default()).to_string()>
            <input class="in" type="search" name="text" value=query.text aria-label=text.search placeholder=text.search autocomplete="off" spellcheck="false"/>
            <select class="in" name="pod" aria-label=text.member><option value="">{text.all_members}</option>{pods}</select>
            <select class="in" name="level" aria-label=text.level>{levels}</select>
            <label class="check"><input type="checkbox" name="probes" value="true" checked={query.probes == "true"}/>{text.probes}</label>
            <input type="hidden" name="before" value=query.before/>
            <button class="btn primary">{text.submit}</button>
            <a class="btn" rel="external" download="" href=download_url>{text.download}</a>
        </form>
    }
}
