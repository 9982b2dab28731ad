//! The znode browser: the tree expanded along the path, and the selected znode's data, stat, ACL, actions and past changes.

mod acl;
mod actions;
mod bookmarks;
mod changes;
mod data;
mod ephemeral_owner;
mod path_bar;
mod queue;
mod quota;
mod stale;
mod stat;
mod tree;

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    znode::{ZnodePath, ZnodeQuery, escape_invisible, page::ZnodePage},
};

use self::{
    acl::AclTable, bookmarks::Bookmarks, changes::Changes, data::Data, ephemeral_owner::EphemeralOwner, path_bar::PathBar,
    queue::QueuePanel, quota::QuotaPanel, stale::StaleNotice, stat::StatPanel, tree::Tree,
};
use crate::{
    components::{EnsembleTitle, LiveHealth, PageTitle, WatchedZnode},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{FormErrorNote, Loaded, reactive},
};

#[component]
pub fn Znodes() -> impl IntoView {
    let text = &messages().znodes;
    let (name, query, form_error) = (use_ensemble_name(), use_query::<ZnodeQuery>(), use_form_error());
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
