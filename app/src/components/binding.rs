//! A role with its scope, as plain text.

use menagerie_model::access::Binding;

use crate::i18n::{messages, punctuation};

/// Formats a binding: `operator, alpha/orders`.
pub fn describe_binding(binding: &Binding) -> String {
    format!(
        "{}{}{}",
        (messages().shell.role)(binding.role),
        punctuation().comma,
        (messages().access.binding_scope)(binding)
    )
}
