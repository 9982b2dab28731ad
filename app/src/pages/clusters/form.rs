//! The forms that add, change and remove a cluster. A token is never shown, not even after a
//! rejection.

use leptos::prelude::*;
use menagerie_model::{clusters::ClusterConnection, form_field::Field as FieldName};
use menagerie_routes as routes;
use menagerie_view::{clusters::ConnectionsQuery, original::Original};

use crate::{
    i18n::{messages, punctuation},
    state::use_form_error,
    ui::{CopyButton, Field, Panel, original_field},
};

const MANIFEST_FILE: &str = "cluster-access.yaml";
const COMMANDS: &str = r#"kubectl apply -f cluster-access.yaml
kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}{"\n"}'
kubectl -n menagerie get secret menagerie-token -o jsonpath='{.data.ca\.crt}{"\n"}'
kubectl -n menagerie get secret menagerie-token -o jsonpath='{.data.token}{"\n"}'"#;

#[component]
pub fn AddCluster(input: ClusterConnection) -> impl IntoView {
    let text = &messages().clusters;
    view! {
        <Panel id="add" title=text.add>
            <div class="body stack">
                <p>{text.step_manifest}</p>
                <div class="row">
                    {download_link(false, text.manifest)}
                    {download_link(true, text.manifest_read_only)}
                </div>
                <p>
                    {text.step_commands}{punctuation().space}<CopyButton text=COMMANDS.to_owned() />
                </p>
                <pre class="code" tabindex="0" role="region" aria-label=text.commands>
                    {COMMANDS}
                </pre>
                <p>{text.step_paste}</p>
                <ConnectionForm input is_new=true />
            </div>
        </Panel>
    }
}

fn download_link(is_read_only: bool, label: &'static str) -> impl IntoView {
    view! {
        <a
            class="btn s"
            rel="external"
            download=MANIFEST_FILE
            href=routes::cluster_manifest(is_read_only).to_string()
        >
            {label}
        </a>
    }
}

#[component]
pub fn EditCluster(input: ClusterConnection, original: Original) -> impl IntoView {
    let text = &messages().clusters;
    let name = input.name.clone();
    let title = format!("{}{}{name}", text.edit, punctuation().colon);
    view! {
        <Panel id="edit" title>
            <div class="body">
                <ConnectionForm input is_new=false original />
            </div>
        </Panel>
        <Panel id="remove" title=text.remove>
            <form class="body stack" method="post" action=routes::remove_cluster().to_string()>
                <input type="hidden" name="edit" value=name />
                <p>{text.remove_detail}</p>
                <div class="row">
                    <button class="btn">{text.remove}</button>
                </div>
            </form>
        </Panel>
    }
}

#[component]
fn ConnectionForm(
    input: ClusterConnection,
    is_new: bool,
    #[prop(optional)] original: Original,
) -> impl IntoView {
    let text = &messages().clusters;
    let invalid = use_form_error().with_untracked(routes::FormError::invalid_field);
    let error = |field| {
        invalid
            .as_ref()
            .filter(|(at, _)| *at == field)
            .map(|(_, error)| (messages().problem.field_error)(field, error))
    };
    let ClusterConnection { name, server, certificate_authority, namespace } = input;
    let list_url = || routes::clusters(&ConnectionsQuery::default()).to_string();
    let name = if is_new {
        view! {
            <Field
                name="name"
                label=text.name
                value=name
                hint=messages().create.name_hint
                error=error(FieldName::Name)
            />
        }
        .into_any()
    } else {
        view! {
            <input type="hidden" name="edit" value=name.clone() />
            <input type="hidden" name="name" value=name.clone() />
        }
        .into_any()
    };
    let token_invalid = error(FieldName::BearerToken).map(|_| "true");
    view! {
        <form class="stack" method="post" action=list_url()>
            {original_field(&original)}
            <div class="g3">
                {name}
                <Field
                    name="server"
                    label=text.server
                    value=server
                    hint="https://k8s.example:6443"
                    error=error(FieldName::ApiServer)
                />
                <Field
                    name="namespace"
                    label=text.namespace
                    value=namespace
                    hint=text.namespace_hint
                    error=error(FieldName::Namespace)
                />
            </div>
            <Field
                name="certificateAuthority"
                label=text.authority
                value=certificate_authority
                hint=text.authority_hint
                rows=4
                error=error(FieldName::CertificateAuthority)
            />
            <div class="field">
                <label for="token">{text.token}</label>
                <input
                    class="in"
                    id="token"
                    name="token"
                    type="password"
                    autocomplete="new-password"
                    required=is_new
                    aria-invalid=token_invalid
                    aria-describedby="token-note"
                />
                <p class="hint" id="token-note">
                    {if is_new { text.token_hint } else { text.token_keep_hint }}
                </p>
            </div>
            <div class="row">
                <button class="btn primary">{text.save}</button>
                {(!is_new)
                    .then(|| {
                        view! {
                            <a class="btn plain" href=list_url()>
                                {messages().plan.cancel}
                            </a>
                        }
                    })}
            </div>
        </form>
    }
}
