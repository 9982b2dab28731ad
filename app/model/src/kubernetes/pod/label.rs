//! Validates label keys and values by the Kubernetes rules.

/// Maximum length of a key's segment and of a label value.
const PART: usize = 63;
const DOMAIN: usize = 253;

/// Returns whether `key` is a valid `name` or `domain/name`.
pub fn is_key(key: &str) -> bool {
    match key.split_once('/') {
        None => is_part(key),
        Some((domain, name)) => is_domain(domain) && is_part(name),
    }
}

/// Returns whether `value` is a valid label value, which can be empty.
pub fn is_label_value(value: &str) -> bool {
    value.is_empty() || is_part(value)
}

fn is_part(text: &str) -> bool {
    let edge = |byte: Option<u8>| byte.is_some_and(|byte| byte.is_ascii_alphanumeric());
    let inside = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    text.len() <= PART && text.bytes().all(inside) && edge(text.bytes().next()) && edge(text.bytes().last())
}

fn is_domain(text: &str) -> bool {
    let label = |part: &str| crate::name::check_label(part, PART as u8).is_ok();
    text.len() <= DOMAIN && text.split('.').all(label)
}
