//! The znode browser: the tree expanded along the path, and the selected znode's data, stat, ACL, actions and past changes.

mod actions;
mod data;
mod ephemeral_owner;
mod path_bar;
mod queue;
mod quota;
mod stale;
mod stat;
mod tree;

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName, Timestamp,
    znode::{Acl, ZnodePath, ZnodeQuery, change::ZnodeChangeRecord, escape_invisible, page::ZnodePage},
};
use menagerie_routes as routes;

use self::{
    data::Data, ephemeral_owner::EphemeralOwner, path_bar::PathBar, queue::QueuePanel, quota::QuotaPanel, stale::StaleNotice,
    stat::StatPanel, tree::Tree,
};
use crate::{
    components::{EnsembleTitle, LiveHealth, PageTitle, WatchedZnode},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{Ago, FormErrorNote, Icon, IconName, Loaded, Note, Panel, Shape, reactive},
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

/// The selected znode's ACL, with a warning if the ensemble doesn't enforce ACLs.
#[component]
fn AclTable(acl: Option<Vec<Acl>>, version: i32, skipped: bool) -> impl IntoView {
    let text = &messages().znodes;
    let [title, detail] = text.acl_skipped;
    let warning = skipped.then(|| view! { <div class="body"><Note shape=Shape::Warn title detail/></div> });
    let body = match acl {
        None => Either::Left(view! { <p class="body soft">{text.acl_denied}</p> }),
        Some(entries) => {
            let headings = text
                .permissions
                .iter()
                .map(|(letter, label)| view! { <th scope="col"><abbr title=*label>{*letter}</abbr></th> })
                .collect_view();
            let rows = entries.into_iter().map(acl_row).collect_view();
            Either::Right(view! {
                <div class="scroll">
                    <table class="tbl acl">
                        <caption class="vh">{(text.acl_caption)(version)}</caption>
                        <thead><tr><th scope="col">{text.identity}</th>{headings}</tr></thead>
                        <tbody>{rows}</tbody>
                    </table>
                </div>
            })
        }
    };
    view! { <Panel id="acl" title=text.acl>{warning}{body}</Panel> }
}

fn acl_row(entry: Acl) -> impl IntoView {
    let text = &messages().znodes;
    let cells = [entry.read, entry.write, entry.create, entry.delete, entry.admin].map(|is_granted| {
        let (class, mark, label) = if is_granted { ("", "●", text.yes) } else { ("dim", "–", text.no) };
        view! { <td class=class><span aria-hidden="true">{mark}</span><span class="vh">{label}</span></td> }
    });
    view! {
        <tr>
            <th scope="row" class="mono">{format!("{}:{}", entry.scheme, entry.id)}</th>
            {cells.into_iter().collect_view()}
        </tr>
    }
}

/// Links to the bookmarks, and a button that adds the selected znode.
#[component]
fn Bookmarks(name: EnsembleName, current: ZnodePath, paths: Vec<ZnodePath>) -> impl IntoView {
    let text = &messages().znodes;
    let add = (current.depth() > 0 && !paths.contains(&current))
        .then(|| view! { <button class="btn s"><Icon name=IconName::Plus/>{text.bookmark}</button> });
    let links = paths.iter().map(|path| {
        let label = escape_invisible(path.as_str());
        view! {
            <span class="join">
                <a class="btn s mono" href=routes::znode(&name, path.as_str()).to_string() title=label.clone()><span class="cut">{label.clone()}</span></a>
                <button class="btn s" name="remove" value=path.to_string() aria-label=(text.unbookmark)(&label)><Icon name=IconName::Cross/></button>
            </span>
        }
    });
    view! {
        <form class="row bookmarks" method="post" action=routes::bookmark_znode(&name).to_string() aria-label=text.bookmarks>
            <input type="hidden" name="path" value=current.to_string()/>
            {links.collect_view()}
            {add}
        </form>
    }
}

/// Past changes, with a button for each one that can be undone. Renders nothing if there are none.
#[component]
fn Changes(name: EnsembleName, changes: Vec<ZnodeChangeRecord>, now: Timestamp) -> impl IntoView {
    let text = &messages().znode_change;
    let row = move |change: ZnodeChangeRecord| {
        let href = routes::znode(&name, change.path.as_str()).to_string();
        let undo = change.undoable.then(|| {
            let action = routes::undo_znode_change(&name, change.number).to_string();
            view! { <form method="post" action=action><button class="btn s">{text.undo}</button></form> }
        });
        view! {
            <li>
                <div>
                    <strong>{(text.change_label)(change.action, change.result)}</strong>
                    " "
                    <a class="mono" href=href>{escape_invisible(change.path.as_str())}</a>
                    <p class="soft">{(text.by)(&change.actor)}", "<Ago at=change.at now/></p>
                </div>
                {undo}
                {change.undone.then(|| view! { <span class="tag">{text.undone}</span> })}
            </li>
        }
    };
    (!changes.is_empty()).then(|| {
        view! {
            <Panel id="changes" title=text.changes note=text.changes_note>
                <ul class="changes">{changes.into_iter().map(row).collect_view()}</ul>
            </Panel>
        }
    })
}
