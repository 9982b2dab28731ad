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
    let mut values = match key {
        SecurityField::Tls => vec!["off", "menagerie", "secret", "issuer", "cluster-issuer"],
        SecurityField::Plaintext => vec!["yes", "no"],
        SecurityField::MemberSasl | SecurityField::RequireSasl => vec!["no", "yes"],
        _ => Vec::new(),
    };
    let name = key.into_str();
    let label = (text.label)(key);
    let hint = (text.hint)(key);
    let error = field_error(errors, FieldName::Security(key));
    let value = value.to_owned();
    if values.is_empty() {
        return erased(view! { <Field name label value hint error /> });
    }
    let is_set_by_preset = matches!(key, SecurityField::Tls | SecurityField::MemberSasl);
    if has_preset && is_set_by_preset {
        values.insert(0, "");
    }
    let choices: Vec<Choice> = values
        .into_iter()
        .map(|value| Choice { value: value.into(), label: (text.choice)(key, value).into() })
        .collect();
    erased(view! { <Field name label value hint error choices /> })
}
