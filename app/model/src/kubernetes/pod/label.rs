//! Keys and values of labels, checked as Kubernetes checks them.

/// The longest part of a key and the longest value of a label.
const PART: usize = 63;
/// The longest domain.
const DOMAIN: usize = 253;

/// A qualified name: `name`, or `domain/name`.
pub fn is_key(key: &str) -> bool {
    match key.split_once('/') {
        None => is_part(key),
        Some((domain, name)) => is_domain(domain) && is_part(name),
    }
}

/// A value of a label, which may be empty.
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
