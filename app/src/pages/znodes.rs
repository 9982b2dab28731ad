//! The znode browser: the tree expanded along the path, and the selected znode's data, stat, ACL, actions and past changes.

mod data;
mod link_tree;
mod panels;

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName,
    live::{ZnodeState, ZnodeUpdate},
    znode::{ZnodePath, ZnodeQuery, escape_invisible, page::ZnodePage, usage_page::UsageQuery},
};
use menagerie_routes as routes;

use self::{data::Data, link_tree::Tree, panels::{AclTable, Bookmarks, Changes, EphemeralOwner, QueuePanel, QuotaPanel, StatPanel}};
use crate::{
    components::{EnsembleTitle, LiveHealth, PageTitle, WatchedZnode},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{FormErrorNote, Icon, IconName, Loaded, Note, Shape, reactive},
};

#[component]
pub fn Znodes() -> impl IntoView {
    let text = &messages().znodes;
    let name = use_ensemble_name();
    let query = use_query::<ZnodeQuery>();
    let form_error = use_form_error();
    let page: server_fns::PageResource<ZnodePage> =
        server_fns::page_resource(move || (name.get(), query.get()), |(name, query)| server_fns::get_znode(name, query));
    let title = move || format!("{} {}", text.title, query.with(|query| escape_invisible(ZnodePath::or_root(&query.path))));
    let znode = WatchedZnode { query, reloaded: Trigger::new(), latest: RwSignal::new(None) };
    let refetch = Callback::new(move |()| {
        page.refetch();
        znode.reloaded.notify();
    });
    let body = move |page: ZnodePage| {
        view! { <StaleNotice page=page.clone() latest=znode.latest refetch/><Body page znode query=query.get_untracked()/> }
    };
    view! {
        <PageTitle text=title/>
        <div class="view znodes-page">
            {move || view! { <Heading name=name.get() znode/> }}
            {move || view! { <PathBar name=name.get() path=query.get().path/> }}
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &ZnodePage| Some(page.read_at) view=body/>
        </div>
    }
}

#[component]
fn Heading(name: EnsembleName, znode: WatchedZnode) -> impl IntoView {
    let cluster = name.cluster.clone();
    view! {
        <header class="row">
            <h1><EnsembleTitle name=name.clone() link=true/></h1>
            <LiveHealth name znode/>
            <span class="tag">{cluster}</span>
        </header>
    }
}

#[component]
fn Body(page: ZnodePage, znode: WatchedZnode, query: ZnodeQuery) -> impl IntoView {
    let bookmarks = page.bookmarks.clone().map(|paths| view! { <Bookmarks name=page.ensemble.clone() current=page.path.clone() paths/> });
    let source = page.member.as_ref().map(|member| (messages().znodes.read_via)(member, &page.identities));
    view! {
        <div class="row aids">{bookmarks}<p class="dim">{source}</p></div>
        <div class="zn">
            <Tree page=page.clone() znode prefix=query.prefix.clone()/>
            <div class="stack mid">
                <Data page=page.clone() query/>
                <EphemeralOwner page=page.clone()/>
                {page.queue.map(|queue| view! { <QueuePanel name=page.ensemble.clone() queue now=page.read_at/> })}
                {page.changes.map(|changes| view! { <Changes name=page.ensemble.clone() changes now=page.read_at/> })}
            </div>
            <aside class="stack">
                <StatPanel stat=page.stat.clone() now=page.read_at/>
                {page.quota.map(|quota| view! { <QuotaPanel name=page.ensemble path=page.path quota/> })}
                <AclTable acl=page.acl version=page.stat.aversion skipped=page.acl_skipped/>
            </aside>
        </div>
    }
}

/// The path bar: a link to each ancestor, and a field that opens any path.
#[component]
fn PathBar(name: EnsembleName, path: String) -> impl IntoView {
    let text = &messages().znodes;
    let current = ZnodePath::parse_input(&path).unwrap_or_else(|_| ZnodePath::root());
    let last = current.ancestry().len() - 1;
    let ensemble = name.clone();
    let segments = current.ancestry().into_iter().enumerate().map(|(i, path)| segment(&ensemble, path, i == last)).collect_view();
    let usage = routes::znode_usage(&name, &UsageQuery { path: current.to_string(), ..UsageQuery::default() }).to_string();
    let action = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    view! {
        <div class="bar">
            <nav class="path" aria-label=text.path>
                <ol>{segments}</ol>
            </nav>
            <form class="find" role="search" method="get" action=action>
                <label>
                    <Icon name=IconName::Search/>
                    <span class="vh">{text.open_path}</span>
                    <input class="in mono" type="search" name="path" value=path placeholder=text.open_path spellcheck="false" autocomplete="off"/>
                </label>
                <button class="vh">{text.submit}</button>
            </form>
            <a class="btn" href=usage><Icon name=IconName::Fleet/>{messages().znode_usage.open}</a>
        </div>
    }
}

fn segment(name: &EnsembleName, path: ZnodePath, is_last: bool) -> impl IntoView + use<> {
    let text = if path.name().is_empty() { "/".to_owned() } else { escape_invisible(path.name()) };
    if is_last {
        return Either::Left(view! { <li aria-current="page">{text}</li> });
    }
    let href = routes::znode(name, path.as_str());
    Either::Right(view! { <li><a href=href.to_string()>{text}</a></li> })
}

/// A notice that znodes on the page have changed since they were read. The content stays until the user refreshes it, so nothing moves
/// while they read.
#[component]
fn StaleNotice(page: ZnodePage, latest: RwSignal<Option<ZnodeUpdate>>, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().znodes;
    let message = Memo::new(move |_| {
        let (current, has_marks) = latest.with(|update| {
            update.as_ref().filter(|update| update.path == page.path).map(|update| (update.state.clone(), !update.changed.is_empty()))
        })?;
        match current {
            ZnodeState::Unknown => None,
            ZnodeState::Gone => Some(text.deleted),
            ZnodeState::Exists(stat) => {
                let is_newer = stat.mzxid > page.stat.mzxid || stat.pzxid > page.stat.pzxid || stat.aversion != page.stat.aversion;
                is_newer.then_some(text.outdated).or(has_marks.then_some(text.marked))
            }
        }
    });
    move || {
        message.get().map(|title| {
            let action = move || view! { <button class="btn s" on:click=move |_| refetch.run(())>{text.reload}</button> };
            view! { <div class="newer"><Note shape=Shape::Busy title detail="" action=ViewFn::from(action)/></div> }
        })
    }
}

