//! The znode browser: the tree expanded along the path, and the selected znode's data, stat, ACL, actions and past changes.

mod data;
mod tree;

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName, Timestamp,
    live::{ZnodeState, ZnodeUpdate},
    znode::{
        Acl, Stat, ZnodePath, ZnodeQuery,
        change::{Quota, QuotaLimit, ZnodeChangeRecord},
        escape_invisible,
        page::{Queue, QueueEntry, SessionOwner, ZnodePage},
        usage_page::UsageQuery,
    },
};
use menagerie_routes as routes;

use self::{data::Data, tree::Tree};
use crate::{
    components::{EnsembleTitle, LiveHealth, PageTitle, WatchedZnode, ZxidText},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{Ago, Dash, FormErrorNote, Icon, IconName, Loaded, Mark, Note, Panel, Shape, reactive},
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

/// The selected znode's stat, with ZooKeeper's field names.
#[component]
fn StatPanel(stat: Stat, now: Timestamp) -> impl IntoView {
    let text = &messages().znodes;
    // The root and ZooKeeper's built-in znodes have no creation time.
    let created = if stat.ctime.ms() == 0 { Either::Left(view! { <Dash/> }) } else { Either::Right(view! { <Ago at=stat.ctime now/> }) };
    let changed = if (text.was_changed)(&stat) { Either::Left(view! { <Ago at=stat.mtime now/> }) } else { Either::Right(text.never) };
    view! {
        <Panel id="stat" title=text.stat>
            <div class="body">
                <dl class="kv stat">
                    <dt>"czxid"</dt>
                    <dd><ZxidText zxid=stat.czxid/></dd>
                    <dt>"mzxid"</dt>
                    <dd><ZxidText zxid=stat.mzxid/></dd>
                    <dt>"pzxid"</dt>
                    <dd><ZxidText zxid=stat.pzxid/></dd>
                    <dt>{text.created}</dt>
                    <dd>{created}</dd>
                    <dt>{text.changed}</dt>
                    <dd>{changed}</dd>
                    <dt>"version"</dt>
                    <dd>{stat.version.to_string()}</dd>
                    <dt>"cversion"</dt>
                    <dd>{stat.cversion.to_string()}</dd>
                    <dt>"aversion"</dt>
                    <dd>{stat.aversion.to_string()}</dd>
                    <dt>{text.child_count}</dt>
                    <dd>{thousands(stat.num_children.unsigned_abs().into())}</dd>
                    <dt>{text.size}</dt>
                    <dd>{(text.bytes)(stat.data_length.unsigned_abs().into())}</dd>
                </dl>
            </div>
        </Panel>
    }
}

/// A subtree's quota and current usage. The quota may belong to an ancestor.
#[component]
fn QuotaPanel(name: EnsembleName, path: ZnodePath, quota: Quota) -> impl IntoView {
    let text = &messages().znodes;
    let row = |label: &'static str, used: Option<u64>, [soft, hard]: [QuotaLimit; 2], format_value: fn(u64) -> String| {
        let used = used?;
        let [soft, hard] = [soft, hard].map(|limit| quota.limits.get(&limit).copied());
        let is_exceeded = soft.into_iter().chain(hard).any(|limit| used > limit);
        Some(view! {
            <dt>{label}</dt>
            <dd>{is_exceeded.then(|| view! { <Mark shape=Shape::Warn/> " " })}{(text.quota_used)(format_value(used), soft.map(format_value), hard.map(format_value))}</dd>
        })
    };
    let znodes = row(text.quota_znodes, quota.znodes, [QuotaLimit::Znodes, QuotaLimit::HardZnodes], thousands);
    let bytes = row(text.quota_bytes, quota.bytes, [QuotaLimit::Bytes, QuotaLimit::HardBytes], text.bytes);
    let ancestor_link = (quota.path != path).then(|| {
        let href = routes::znode(&name, quota.path.as_str()).to_string();
        view! { <p class="more"><a href=href>{(text.quota_path)(quota.path.as_str())}</a></p> }
    });
    view! {
        <Panel id="quota" title=text.quota>
            <div class="body"><dl class="kv stat">{znodes}{bytes}</dl></div>
            {ancestor_link}
        </Panel>
    }
}

/// The queue of a lock or an election: the first contender, those waiting, and when each joined.
#[component]
fn QueuePanel(name: EnsembleName, queue: Queue, now: Timestamp) -> impl IntoView {
    let text = &messages().znodes;
    let [title, first] = (text.queue)(queue.kind);
    let more = queue.total.saturating_sub(queue.entries.len() as u64);
    let row = move |(index, entry): (usize, QueueEntry)| {
        let href = routes::znode(&name, entry.path.as_str()).to_string();
        let client = entry.client.map(|client| client.pod.map_or(client.address, |pod| format!("{}/{}", pod.namespace, pod.name)));
        view! {
            <li>
                <div>
                    <strong>{if index == 0 { first } else { text.waiting }}</strong>
                    " "
                    <a class="mono" href=href>{client.unwrap_or(entry.session)}</a>
                    <p class="soft">{text.joined}" "<Ago at=entry.since now/></p>
                </div>
            </li>
        }
    };
    view! {
        <Panel id="queue" title=title>
            <ol class="changes">{queue.entries.into_iter().enumerate().map(row).collect_view()}</ol>
            {(more > 0).then(|| view! { <p class="more">{(text.more_waiting)(more)}</p> })}
        </Panel>
    }
}

/// The owner of an ephemeral znode: its session, client and pod, and the znodes that would disappear with that session. Renders nothing
/// for a persistent znode.
#[component]
fn EphemeralOwner(page: ZnodePage) -> impl IntoView {
    let text = &messages().znodes;
    let client_text = &messages().clients;
    let session = page.stat.ephemeral_owner?;
    // The top byte of a session ID is the ID of the server that created it.
    let server =
        u64::from_str_radix(session.trim_start_matches("0x"), 16).ok().and_then(|id| u8::try_from(id >> 56).ok()).filter(|id| *id > 0);
    let created_by = server.map(text.session_origin);
    let row = |label: &'static str, value: String, note: Option<String>| {
        view! { <li><span class="dim">{label}</span><b class="mono">{value}</b><span class="soft">{note}</span></li> }
    };
    let (rows, footer) = match page.ephemeral_owner {
        SessionOwner::Unknown => (vec![row(text.session, session, created_by)], None),
        SessionOwner::Disconnected => (vec![row(text.session, session, created_by)], Some(client_text.disconnected.to_owned())),
        SessionOwner::Client { client, znodes } => {
            let mut rows = vec![
                row(text.session, session, Some((client_text.session_timeout)(client.timeout_ms))),
                row(client_text.client, client.address.clone(), Some((client_text.connected_to)(&client.member))),
            ];
            if let Some(pod) = &client.pod {
                rows.push(row(client_text.pod, format!("{}/{}", pod.namespace, pod.name), pod.node.as_deref().map(client_text.on_node)));
                rows.extend(pod.workload.clone().map(|workload| row(client_text.workload, workload, None)));
            }
            (rows, Some((client_text.expiry_note)(znodes, client.timeout_ms)))
        }
    };
    Some(view! {
        <Panel id="holder" title=text.holder note=text.holder_note>
            <ol class="chain">{rows}</ol>
            {footer.map(|footer| view! { <p class="more">{footer}</p> })}
        </Panel>
    })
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
