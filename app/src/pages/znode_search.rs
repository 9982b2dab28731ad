//! The search of a subtree. It fetches batch after batch while the page is open, until the user stops it. Without scripts, a link leads to
//! the next batch.

mod hits;

use leptos::prelude::*;
use menagerie_model::znode::{
    ZnodePath,
    search::{FindPage, FindQuery},
};
use menagerie_routes as routes;

use self::hits::Hits;
use crate::{
    i18n::words,
    parts::{EnsembleHeading, PageTitle},
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Loaded, drawn},
};

/// At this many hits, the search pauses until the user continues it.
const ENOUGH: usize = 500;

#[component]
pub fn ZnodeSearch() -> impl IntoView {
    let w = &words().znode_search;
    let (name, query) = (use_ensemble_name(), use_query::<FindQuery>());
    let first = server_fns::ask(move || (name.get(), query.get()), |(name, query)| server_fns::find_znodes(name, query));
    let title = move || query.with(|query| (w.title)(ZnodePath::asked(&query.path)));
    let body = move |page: FindPage| view! { <Search page query=query.get_untracked()/> };
    view! {
        <PageTitle text=title/>
        <div class="view znode-search">
            <EnsembleHeading title=title name/>
            {drawn(move || {
                let query = query.get();
                view! {
                    <form class="row" role="search" method="get" action=routes::find_znodes(&name.get(), &FindQuery::default()).to_string()>
                        <label class="vh" for="text">{w.hint}</label>
                        <input class="in" type="search" id="text" name="text" value=query.text placeholder=w.hint autofocus=true autocomplete="off" spellcheck="false"/>
                        <label class="vh" for="below">{w.below}</label>
                        <input class="in mono" id="below" name="path" value=query.path placeholder="/" autocomplete="off" spellcheck="false"/>
                        <button class="btn primary">{w.submit}</button>
                    </form>
                }
            })}
            <Loaded resource=first now=|page: &FindPage| Some(page.read_at) view=body/>
        </div>
    }
}

#[component]
fn Search(page: FindPage, query: FindQuery) -> impl IntoView {
    let w = &words().znode_search;
    if query.text.trim().is_empty() {
        return view! { <p class="soft">{(w.price)(page.all)}</p> }.into_any();
    }
    // Start as stopped: without scripts, only the link below continues the search.
    let (found, runs) = (RwSignal::new(page), RwSignal::new(false));
    let next = {
        let query = query.clone();
        move || found.with(|page| page.next.as_ref().map(|next| FindQuery { after: next.to_string(), ..query.clone() }))
    };
    let ask = StoredValue::new(next.clone());
    Effect::new(move |was: Option<bool>| {
        let enough = found.with(|page| page.next.is_none() || page.hits.len() >= ENOUGH);
        // Start automatically on the first run, then continue until stopped.
        let on = if was.is_none() { !enough } else { runs.get() };
        // This effect tracks `is_running`, so setting it to the same value would loop forever.
        if runs.get_untracked() != (on && !enough) {
            runs.set(on && !enough);
        }
        if on
            && !enough
            && let Some(query) = ask.with_value(|next| next())
        {
            let name = found.with_untracked(|page| page.ensemble.clone());
            leptos::task::spawn_local(async move {
                match server_fns::find_znodes(name, query).await {
                    Ok(next) if runs.try_get_untracked() == Some(true) => found.update(|page| page.join(next)),
                    Ok(_) => {}
                    Err(_) => {
                        runs.try_set(false);
                    }
                }
            });
        }
        true
    });
    let state = move || {
        let (said, all, read) = found.with(|page| ((w.progress)(page), page.all, page.read + page.denied));
        let bar = runs
            .get()
            .then(|| all.map(|all| view! { <progress max=all.to_string() value=read.to_string() aria-label=w.searched></progress> }));
        let go_on = (!runs.get()).then(&next).flatten().map(|query| {
            let href = found.with(|page| routes::find_znodes(&page.ensemble, &query).to_string());
            // Continue in place, unless this page is full. Then follow the link to a new page.
            let go_on = move |event: leptos::ev::MouseEvent| {
                if found.with_untracked(|page| page.hits.len() < ENOUGH) {
                    event.prevent_default();
                    runs.set(true);
                }
            };
            view! { <a class="btn s" href=href on:click=go_on>{w.go_on}</a> }
        });
        let stop = runs.get().then(|| view! { <button class="btn s" type="button" on:click=move |_| runs.set(false)>{w.stop}</button> });
        view! { {bar}<span class="soft" role="status">{said}</span>{go_on}{stop} }
    };
    view! {
        <div class="row">{drawn(state)}</div>
        <Hits found/>
    }
    .into_any()
}
