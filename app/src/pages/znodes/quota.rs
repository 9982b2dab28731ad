//! A subtree's quota and current usage.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName,
    znode::{
        ZnodePath,
        change::{Quota, QuotaLimit},
    },
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Mark, Panel, Shape},
};

/// The panel. The quota may belong to an ancestor.
#[component]
pub fn QuotaPanel(name: EnsembleName, path: ZnodePath, quota: Quota) -> impl IntoView {
    let w = &words().znodes;
    let row = |label: &'static str, used: Option<u64>, [warns, rejects]: [QuotaLimit; 2], text: fn(u64) -> String| {
        let used = used?;
        let [warns, rejects] = [warns, rejects].map(|limit| quota.limits.get(&limit).copied());
        let is_above = warns.into_iter().chain(rejects).any(|limit| used > limit);
        Some(view! {
            <dt>{label}</dt>
            <dd>{is_above.then(|| view! { <Mark shape=Shape::Warn/> " " })}{(w.quota_used)(text(used), warns.map(text), rejects.map(text))}</dd>
        })
    };
    let znodes = row(w.quota_znodes, quota.znodes, [QuotaLimit::Znodes, QuotaLimit::HardZnodes], thousands);
    let bytes = row(w.quota_bytes, quota.bytes, [QuotaLimit::Bytes, QuotaLimit::HardBytes], w.bytes);
    let of = (quota.path != path).then(|| {
        let href = routes::znode(&name, quota.path.as_str()).to_string();
        view! { <p class="more"><a href=href>{(w.quota_of)(quota.path.as_str())}</a></p> }
    });
    view! {
        <Panel id="quota" title=w.quota>
            <div class="body"><dl class="kv stat">{znodes}{bytes}</dl></div>
            {of}
        </Panel>
    }
}
