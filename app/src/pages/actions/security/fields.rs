//! The fields for TLS and SASL, which the create form has too.

use leptos::prelude::*;
use menagerie_model::{
    actions::security::SecurityField,
    form_field::{Field as FieldName, InvalidField},
};

use super::super::create::field_error;
use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Choice, Field},
};

/// Renders a field. With `has_preset`, a choice that the preset decides can be left empty.
pub(in crate::pages) fn field(
    key: SecurityField,
    value: &str,
    errors: &[InvalidField],
    has_preset: bool,
) -> AnyView {
    let text = &messages().security;
    let values: &[&str] = match key {
        SecurityField::Tls => &["off", "menagerie", "secret", "issuer", "cluster-issuer"],
        SecurityField::Plaintext => &["yes", "no"],
        SecurityField::MemberSasl | SecurityField::RequireSasl => &["no", "yes"],
        _ => &[],
    };
    let name = key.into_str();
    let label = (text.label)(key);
    let hint = (text.hint)(key);
    let error = field_error(errors, FieldName::Security(key));
    let value = value.to_owned();
    if values.is_empty() {
        return erased(view! { <Field name label value hint error /> });
    }
    let by_preset = (has_preset && matches!(key, SecurityField::Tls | SecurityField::MemberSasl))
        .then_some(&"");
    let choice =
        |value: &&str| Choice { value: (*value).into(), label: (text.choice)(key, value).into() };
    let choices: Vec<Choice> = by_preset.into_iter().chain(values).map(choice).collect();
    erased(view! { <Field name label value hint error choices /> })
}
