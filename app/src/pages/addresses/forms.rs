//! The forms that add, change and remove an ensemble outside Kubernetes, and those of the allowed
//! list.

use leptos::prelude::*;
use menagerie_model::{
    addresses::AddressError,
    form_field::{Field as FieldName, FieldError},
};
use menagerie_routes as routes;
use menagerie_view::addresses::AddressForm;

use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    state::use_form_error,
    ui::{Field, Panel, original_field},
};

pub fn render_address_form(form: &AddressForm) -> AnyView {
    let text = &messages().addresses;
    let AddressForm { edit, group, name, connect_string, tls, admin_port, .. } = form.clone();
    let list_url = || routes::addresses(&AddressForm::default()).to_string();
    let (title, identity) = if edit {
        let title = format!("{}{}{group}/{name}", text.edit, punctuation().colon);
        let fields = view! {
            <input type="hidden" name="edit" value="true" />
            {render_hidden_name(form)}
            {original_field(&form.original)}
        };
        (title, erased(fields))
    } else {
        let fields = view! {
            <Field
                name="name"
                label=text.name
                value=name
                hint=messages().create.name_hint
                error=find_error(FieldName::Name)
            />
            <Field
                name="group"
                label=text.group
                value=group
                hint=text.group_hint
                error=find_error(FieldName::AddressGroup)
            />
        };
        (text.add.to_owned(), erased(fields))
    };
    let (connect_error, port_error) =
        (find_error(FieldName::ConnectString), find_error(FieldName::AdminPort));
    erased(view! {
        <Panel id="add" title>
            <form class="body stack" method="post" action=list_url()>
                <Field
                    name="connectString"
                    label=text.connect_string
                    value=connect_string
                    hint=text.connect_string_hint
                    placeholder="zk1.example.com:2181,zk2.example.com:2181"
                    error=connect_error
                />
                <label class="check">
                    <input type="checkbox" name="tls" value="true" checked=tls />
                    <span>{text.tls}</span>
                </label>
                <div class="g3">
                    {identity}
                    <Field
                        name="adminPort"
                        label=text.admin_port
                        value=admin_port
                        hint=text.admin_port_hint
                        error=port_error
                    />
                </div>
                {render_consequences(edit)}
                <div class="row">
                    <button class="btn primary">{text.save}</button>
                    {edit
                        .then(|| {
                            view! {
                                <a class="btn plain" href=list_url()>
                                    {messages().plan.cancel}
                                </a>
                            }
                        })}
                </div>
            </form>
        </Panel>
    })
}

/// Says what happens to the credentials, or asks if the form was refused for want of a proof.
fn render_consequences(is_edit: bool) -> AnyView {
    let text = &messages().addresses;
    let error = use_form_error().with_untracked(routes::FormError::invalid_field);
    if !matches!(error, Some((_, FieldError::Address(AddressError::UnprovenTree)))) {
        let hint = if is_edit { text.change_hint } else { text.credentials_hint };
        return erased(view! { <p class="soft">{hint}</p> });
    }
    erased(view! {
        <label class="check">
            <input type="radio" name="tree" value="new" required />
            <span>{text.new_tree}</span>
        </label>
        <label class="check">
            <input type="radio" name="tree" value="same" required />
            <span>{text.same_tree}</span>
        </label>
    })
}

pub fn render_removal(form: &AddressForm) -> AnyView {
    let text = &messages().addresses;
    let name = render_hidden_name(form);
    erased(view! {
        <Panel id="remove" title=text.remove>
            <form class="body stack" method="post" action=routes::remove_address().to_string()>
                {name}
                <p>{text.remove_detail}</p>
                <div class="row">
                    <button class="btn">{text.remove}</button>
                </div>
            </form>
        </Panel>
    })
}

/// If the ensemble's form was refused for an address, that is filled in here, and the ensemble's
/// input is kept.
pub fn render_allowed_list(allowed: Vec<String>, form: &AddressForm) -> AnyView {
    let text = &messages().addresses;
    let pattern = match use_form_error().with_untracked(routes::FormError::invalid_field) {
        Some((_, FieldError::Address(AddressError::NotAllowed(address)))) => address,
        _ => form.pattern.clone(),
    };
    let action =
        routes::allow_address(&AddressForm { pattern: String::new(), ..form.clone() }).to_string();
    let none = allowed.is_empty().then(|| {
        view! {
            <li>
                <p class="soft">{text.no_allowed}</p>
            </li>
        }
    });
    let error = find_error(FieldName::AllowedAddress);
    erased(view! {
        <Panel id="allowed" title=text.allowed note=text.allowed_note>
            <ul class="others">{none}{allowed.into_iter().map(render_entry).collect_view()}</ul>
            <form class="body stack" method="post" action=action>
                <Field
                    name="pattern"
                    label=text.pattern
                    value=pattern
                    hint=text.pattern_hint
                    error
                />
                <div class="row">
                    <button class="btn">{text.allow}</button>
                </div>
            </form>
        </Panel>
    })
}

fn render_entry(pattern: String) -> AnyView {
    let label = (messages().receivers.remove)(&pattern);
    let value = pattern.clone();
    erased(view! {
        <li>
            <strong class="mono">{pattern}</strong>
            <form method="post" action=routes::disallow_address().to_string()>
                <button class="btn s" name="pattern" value=value aria-label=label>
                    {messages().alerts.remove}
                </button>
            </form>
        </li>
    })
}

fn render_hidden_name(form: &AddressForm) -> AnyView {
    erased(view! {
        <input type="hidden" name="group" value=form.group.clone() />
        <input type="hidden" name="name" value=form.name.clone() />
    })
}

fn find_error(field: FieldName) -> Option<String> {
    let (at, error) = use_form_error().with_untracked(routes::FormError::invalid_field)?;
    (at == field).then(|| (messages().problem.field_error)(field, &error))
}
