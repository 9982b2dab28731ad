//! The preview for an approver of a change that isn't an operation.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::tenants::TenantChange;
use menagerie_model::{
    plan::DiffLine,
    requests::direct_change::Effect,
    znodes::{change::ZnodeMode, escape_invisible},
};
use menagerie_view::{
    fleet::object_action::ObjectAction,
    requests::direct_change::{DataPreview, DirectPreview, WritePreview},
};

use super::diff_line;
use crate::{
    i18n::{messages, punctuation},
    ui::{Note, Panel, Shape},
};

#[component]
pub fn DirectChangePreview(preview: DirectPreview) -> impl IntoView {
    let text = &messages().direct_change;
    let no_undo = preview.no_undo.map(|reason| {
        let Explained { title, detail } = (messages().znode_change.no_undo)(reason);
        view! { <Note shape=Shape::Warn title detail /> }
    });
    let note = if let Effect::Znodes(znodes) = &preview.change.effect {
        (text.counts)(znodes)
    } else {
        String::new()
    };
    let (description, details) = match preview.change.effect {
        Effect::Znodes(_) => {
            (text.version_checked, write_list(preview.writes, preview.omitted, preview.counters))
        }
        Effect::Restore { source, backup_at } => {
            let backups = &messages().backups;
            let facts = vec![
                (backups.source, format!("{source} · {}", backup_at.format_utc())),
                (backups.target, preview.change.ensemble.to_string()),
            ];
            (backups.restore_hint, fact_list(facts))
        }
        Effect::Move { source, .. } => {
            let moves = &messages().moves;
            (
                moves.requested,
                fact_list(vec![
                    (moves.source, source.to_string()),
                    (moves.target, preview.change.ensemble.to_string()),
                ]),
            )
        }
        Effect::Tenant(change) => {
            ((messages().tenants.effect)(&change), fact_list(tenant_facts(&change)))
        }
        Effect::RemoveVolumes { claims } => (
            (messages().objects.action_detail)(ObjectAction::Remove),
            name_list(claims.into_iter().map(|claim| claim.name).collect()),
        ),
        Effect::Hide { stateful_sets } => {
            ((messages().objects.action_detail)(ObjectAction::Hide), name_list(stateful_sets))
        }
        Effect::UpdatePackage { from, to } => {
            let update = &messages().publish.update;
            (update.detail, fact_list(vec![(update.from, from), (update.to, to)]))
        }
    };
    view! {
        {no_undo}
        <Panel id="direct-change" title=text.heading note>
            <div class="body stack tight direct-change">
                <p class="soft">{description}</p>
                {details}
            </div>
        </Panel>
    }
}

fn tenant_facts(change: &TenantChange) -> Vec<(&'static str, String)> {
    let labels = &messages().ensemble.tenant;
    let describe = messages().tenants.quota;
    match change {
        TenantChange::Create { host, path, quota, .. } => {
            let path = path.as_ref().map(ToString::to_string).unwrap_or_default();
            vec![
                (labels.host, host.to_string()),
                (labels.chroot, path),
                (labels.quota, describe(*quota)),
            ]
        }
        TenantChange::Resize { quota } => vec![(labels.quota, describe(*quota))],
        TenantChange::Delete { .. } => Vec::new(),
    }
}

fn fact_list(facts: Vec<(&'static str, String)>) -> AnyView {
    let known = facts.into_iter().filter(|(_, value)| !value.is_empty());
    let rows = known
        .map(|(label, value)| {
            view! {
                <dt>{label}</dt>
                <dd class="mono">{value}</dd>
            }
        })
        .collect_view();
    view! { <dl class="kv">{rows}</dl> }.into_any()
}

fn name_list(names: Vec<String>) -> AnyView {
    view! {
        <ul class="mono">
            {names.into_iter().map(|name| view! { <li>{name}</li> }).collect_view()}
        </ul>
    }
    .into_any()
}

fn write_list(writes: Vec<WritePreview>, omitted: u64, counters: u64) -> AnyView {
    let omitted = (omitted > 0)
        .then(|| view! { <p class="soft">{(messages().znode_change.subtree_more)(omitted)}</p> });
    let counters = (counters > 0)
        .then(|| view! { <p class="soft">{(messages().direct_change.counters)(counters)}</p> });
    view! {
        {writes.into_iter().map(write_entry).collect_view()}
        {omitted}
        {counters}
    }
    .into_any()
}

fn write_entry(write: WritePreview) -> impl IntoView {
    let text = &messages().direct_change;
    let path = escape_invisible(write.path.as_str());
    let size = messages().znodes.bytes;
    let data = write.data.map(|data| match data {
        DataPreview::Diff(lines) => diff(text.data, &path, lines),
        DataPreview::Hashed { bytes: 0, .. } => {
            view! { <p class="soft">{text.no_data}</p> }.into_any()
        }
        DataPreview::Hashed { bytes, sha256 } => view! {
            <p class="soft">
                {(text.hashed)(&size(bytes))}{punctuation().space}
                <span class="mono">{sha256}</span>
            </p>
        }
        .into_any(),
        DataPreview::Hidden { bytes } => {
            view! { <p class="soft">{(text.hidden)(&size(bytes))}</p> }.into_any()
        }
    });
    let acl = (!write.acl.is_empty()).then(|| diff("ACL", &path, write.acl));
    let mode =
        (write.mode != ZnodeMode::Persistent).then(|| format!(" · {}", write.mode.into_str()));
    let ttl = write.ttl_s.map(|seconds| format!(" · TTL {seconds} s"));
    view! {
        <p>
            <strong>{(text.write)(write.kind)}</strong>
            " "
            <span class="mono">{path}</span>
            {mode}
            {ttl}
        </p>
        {data}
        {acl}
    }
}

fn diff(caption: &'static str, path: &str, lines: Vec<DiffLine>) -> AnyView {
    let label = format!("{caption} {path}");
    view! {
        <figure>
            <figcaption class="soft">{caption}</figcaption>
            <div class="diff" tabindex="0" role="region" aria-label=label>
                {lines.into_iter().map(diff_line).collect_view()}
            </div>
        </figure>
    }
    .into_any()
}
