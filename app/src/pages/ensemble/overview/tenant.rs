//! A tenant's use of its quota, and how its clients connect.

use leptos::prelude::*;
use menagerie_i18n::number::{bytes, thousands};
use menagerie_model::tenants::{Tenant, secret_name};

use super::PageState;
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    ui::{CopyButton, Panel},
};

pub fn render_tenant(state: PageState) -> AnyView {
    let text = &messages().ensemble.tenant;
    let usage = reactive(move || {
        state.with(|page| {
            let quota = page.status.tenant.as_ref()?.quota;
            Some((
                render_limit(text.znodes, page.status.znodes, quota.znodes, thousands),
                render_limit(text.bytes, page.status.data_size, quota.bytes, bytes),
            ))
        })
    });
    // Memoised, so that updates of the counters disturb neither a selection nor the focus.
    let access = Memo::new(move |_| {
        state.with(|page| (page.status.tenant.clone(), page.status.client_endpoint.clone()))
    });
    let connect = reactive(move || {
        access.with(|(tenant, connect_string)| {
            Some(render_access(tenant.as_deref()?, connect_string.clone()))
        })
    });
    erased(view! {
        <Panel id="quota" title=text.quota>
            <dl class="body kv">{usage}</dl>
        </Panel>
        <Panel id="connect" title=messages().connect.title>
            <div class="body stack tight">{connect}</div>
        </Panel>
    })
}

fn render_limit(
    label: &'static str,
    used: Option<u64>,
    limit: u64,
    format: fn(u64) -> String,
) -> AnyView {
    let meter = used.map(|used| {
        view! {
            <meter
                max="100"
                high="90"
                optimum="0"
                value=(used.saturating_mul(100) / limit.max(1)).min(100).to_string()
                aria-label=label
            ></meter>
        }
    });
    let used = used.map_or_else(|| "–".to_owned(), format);
    let limit = (messages().ensemble.tenant.of_limit)(&format(limit));
    erased(view! {
        <dt>{label}</dt>
        <dd class="use">
            <span>
                <b>{used}</b>
                " "
                <span class="dim">{limit}</span>
            </span>
            {meter}
        </dd>
    })
}

fn render_access(tenant: &Tenant, connect_string: Option<String>) -> AnyView {
    let text = &messages().ensemble.tenant;
    erased(view! {
        <dl class="kv">
            {copyable_row(text.secret, secret_name(&tenant.name))}
            {connect_string
                .map(|connect_string| copyable_row(
                    messages().connect.connect_string,
                    connect_string,
                ))} {copyable_row(text.user, format!("sasl:{}", tenant.user))} <dt>{text.host}</dt>
            <dd>{tenant.host.to_string()}</dd>
        </dl>
        <p class="soft">{text.secret_hint}</p>
    })
}

fn copyable_row(label: &'static str, value: String) -> impl IntoView {
    view! {
        <dt>{label}</dt>
        <dd class="row">
            <code>{value.clone()}</code>
            <CopyButton text=value />
        </dd>
    }
}
