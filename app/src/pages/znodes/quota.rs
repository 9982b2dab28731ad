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
    i18n::messages,
    ui::{Mark, Panel, Shape},
};

/// The panel. The quota may belong to an ancestor.
#[component]
pub fn QuotaPanel(name: EnsembleName, path: ZnodePath, quota: Quota) -> impl IntoView {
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
