//! The form fields of each kind of change. Hidden fields carry the version and the data that the
//! user started from.

use leptos::{either::EitherOf6, prelude::*};
use menagerie_i18n::znodes::change::LoginLabels;
use menagerie_model::{
    IntoEnumIterator,
    form_field::Field as FieldName,
    znodes::change::{MAX_DATA_BYTES, QuotaLimit, ZnodeMode},
};
use menagerie_view::checkbox;
use menagerie_view::znodes::{
    change::{
        action::ZnodeAction,
        form::{InputFormat, ZnodeForm},
    },
    page::ZnodeChangePage,
};

use super::InvalidField;
use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    ui::{Choice, Field, Icon, IconName, original_field},
};

/// A change beyond these sizes runs as an operation.
pub const MANY_ZNODES: u64 = 1_000;
const MANY_BYTES: u64 = 4_000_000;

#[component]
pub fn Fields(page: ZnodeChangePage, invalid: InvalidField) -> impl IntoView {
    let hidden = hidden_values(&page)
        .into_iter()
        .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
        .collect_view();
    view! {
        {hidden}
        {action_fields(&page, &invalid, |_, _| None)}
        {confirmations(&page)}
        {reason(&page, &invalid)}
    }
}

pub fn field_error(invalid: &InvalidField, field: FieldName) -> Option<String> {
    invalid
        .as_ref()
        .filter(|(invalid_field, _)| *invalid_field == field)
        .map(|(_, error)| (messages().problem.field_error)(field, error))
}

pub fn hidden_values(page: &ZnodeChangePage) -> Vec<(&'static str, String)> {
    let ZnodeChangePage { path, form, subtree, .. } = page;
    let count = subtree.as_ref().map(|subtree| subtree.count.to_string()).unwrap_or_default();
    let hidden = [
        ("path", path.to_string()),
        ("version", form.version.clone()),
        ("was", form.original.clone()),
        ("lines", form.line_endings.clone()),
        ("count", count),
        ("undoable", checkbox::value(page.no_undo.is_none()).to_owned()),
        ("czxid", form.czxid.clone()),
        (
            "newest",
            subtree
                .as_ref()
                .and_then(|subtree| subtree.newest)
                .map_or_else(|| form.newest.clone(), |newest| newest.to_string()),
        ),
    ];
    hidden.into_iter().filter(|(_, value)| !value.is_empty()).collect()
}

/// Takes an ACL and a hint, and returns a control to use instead of the text area.
type AclControl = fn(&str, &'static str) -> Option<AnyView>;

pub fn action_fields(
    page: &ZnodeChangePage,
    invalid: &InvalidField,
    acl_control: AclControl,
) -> AnyView {
    let text = &messages().znode_change;
    let error_for = |field: FieldName| field_error(invalid, field);
    let ZnodeChangePage { path, form, .. } = page;
    erased(match page.action {
        ZnodeAction::Create => {
            let is_open = page.locks_out
                || invalid.as_ref().is_some_and(|(invalid_field, _)| {
                    matches!(invalid_field, FieldName::Mode | FieldName::Ttl | FieldName::Acl)
                });
            let modes = ZnodeMode::iter()
                .map(|mode| Choice {
                    value: mode.into_str().into(),
                    label: (text.mode_label)(mode).into(),
                })
                .collect::<Vec<_>>();
            EitherOf6::A(view! {
                <Field
                    name="name"
                    label=text.name
                    value=form.name.clone()
                    hint=(text.name_hint)(path.as_str())
                    error=error_for(FieldName::Name)
                />
                {data_fields(page, invalid)}
                <details class="submit-option" open=is_open>
                    <summary>
                        <Icon name=IconName::Right />
                        {text.options}
                    </summary>
                    <div class="stack">
                        <Field
                            name="mode"
                            label=text.mode
                            value=form.mode.clone()
                            choices=modes
                            error=error_for(FieldName::Mode)
                        />
                        <Field
                            name="ttl"
                            label=text.ttl
                            value=form.ttl.clone()
                            hint=text.ttl_hint
                            error=error_for(FieldName::Ttl)
                        />
                        {acl_fields(form, invalid, acl_control, text.inherit_acl_hint)}
                    </div>
                </details>
            })
        }
        ZnodeAction::Write => EitherOf6::B(data_fields(page, invalid)),
        ZnodeAction::Acl => EitherOf6::C((
            original_field(&form.original_values()),
            acl_fields(form, invalid, acl_control, text.masked_digest_hint),
        )),
        ZnodeAction::Copy | ZnodeAction::Move => EitherOf6::D(view! {
            <Field
                name="to"
                label=text.destination
                value=form.to.clone()
                hint=text.destination_hint
                error=error_for(FieldName::To)
            />
        }),
        ZnodeAction::Quota => {
            let field = |limit: QuotaLimit| {
                let value = form.limit(limit).to_owned();
                let error = error_for(FieldName::Quota(limit));
                view! {
                    <Field
                        name=limit.into_str()
                        label=(text.limit)(limit)
                        value
                        hint=(text.limit_hint)(limit)
                        error
                    />
                }
            };
            EitherOf6::F(view! {
                {original_field(&form.original_values())}
                <p class="soft">{text.no_limits}</p>
                <div class="pair">{field(QuotaLimit::Znodes)}{field(QuotaLimit::Bytes)}</div>
                <div class="pair">
                    {field(QuotaLimit::HardZnodes)}{field(QuotaLimit::HardBytes)}
                </div>
            })
        }
        // The deletion of children has a form of its own.
        ZnodeAction::Delete | ZnodeAction::Clear => EitherOf6::E(()),
    })
}

fn acl_fields(
    form: &ZnodeForm,
    invalid: &InvalidField,
    acl_control: AclControl,
    hint: &'static str,
) -> AnyView {
    let text = &messages().znode_change;
    let entries = acl_control(&form.acl, hint).unwrap_or_else(|| {
        let hint = punctuation().join(&[hint, text.acl_hint]);
        erased(view! {
            <Field
                name="acl"
                label=text.acl
                value=form.acl.clone()
                hint
                rows=4
                error=field_error(invalid, FieldName::Acl)
            />
        })
    });
    erased(view! {
        {entries}
        {login_fields()}
    })
}

fn data_fields(page: &ZnodeChangePage, invalid: &InvalidField) -> AnyView {
    let text = &messages().znode_change;
    let form = &page.form;
    let formats = InputFormat::iter()
        .map(|format| Choice {
            value: format.into_str().into(),
            label: (text.format_label)(format).into(),
        })
        .collect::<Vec<_>>();
    if form.needs_file() {
        let file = file_field(form, (text.file_only)(page.stat.data_length.unsigned_abs().into()));
        return view! {
            <input type="hidden" name="written" value=ZnodeForm::FILE_ONLY />
            {file}
        }
        .into_any();
    }
    let file = file_field(form, text.file_hint.into());
    view! {
        <Field
            name="data"
            label=text.data
            value=form.data.clone()
            hint=(text.size_limit)(MAX_DATA_BYTES as u64)
            rows=16
            error=field_error(invalid, FieldName::Data)
        />
        <div class="pair">
            <Field
                name="written"
                label=text.format
                value=form.format().into_str()
                choices=formats
            />
            {file}
        </div>
    }
    .into_any()
}

fn file_field(form: &ZnodeForm, hint: String) -> impl IntoView + use<> {
    let text = &messages().znode_change;
    view! {
        <div class="field">
            <label for="file">{if form.needs_file() { text.data } else { text.file }}</label>
            <input
                class="in"
                type="file"
                id="file"
                name="file"
                required=form.needs_file()
                aria-describedby="file-note"
            />
            <p class="hint" id="file-note">
                {hint}
            </p>
        </div>
    }
}

/// Renders the fields of a new digest entry. The server adds it to the others, with the password's
/// hash.
fn login_fields() -> AnyView {
    let text = &messages().znode_change;
    let LoginLabels { user, password, permissions } = text.login;
    let rights = &text.login_rights;
    let choices = [("cdrwa", rights.all), ("cdrw", rights.change), ("r", rights.read)];
    let choices: Vec<Choice> =
        choices.map(|(value, label)| Choice { value: value.into(), label: label.into() }).into();
    erased(view! {
        <details class="submit-option acl-login">
            <summary>
                <Icon name=IconName::Right />
                {text.add_login}
            </summary>
            <div class="pair">
                <Field name="login_user" label=user value="" />
                <div class="field">
                    <label for="login_password">{password}</label>
                    <input
                        class="in"
                        id="login_password"
                        name="login_password"
                        type="password"
                        autocomplete="new-password"
                        aria-describedby="login-note"
                    />
                    <p class="hint" id="login-note">
                        {text.login_hint}
                    </p>
                </div>
                <Field name="login_permissions" label=permissions value="" choices />
            </div>
        </details>
    })
}

/// Renders the fields by which the user accepts what the preview has found.
pub fn confirmations(page: &ZnodeChangePage) -> AnyView {
    let text = &messages().znode_change;
    let ZnodeChangePage { path, form, owner, .. } = page;
    let action = page.action;
    let subtree = if matches!(action, ZnodeAction::Acl | ZnodeAction::Delete) {
        page.subtree.as_ref()
    } else {
        None
    };
    let recursive = subtree.map(
        |subtree| view! { <RecursiveCheckbox action count=subtree.count checked=form.recursive /> },
    );
    let name_field = (owner.is_some()
        || action == ZnodeAction::Clear
        || !page.counters_behind.is_empty())
    .then(|| {
        view! {
            <Field
                name="typed"
                label=(text.confirm_name)(path.name())
                value=form.confirmation.clone()
            />
        }
    });
    let lockout = page.locks_out.then(|| {
        view! {
            <label class="check">
                <input type="checkbox" name="lockout" value="yes" checked=form.lockout />
                <span>{text.accept_lockout}</span>
            </label>
        }
    });
    let loss = is_undo_uncertain(page).then(|| accept_loss(form.without_undo));
    erased(view! {
        {recursive}
        {lockout}
        {loss}
        {name_field}
    })
}

/// Returns whether an operation may find that it can't store the undo which the preview promises.
/// The form may have stopped waiting by then, so it has to ask beforehand.
pub fn is_undo_uncertain(page: &ZnodeChangePage) -> bool {
    let (is_partial, znodes, bytes) = match (&page.subtree, &page.clear) {
        (Some(subtree), _) => (subtree.is_partial, subtree.count, subtree.bytes),
        (None, Some(clear)) => (clear.is_partial, clear.znodes, clear.bytes),
        (None, None) => return false,
    };
    page.no_undo.is_none() && (is_partial || znodes > MANY_ZNODES || bytes > MANY_BYTES)
}

pub fn accept_loss(is_checked: bool) -> AnyView {
    erased(view! {
        <label class="check">
            <input type="checkbox" name="without_undo" value="yes" checked=is_checked />
            <span>{messages().znode_change.accept_loss}</span>
        </label>
    })
}

pub fn reason(page: &ZnodeChangePage, invalid: &InvalidField) -> AnyView {
    let text = &messages().plan;
    let error = field_error(invalid, FieldName::Reason);
    let prompt = &page.reason_prompt;
    let value = if page.form.reason.is_empty() && error.is_none() {
        prompt.last.clone()
    } else {
        page.form.reason.clone()
    };
    let hint =
        if prompt.is_optional { messages().policy_editor.reason_hint } else { text.reason_hint };
    erased(view! { <Field name="reason" label=text.reason value hint error /> })
}

#[component]
fn RecursiveCheckbox(action: ZnodeAction, count: u64, checked: bool) -> impl IntoView {
    view! {
        <label class="check">
            <input type="checkbox" name="below" value="yes" checked=checked />
            <span>{(messages().znode_change.recursive)(action, count)}</span>
        </label>
    }
}
