//! The panels around the selected znode's data: stat, quota, sessions, ACL and past changes.

mod acl;
mod sessions;

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName, Timestamp,
    audit::znode_change::ZnodeChangeRecord,
    znodes::{
        Stat, ZnodePath,
        change::{Quota, QuotaLimit},
        escape_invisible,
    },
};
use menagerie_routes as routes;

use crate::{
    components::ZxidText,
    i18n::{messages, punctuation},
    ui::{Ago, Dash, Mark, Panel, Shape},
};

pub use self::{
    acl::AclTable,
    sessions::{EphemeralOwner, QueuePanel},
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
    let limit = |kind: QuotaLimit| quota.limits.get(&kind).copied();
    let znodes = quota.znodes.map(|used| {
        let (soft, hard) = (limit(QuotaLimit::Znodes), limit(QuotaLimit::HardZnodes));
        quota_row(text.quota_znodes, used, soft, hard, thousands)
    });
    let bytes = quota.bytes.map(|used| {
        let (soft, hard) = (limit(QuotaLimit::Bytes), limit(QuotaLimit::HardBytes));
        quota_row(text.quota_bytes, used, soft, hard, text.bytes)
    });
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

fn quota_row(
    label: &'static str,
    used: u64,
    soft: Option<u64>,
    hard: Option<u64>,
    format_value: fn(u64) -> String,
) -> impl IntoView {
    let is_exceeded = soft.into_iter().chain(hard).any(|limit| used > limit);
    let mark = is_exceeded.then(|| {
        view! {
            <Mark shape=Shape::Warn />
            " "
        }
    });
    let usage = (messages().znodes.quota_used)(
        format_value(used),
        soft.map(format_value),
        hard.map(format_value),
    );
    view! {
        <dt>{label}</dt>
        <dd>{mark} {usage}</dd>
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
    (!changes.is_empty()).then(|| {
        view! {
            <Panel id="changes" title=text.changes note=text.changes_note>
                <ul class="changes">
                    {changes
                        .into_iter()
                        .map(|change| change_row(&name, change, now))
                        .collect_view()}
                </ul>
            </Panel>
        }
    })
}

fn change_row(
    name: &EnsembleName,
    change: ZnodeChangeRecord,
    now: Timestamp,
) -> impl IntoView + use<> {
    let text = &messages().znode_change;
    let href = routes::znode(name, change.path.as_str()).to_string();
    let undo = change.undoable.then(|| {
        let action = routes::undo_znode_change(name, change.number).to_string();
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
}
