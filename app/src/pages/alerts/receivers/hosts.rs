//! The hosts that console receivers may use.

use leptos::prelude::*;
use menagerie_model::{alerts::receiver::AllowedHost, form_field::Field as FieldName};
use menagerie_routes as routes;
use menagerie_view::alerts::receiver::{HostForm, ReceiverForm};

use crate::{
    i18n::messages,
    state::use_original,
    ui::{Field, Panel},
};

/// Renders the list. `form` is `None` for a viewer who can't change it. `pending` is the receiver
/// that the viewer came to add.
pub(super) fn panel(
    hosts: Vec<AllowedHost>,
    form: Option<HostForm>,
    pending: ReceiverForm,
) -> impl IntoView {
    let text = &messages().receivers;
    let can_change = form.is_some();
    (can_change || !hosts.is_empty()).then(|| {
        view! {
            <Panel id="hosts" title=text.hosts note=text.hosts_note>
                <ul class="others">
                    {hosts.into_iter().map(|host| host_row(host, can_change)).collect_view()}
                </ul>
                {form.map(|form| host_form(form, &pending))}
            </Panel>
        }
    })
}

fn host_row(host: AllowedHost, can_remove: bool) -> impl IntoView {
    let text = &messages().receivers;
    let pattern = host.pattern.to_string();
    let remove = can_remove.then(|| {
        view! {
            <form method="post" action=routes::remove_host(&pattern).to_string()>
                <button class="btn s" aria-label=(text.remove)(&pattern)>
                    {messages().alerts.remove}
                </button>
            </form>
        }
    });
    let note = host.is_internal.then(|| view! { <p class="soft">{text.internal}</p> });
    view! {
        <li>
            <div>
                <strong class="mono">{pattern}</strong>
                {note}
            </div>
            {remove}
        </li>
    }
}

fn host_form(
    HostForm { host, internal }: HostForm,
    pending: &ReceiverForm,
) -> impl IntoView + use<> {
    let text = &messages().receivers;
    let action = routes::allow_host(pending).with_original(&use_original()).to_string();
    view! {
        <form method="post" action=action class="body fields">
            <Field
                name="host"
                label=(messages().problem.field)(FieldName::Host)
                value=host
                hint=text.host_hint
            />
            <div class="row">
                <label class="check">
                    <input type="checkbox" name="internal" value="true" checked=internal />
                    <span>{text.internal}</span>
                </label>
            </div>
            <div class="row">
                <button class="btn">{text.allow_host}</button>
            </div>
        </form>
    }
}
