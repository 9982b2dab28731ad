//! The figures, filter and pager of a list that a page has loaded in full. Filter and page are in
//! the URL, so they work without scripts.

use leptos::prelude::*;
use leptos_router::{NavigateOptions, hooks::use_navigate};
use menagerie_routes::{Href, ListQuery};

use super::time_bar::form_target;
use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Icon, IconName, Pager},
};

const PAGE_SIZE: usize = 50;

/// Renders a row of labelled values.
pub fn figures(items: Vec<(&'static str, String)>) -> AnyView {
    let items = items
        .into_iter()
        .map(|(label, value)| {
            view! {
                <div>
                    <dt>{label}</dt>
                    <dd>{value}</dd>
                </div>
            }
        })
        .collect::<Vec<_>>();
    erased(view! { <dl class="figures panel">{items}</dl> })
}

/// Renders the filter of the list at `url`. It applies as the user types.
pub fn list_filter(url: Href, list: Memo<ListQuery>, label: &'static str) -> AnyView {
    let (action, params) = form_target(&url);
    let typed = RwSignal::new(None::<String>);
    Effect::new(move |_| {
        if let Some(q) = typed.get() {
            let target = ListQuery { q, page: String::new() }.append_to(&url);
            untrack(|| {
                use_navigate()(
                    &target,
                    NavigateOptions {
                        resolve: false,
                        replace: true,
                        scroll: false,
                        ..NavigateOptions::default()
                    },
                )
            });
        }
    });
    erased(view! {
        <form class="filters" method="get" action=action role="search">
            {params}
            <label class="find">
                <Icon name=IconName::Search />
                <input
                    class="in"
                    type="search"
                    name="q"
                    aria-label=label
                    placeholder=label
                    autocomplete="off"
                    spellcheck="false"
                    value=list.get_untracked().q
                    prop:value=move || list.get().q
                    on:input:target=move |event| typed.set(Some(event.target().value()))
                />
            </label>
        </form>
    })
}

/// Returns the requested page of the filtered rows, and the list's footer.
pub fn paginate<'a, T>(rows: &'a [T], url: &Href, list: &ListQuery) -> (&'a [T], AnyView) {
    let page =
        list.page.parse::<usize>().unwrap_or(1).clamp(1, rows.len().div_ceil(PAGE_SIZE).max(1));
    (
        rows.chunks(PAGE_SIZE).nth(page - 1).unwrap_or_default(),
        list_footer(page, rows.len(), url, list),
    )
}

fn list_footer(page: usize, total: usize, url: &Href, list: &ListQuery) -> AnyView {
    let text = messages();
    if total == 0 {
        let href = url.to_string();
        return erased(view! {
            <p class="more" role="status">
                {text.lists.no_match}
                <a href=href>{text.fleet.clear_filter}</a>
            </p>
        });
    }
    let link = |page: usize| ListQuery { q: list.q.clone(), page: page.to_string() }.append_to(url);
    let last = total.min(page * PAGE_SIZE);
    let summary =
        (text.fleet.range)(((page - 1) * PAGE_SIZE + 1) as u64, last as u64, total as u64);
    let previous = (page > 1).then(|| link(page - 1));
    let next = (last < total).then(|| link(page + 1));
    erased((total > PAGE_SIZE).then(|| view! { <Pager summary previous next /> }))
}
