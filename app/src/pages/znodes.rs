//! The znode browser: the tree expanded along the path, and the selected znode's data, stat, ACL, actions and past changes.

mod acl;
mod bar;
mod bookmarks;
mod changes;
mod data;
mod deeds;
mod holder;
mod newer;
mod queue;
mod quota;
mod stat;
mod tree;

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    znode::{ZnodePath, ZnodeQuery, page::ZnodePage, visible},
};

use self::{
    acl::AclTable, bar::Bar, bookmarks::Bookmarks, changes::Changes, data::Data, holder::Holder, newer::Newer, queue::QueuePanel,
    quota::QuotaPanel, stat::StatPanel, tree::Tree,
};
use crate::{
    i18n::words,
    parts::{EnsemblePulse, EnsembleTitle, PageTitle, Watched},
    server_fns,
    state::{use_ensemble_name, use_query, use_returned},
    ui::{Loaded, ReturnedProblem, drawn},
};

#[component]
pub fn Znodes() -> impl IntoView {
    let w = &words().znodes;
    let (name, query, returned) = (use_ensemble_name(), use_query::<ZnodeQuery>(), use_returned());
    let page: server_fns::Asked<ZnodePage> =
        server_fns::ask(move || (name.get(), query.get()), |(name, query)| server_fns::get_znode(name, query));
    let title = move || format!("{} {}", w.title, query.with(|query| visible(ZnodePath::asked(&query.path))));
    let znode = Watched { query, reread: Trigger::new(), news: RwSignal::new(None) };
    let again = Callback::new(move |()| {
        page.refetch();
        znode.reread.notify();
    });
    let body = move |page: ZnodePage| {
        view! { <Newer page=page.clone() heard=znode.news again/><Body page znode query=query.get_untracked()/> }
    };
    view! {
        <PageTitle text=title/>
        <div class="view znodes-page">
            {move || view! { <Heading name=name.get() znode/> }}
            {move || view! { <Bar name=name.get() path=query.get().path/> }}
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|page: &ZnodePage| Some(page.read_at) view=body/>
        </div>
    }
}

#[component]
fn Heading(name: EnsembleName, znode: Watched) -> impl IntoView {
    let cluster = name.cluster.clone();
    view! {
        <header class="row">
            <h1><EnsembleTitle name=name.clone() link=true/></h1>
            <EnsemblePulse name znode/>
            <span class="tag">{cluster}</span>
        </header>
    }
}

#[component]
fn Body(page: ZnodePage, znode: Watched, query: ZnodeQuery) -> impl IntoView {
    let bookmarks = page.bookmarks.clone().map(|paths| view! { <Bookmarks name=page.ensemble.clone() here=page.path.clone() paths/> });
    let through = page.member.as_ref().map(|member| (words().znodes.read_through)(member, &page.known_as));
    view! {
        <div class="row aids">{bookmarks}<p class="dim">{through}</p></div>
        <div class="zn">
            <Tree page=page.clone() znode prefix=query.prefix.clone()/>
            <div class="stack mid">
                <Data page=page.clone() query/>
                <Holder page=page.clone()/>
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
