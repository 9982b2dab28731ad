//! The selected znode's stat, with ZooKeeper's field names.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::thousands;
use menagerie_model::{Timestamp, znode::Stat};

use crate::{
    components::ZxidText,
    i18n::messages,
    ui::{Ago, Dash, Panel},
};

#[component]
pub fn StatPanel(stat: Stat, now: Timestamp) -> impl IntoView {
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
