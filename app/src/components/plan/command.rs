//! The `curl` command that does the same as the confirmation button. It includes the plan's
//! fingerprint, so only the reviewed plan can run.

use leptos::prelude::*;
use menagerie_model::{
    actions::{
        create::CreateSpec, expand_volumes::VolumePurpose, intent::Intent, restart::RestartBy,
        security::TlsChoice, settings::SettingChange,
    },
    ensemble::{driver::DriverKind, security::Enforcement},
    plan::Plan,
    self_service::policy::Timing,
};
use menagerie_routes as routes;
use serde_json::{Map, Value, json};

use crate::{
    components::use_submit_input,
    i18n::messages,
    ui::{Icon, IconName},
};

/// The command, initially collapsed.
#[component]
pub fn CurlCommand(plan: Plan, reason: RwSignal<String>) -> impl IntoView {
    let text = &messages().plan;
    let command = move || {
        reason.with(|reason| {
            curl_command(&plan, if reason.trim().is_empty() { text.command_reason } else { reason })
        })
    };
    // The command has no start time and no override, so it would not do the same as a form that has
    // one.
    let input = use_submit_input();
    let is_hidden = move || {
        input
            .try_with(|input| !input.start_at.is_empty() || !input.emergency.is_empty())
            .unwrap_or_default()
    };
    view! {
        <details class="command" hidden=is_hidden>
            <summary>
                <Icon name=IconName::Right />
                {text.command}
            </summary>
            <pre class="code" tabindex="0" role="region" aria-label=text.command>
                {command}
            </pre>
            <p class="hint">{text.command_note}</p>
        </details>
    }
}

fn curl_command(plan: &Plan, reason: &str) -> String {
    let url = match plan.intent {
        Intent::Create(_) => routes::api_ensembles(),
        _ => routes::api_action(&plan.ensemble, plan.intent.action()),
    };
    let must_wait = plan
        .policy
        .as_ref()
        .is_some_and(|policy| policy.needs_approval() || policy.timing() != Timing::Open);
    let query = if must_wait { "?request=true" } else { "" };
    let mut body = match &plan.intent {
        Intent::Restart { by } if *by != RestartBy::Menagerie => {
            into_object(json!({ "by": by.into_str() }))
        }
        Intent::Replace { myid } | Intent::RestartMember { myid } => {
            into_object(json!({ "member": myid }))
        }
        Intent::ExpandVolumes { volume, storage } => {
            into_object(json!({ "storage": storage, "log": *volume == VolumePurpose::Log }))
        }
        Intent::Restore { source, at, zxid: Some(zxid) } => into_object(json!({
            "source": source.to_string(),
            "time": zxid.to_string(),
            "backup": at.rfc3339(),
        })),
        Intent::Restore { source, at, zxid: None } => {
            into_object(json!({ "source": source.to_string(), "time": at.rfc3339() }))
        }
        Intent::Recover { lost } => into_object(json!({ "lost": lost })),
        Intent::Upgrade { version, .. } => into_object(json!({ "version": version })),
        Intent::Scale { to } => into_object(json!({ "members": to })),
        Intent::ScaleWithObservers { to, observers } => {
            into_object(json!({ "members": to, "observers": observers }))
        }
        Intent::Delete { volumes } => into_object(json!({ "volumes": volumes })),
        Intent::Configure { changes, later } => {
            let settings: Map<String, Value> = changes
                .iter()
                .map(|change| (change.key.key().to_owned(), json!(change.after)))
                .collect();
            into_object(json!({ "settings": settings, "later": later }))
        }
        Intent::PodTemplate { changes } => {
            let fields: Map<String, Value> = changes
                .iter()
                .map(|change| (change.key.into_str().to_owned(), json!(change.after)))
                .collect();
            into_object(json!({ "fields": fields }))
        }
        Intent::Security(change) => {
            let mut body = into_object(json!({
                "tls": change.tls.as_ref().map(TlsChoice::key),
                "plaintext": change.allows_plaintext,
                "memberSasl": change.member_sasl,
                "requireSasl": change.requires_sasl,
                "addUsers": change.add_users,
                "removeUsers": change.remove_users,
                "rotate": change.rotate,
                "retire": change.retire,
            }));
            body.retain(|_, value| !value.is_null() && *value != json!([]));
            body
        }
        Intent::Create(spec) => {
            let name = &plan.ensemble;
            let mut body = into_object(json!({
                "driver": spec.driver.into_str(),
                "cluster": name.cluster,
                "namespace": name.namespace,
                "name": name.name,
                "members": spec.members,
                "version": spec.version,
                "cpu": spec.cpu,
                "memory": spec.memory,
                "heapMb": spec.heap_mb,
                "storage": spec.storage,
                "storageClass": spec.storage_class,
                "volumes": spec.volumes.into_str(),
            }));
            if spec.driver == DriverKind::StatefulSet || spec.network_policy {
                body.insert("networkPolicy".into(), spec.network_policy.into());
            }
            if spec.observers > 0 {
                body.insert("observers".into(), spec.observers.into());
            }
            if spec.reuses_volumes {
                body.insert("takeOver".into(), true.into());
            }
            body.extend(feature_fields(spec));
            body.extend(
                spec.pods
                    .iter()
                    .map(|change| (change.key.into_str().to_owned(), json!(change.after))),
            );
            body
        }
        _ => Map::new(),
    };
    body.insert("reason".into(), reason.into());
    body.insert("plan".into(), plan.fingerprint.clone().into());
    let body = Value::Object(body).to_string().replace('\'', "'\\''");
    format!(
        "curl -X POST \"$MENAGERIE_SERVER{url}{query}\" \\\n  -H \"Authorization: Bearer \
         $MENAGERIE_TOKEN\" \\\n  -H 'Content-Type: application/json' \\\n  -d '{body}'"
    )
}

/// Returns the fields for a new ensemble's settings, TLS and SASL.
fn feature_fields(spec: &CreateSpec) -> Map<String, Value> {
    let security = &spec.security;
    let mut fields = into_object(json!({
        "settings": spec.settings.iter().map(setting_line).collect::<Vec<_>>().join("\n"),
        "tls": security.certificate_source().map(ToString::to_string),
        "plaintext": (!security.allows_plaintext()).then_some(false),
        "memberSasl": (security.member_sasl != Enforcement::Off).then_some(true),
        "requireSasl": security.requires_sasl.then_some(true),
        "addUsers": security.users.keys().cloned().collect::<Vec<_>>().join(","),
    }));
    fields.retain(|_, value| !value.is_null() && *value != "");
    fields
}

fn setting_line(change: &SettingChange) -> String {
    format!("{}={}", change.key.key(), change.after.as_deref().unwrap_or_default())
}

fn into_object(value: Value) -> Map<String, Value> {
    match value {
        Value::Object(map) => map,
        _ => Map::new(),
    }
}
