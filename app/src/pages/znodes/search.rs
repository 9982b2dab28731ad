//! The search of a subtree. It fetches batch after batch while the page is open, until the user
//! stops it. Without scripts, a link leads to the next batch.

use leptos::prelude::*;
use menagerie_i18n::znodes::search::HitColumns;
use menagerie_model::{
    EnsembleName, Timestamp,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::znodes::search::{FindPage, FindQuery, Hit};

use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Ago, Empty, IconName, Loaded},
};

/// At this many hits, the search pauses until the user continues it.
const MAX_HITS: usize = 500;

#[component]
pub fn ZnodeSearch() -> impl IntoView {
    let text = &messages().znode_search;
    let name = use_ensemble_name();
    let query = use_query::<FindQuery>();
    let first_batch = server_fns::page_resource(
        move || (name.get(), query.get()),
        |(name, query)| server_fns::find_znodes(name, query),
    );
    let title = move || query.with(|query| (text.title)(ZnodePath::or_root(&query.path)));
    let body = move |page: FindPage| view! { <Search page query=query.get_untracked() /> };
    view! {
        <PageTitle text=title />
        <div class="view znode-search">
            <h2 class="page-title">{title}</h2>
            {reactive(move || {
                let query = query.get();
                view! {
                    <form
                        class="row"
                        role="search"
                        method="get"
                        action=routes::find_znodes(&name.get(), &FindQuery::default()).to_string()
                    >
                        <label class="vh" for="text">
                            {text.hint}
                        </label>
                        <input
                            class="in"
                            type="search"
                            id="text"
                            name="text"
                            value=query.text
                            placeholder=text.hint
                            autofocus=true
                            autocomplete="off"
                            spellcheck="false"
                        />
                        <label class="vh" for="below">
                            {text.below}
                        </label>
                        <input
                            class="in mono"
                            id="below"
                            name="path"
                            value=query.path
                            placeholder="/"
                            autocomplete="off"
                            spellcheck="false"
                        />
                        <button class="btn primary">{text.submit}</button>
                    </form>
                }
            })}
            <Loaded resource=first_batch now=|page: &FindPage| Some(page.read_at) view=body />
        </div>
    }
}

#[component]
fn Search(page: FindPage, query: FindQuery) -> impl IntoView {
    let text = &messages().znode_search;
    if query.text.trim().is_empty() {
        return view! { <p class="soft">{(text.cost)(page.total)}</p> }.into_any();
    }
    // Start as stopped: without scripts, only the link below continues the search.
    let results = RwSignal::new(page);
    let is_running = RwSignal::new(false);
    let next = {
        let query = query.clone();
        move || {
            results.with(|page| {
                page.next
                    .as_ref()
                    .map(|next| FindQuery { after: next.to_string(), ..query.clone() })
            })
        }
    };
    let next_query = StoredValue::new(next.clone());
    Effect::new(move |previous: Option<bool>| {
        let is_done = results.with(|page| page.next.is_none() || page.hits.len() >= MAX_HITS);
        // Start automatically on the first run, then continue until stopped.
        let should_run = if previous.is_none() { !is_done } else { is_running.get() };
        // This effect tracks `is_running`, so setting it to the same value would loop forever.
        if is_running.get_untracked() != (should_run && !is_done) {
            is_running.set(should_run && !is_done);
        }
        if should_run
            && !is_done
            && let Some(query) = next_query.with_value(|next| next())
        {
            let name = results.with_untracked(|page| page.ensemble.clone());
            leptos::task::spawn_local(async move {
                match server_fns::find_znodes(name, query).await {
                    Ok(next) if is_running.try_get_untracked() == Some(true) => {
                        results.update(|page| page.append(next))
                    }
                    Ok(_) => {}
                    Err(_) => {
                        is_running.try_set(false);
                    }
                }
            });
        }
        true
    });
    let controls = move || {
        let (status, total, read) =
            results.with(|page| ((text.progress)(page), page.total, page.read + page.denied));
        let bar = is_running.get().then(|| {
            total.map(|total| {
                view! {
                    <progress
                        max=total.to_string()
                        value=read.to_string()
                        aria-label=text.searched
                    ></progress>
                }
            })
        });
        let query = if is_running.get() { None } else { next() };
        let resume = query.map(|query| {
            let href = results.with(|page| routes::find_znodes(&page.ensemble, &query).to_string());
            // Continue in place, unless this page is full. Then follow the link to a new page.
            let resume = move |event: leptos::ev::MouseEvent| {
                if results.with_untracked(|page| page.hits.len() < MAX_HITS) {
                    event.prevent_default();
                    is_running.set(true);
                }
            };
            view! {
                <a class="btn s" href=href on:click=resume>
                    {text.resume}
                </a>
            }
        });
        let stop = is_running.get().then(|| {
            view! {
                <button class="btn s" type="button" on:click=move |_| is_running.set(false)>
                    {text.stop}
                </button>
            }
        });
        view! {
            {bar}
            <span class="soft" role="status">
                {status}
            </span>
            {resume}
            {stop}
        }
    };
    view! {
        <div class="row">{reactive(controls)}</div>
        <Hits results />
    }
    .into_any()
}

/// The search hits, in tree order.
#[component]
fn Hits(results: RwSignal<FindPage>) -> impl IntoView {
    let text = &messages().znode_search;
    reactive(move || {
        results.with(|page| {
            if page.hits.is_empty() {
                let detail = text.no_match_detail;
                let empty = page.next.is_none().then(|| {
                    view! { <Empty icon=IconName::Search title=text.no_match detail /> }
                });
                return empty.into_any();
            }
            let rows = page
                .hits
                .iter()
                .map(|hit| hit_row(&page.ensemble, hit, page.read_at))
                .collect_view();
            let HitColumns { path, excerpt, size, version, changed } = text.columns;
            view! {
                <section class="panel scroll">
                    <table class="tbl">
                        <caption class="vh">{text.caption}</caption>
                        <thead>
                            <tr>
                                <th scope="col">{path}</th>
                                <th scope="col">{excerpt}</th>
                                <th scope="col" class="n opt">
                                    {size}
                                </th>
                                <th scope="col" class="n opt">
                                    {version}
                                </th>
                                <th scope="col" class="n opt">
                                    {changed}
                                </th>
                            </tr>
                        </thead>
                        <tbody>{rows}</tbody>
                    </table>
                </section>
            }
            .into_any()
        })
    })
}

fn hit_row(ensemble: &EnsembleName, hit: &Hit, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().znode_search;
    let href = routes::znode(ensemble, hit.path.as_str()).to_string();
    let excerpt = match hit.excerpt.clone() {
        None => view! { <td class="soft">{text.in_name}</td> }.into_any(),
        Some([before, matched, after]) => {
            view! { <td class="mono soft">{before}<mark>{matched}</mark>{after}</td> }.into_any()
        }
    };
    view! {
        <tr>
            <th scope="row" class="mono">
                <a class="go" href=href>
                    {escape_invisible(hit.path.as_str())}
                </a>
            </th>
            {excerpt}
            <td class="n opt">{(messages().znodes.bytes)(hit.bytes)}</td>
            <td class="n opt">{hit.version.to_string()}</td>
            <td class="n opt soft">
                <Ago at=hit.changed_at now />
            </td>
        </tr>
    }
}
