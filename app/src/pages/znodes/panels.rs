//! The panels around the selected znode's data: stat, quota, queue, owner, ACL, bookmarks and past
//! changes.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::{Explained, number::thousands, znodes::QueueLabels};
use menagerie_model::{
    EnsembleName, Timestamp,
    audit::znode_change::ZnodeChangeRecord,
    znodes::{
        Acl, Stat, ZnodePath,
        change::{Quota, QuotaLimit},
        escape_invisible,
    },
};
use menagerie_routes as routes;
use menagerie_view::znodes::page::{Queue, QueueEntry, SessionOwner, ZnodePage};

use crate::{
    components::ZxidText,
    i18n::{messages, punctuation},
    ui::{Ago, Dash, Icon, IconName, Mark, Note, Panel, Shape},
};

/// The selected znode's stat, with ZooKeeper's field names.
#[component]
pub fn StatPanel(stat: Stat, now: Timestamp) -> impl IntoView {
    let text = &messages().znodes;
    // The root and ZooKeeper's built-in znodes have no creation time.
    let created = if stat.ctime.ms() == 0 {
        Either::Left(view! { <Dash /> })
    } else {
        Either::Right(view! { <Ago at=stat.ctime now /> })
    };
    let changed = if (text.was_changed)(&stat) {
        Either::Left(view! { <Ago at=stat.mtime now /> })
    } else {
        Either::Right(text.never)
    };
    view! {
        <Panel id="stat" title=text.stat>
            <div class="body">
                <dl class="kv stat">
                    <dt>"czxid"</dt>
                    <dd>
                        <ZxidText zxid=stat.czxid />
                    </dd>
                    <dt>"mzxid"</dt>
                    <dd>
                        <ZxidText zxid=stat.mzxid />
                    </dd>
                    <dt>"pzxid"</dt>
                    <dd>
                        <ZxidText zxid=stat.pzxid />
                    </dd>
                    <dt>{text.created}</dt>
                    <dd>{created}</dd>
                    <dt>{text.changed}</dt>
                    <dd>{changed}</dd>
                    <dt>"version"</dt>
                    <dd>{stat.version.to_string()}</dd>
                    <dt>"cversion"</dt>
                    <dd>{stat.cversion.to_string()}</dd>
                    <dt>{text.next_sequence}</dt>
                    <dd>{thousands(stat.next_sequence().into())}</dd>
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
pub fn QuotaPanel(name: EnsembleName, path: ZnodePath, quota: Quota) -> impl IntoView {
    let text = &messages().znodes;
    let row = |label: &'static str,
               used: Option<u64>,
               [soft, hard]: [QuotaLimit; 2],
               format_value: fn(u64) -> String| {
        let used = used?;
        let [soft, hard] = [soft, hard].map(|limit| quota.limits.get(&limit).copied());
        let is_exceeded = soft.into_iter().chain(hard).any(|limit| used > limit);
        Some(view! {
            <dt>{label}</dt>
            <dd>
                {is_exceeded
                    .then(|| {
                        view! {
                            <Mark shape=Shape::Warn />
                            " "
                        }
                    })}
                {(text
                    .quota_used)(
                    format_value(used),
                    soft.map(format_value),
                    hard.map(format_value),
                )}
            </dd>
        })
    };
    let znodes = row(
        text.quota_znodes,
        quota.znodes,
        [QuotaLimit::Znodes, QuotaLimit::HardZnodes],
        thousands,
    );
    let bytes =
        row(text.quota_bytes, quota.bytes, [QuotaLimit::Bytes, QuotaLimit::HardBytes], text.bytes);
    let ancestor_link = (quota.path != path).then(|| {
        let href = routes::znode(&name, quota.path.as_str()).to_string();
        view! {
            <p class="more">
                <a href=href data-noscroll="">
                    {(text.quota_path)(quota.path.as_str())}
                </a>
            </p>
        }
    });
    view! {
        <Panel id="quota" title=text.quota>
            <div class="body">
                <dl class="kv stat">{znodes}{bytes}</dl>
            </div>
            {ancestor_link}
        </Panel>
    }
}

/// The queue of a lock or an election: the first contender, those waiting, and when each joined.
#[component]
pub fn QueuePanel(name: EnsembleName, queue: Queue, now: Timestamp) -> impl IntoView {
    let text = &messages().znodes;
    let QueueLabels { title, first } = (text.queue)(queue.kind);
    let more = queue.total.saturating_sub(queue.entries.len() as u64);
    let row = move |(index, entry): (usize, QueueEntry)| {
        let href = routes::znode(&name, entry.path.as_str()).to_string();
        let client = if entry.client.is_some() || entry.is_unseen {
            (messages().clients.known_client)(&entry.session, entry.client.as_ref())
        } else {
            (messages().clients.unknown_client)(&entry.session)
        };
        view! {
            <li>
                <div>
                    <strong>{if index == 0 { first } else { text.waiting }}</strong>
                    " "
                    <a class="mono" href=href data-noscroll="">
                        {client}
                    </a>
                    <p class="soft">{text.joined}" "<Ago at=entry.since now /></p>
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

/// The owner of an ephemeral znode: its session, client and pod, and the znodes that would
/// disappear with that session. Renders nothing for a persistent znode.
#[component]
pub fn EphemeralOwner(page: ZnodePage) -> impl IntoView {
    let text = &messages().znodes;
    let client_text = &messages().clients;
    let session = page.stat.ephemeral_owner?;
    let (rows, footer) = match page.ephemeral_owner {
        SessionOwner::Unknown => (vec![stat_row(text.session, session, None)], None),
        SessionOwner::Unlisted { is_disconnected, last_seen } => {
            let mut rows = vec![stat_row(text.session, session.clone(), None)];
            let seen = last_seen.map(|client| (client_text.known_client)(&session, Some(&client)));
            rows.extend(seen.map(|client| {
                stat_row(client_text.client, client, Some(client_text.last_seen.to_owned()))
            }));
            (rows, is_disconnected.then(|| client_text.disconnected.to_owned()))
        }
        SessionOwner::Client { client, znodes } => {
            let mut rows = vec![
                stat_row(
                    text.session,
                    session,
                    Some((client_text.session_timeout)(client.timeout_ms)),
                ),
                stat_row(
                    client_text.client,
                    client.address.clone(),
                    Some((client_text.connected_to)(&client.member)),
                ),
            ];
            rows.extend(
                client
                    .user
                    .as_deref()
                    .map(|user| stat_row(client_text.user, escape_invisible(user), None)),
            );
            if let Some(pod) = &client.pod {
                rows.push(stat_row(
                    client_text.pod,
                    format!("{}/{}", pod.namespace, pod.name),
                    pod.node.as_deref().map(client_text.on_node),
                ));
                rows.extend(
                    pod.workload
                        .clone()
                        .map(|workload| stat_row(client_text.workload, workload, None)),
                );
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

fn stat_row(label: &'static str, value: String, note: Option<String>) -> impl IntoView {
    view! {
        <li>
            <span class="dim">{label}</span>
            <b class="mono">{value}</b>
            <span class="soft">{note}</span>
        </li>
    }
}

/// The selected znode's ACL, with a warning if the ensemble doesn't enforce ACLs.
#[component]
pub fn AclTable(acl: Option<Vec<Acl>>, version: i32, skipped: bool) -> impl IntoView {
    let text = &messages().znodes;
    let Explained { title, detail } = text.acl_skipped;
    let warning = skipped.then(|| {
        view! {
            <div class="body">
                <Note shape=Shape::Warn title detail />
            </div>
        }
    });
    let body = match acl {
        None => Either::Left(view! { <p class="body soft">{text.acl_denied}</p> }),
        Some(entries) => {
            let headings = text
                .permissions
                .iter()
                .map(|(letter, label)| {
                    view! {
                        <th scope="col">
                            <abbr title=*label>{*letter}</abbr>
                        </th>
                    }
                })
                .collect_view();
            let rows = entries.into_iter().map(acl_row).collect_view();
            Either::Right(view! {
                <div class="scroll">
                    <table class="tbl acl">
                        <caption class="vh">{(text.acl_caption)(version)}</caption>
                        <thead>
                            <tr>
                                <th scope="col">{text.identity}</th>
                                {headings}
                            </tr>
                        </thead>
                        <tbody>{rows}</tbody>
                    </table>
                </div>
            })
        }
    };
    view! {
        <Panel id="acl" title=text.acl>
            {warning}
            {body}
        </Panel>
    }
}

fn acl_row(entry: Acl) -> impl IntoView {
    let text = &messages().znodes;
    let cells =
        [entry.read, entry.write, entry.create, entry.delete, entry.admin].map(|is_granted| {
            let (class, mark, label) =
                if is_granted { ("", "●", text.yes) } else { ("dim", "–", text.no) };
            view! {
                <td class=class>
                    <span aria-hidden="true">{mark}</span>
                    <span class="vh">{label}</span>
                </td>
            }
        });
    view! {
        <tr>
            <th scope="row" class="mono">
                {format!("{}:{}", entry.scheme, entry.id)}
            </th>
            {cells.into_iter().collect_view()}
        </tr>
    }
}

/// Links to the bookmarks, and a button that adds the selected znode.
#[component]
pub fn Bookmarks(name: EnsembleName, current: ZnodePath, paths: Vec<ZnodePath>) -> impl IntoView {
    let text = &messages().znodes;
    let add = (current.depth() > 0 && !paths.contains(&current)).then(|| {
        view! {
            <button class="btn s">
                <Icon name=IconName::Plus />
                {text.bookmark}
            </button>
        }
    });
    let links = paths.iter().map(|path| {
        let label = escape_invisible(path.as_str());
        view! {
            <span class="join">
                <a
                    class="btn s mono"
                    href=routes::znode(&name, path.as_str()).to_string()
                    data-noscroll=""
                    title=label.clone()
                >
                    <span class="cut">{label.clone()}</span>
                </a>
                <button
                    class="btn s"
                    name="remove"
                    value=path.to_string()
                    aria-label=(text.unbookmark)(&label)
                >
                    <Icon name=IconName::Cross />
                </button>
            </span>
        }
    });
    view! {
        <form
            class="row bookmarks"
            method="post"
            action=routes::bookmark_znode(&name).to_string()
            aria-label=text.bookmarks
        >
            <input type="hidden" name="path" value=current.to_string() />
            {links.collect_view()}
            {add}
        </form>
    }
}

/// Past changes, with a button for each one that can be undone. Renders nothing if there are none.
#[component]
pub fn Changes(
    name: EnsembleName,
    changes: Vec<ZnodeChangeRecord>,
    now: Timestamp,
) -> impl IntoView {
    let text = &messages().znode_change;
    let row = move |change: ZnodeChangeRecord| {
        let href = routes::znode(&name, change.path.as_str()).to_string();
        let undo = change.undoable.then(|| {
            let action = routes::undo_znode_change(&name, change.number).to_string();
            view! {
                <form method="post" action=action data-undo=change.number.to_string()>
                    <button class="btn s">{text.undo}</button>
                </form>
            }
        });
        view! {
            <li>
                <div>
                    <strong>{(text.change_label)(change.action, change.result)}</strong>
                    " "
                    <a class="mono" href=href data-noscroll="">
                        {escape_invisible(change.path.as_str())}
                    </a>
                    <p class="soft">
                        {(text.by)(&change.actor)}{punctuation().comma}<Ago at=change.at now />
                    </p>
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
