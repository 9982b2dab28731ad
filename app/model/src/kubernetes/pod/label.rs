//! Validates label keys and values by the Kubernetes rules.

/// Maximum length of a key's segment and of a label value.
const MAX_SEGMENT_LEN: usize = 63;
const MAX_DOMAIN_LEN: usize = 253;

/// Returns whether `key` is a valid `name` or `domain/name`.
pub fn is_qualified_name(key: &str) -> bool {
    match key.split_once('/') {
        None => is_segment(key),
        Some((domain, name)) => is_domain(domain) && is_segment(name),
    }
}

/// Returns whether `value` is a valid label value, which can be empty.
pub fn is_label_value(value: &str) -> bool {
    value.is_empty() || is_segment(value)
}

fn is_segment(text: &str) -> bool {
    text.len() <= MAX_SEGMENT_LEN
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
        && text.starts_with(|c: char| c.is_ascii_alphanumeric())
        && text.ends_with(|c: char| c.is_ascii_alphanumeric())
}

/// Returns whether `text` is a DNS subdomain, as the names of most objects must be.
pub fn is_domain(text: &str) -> bool {
    text.len() <= MAX_DOMAIN_LEN
        && text.split('.').all(|part| crate::name::check_label(part, MAX_SEGMENT_LEN as u8).is_ok())
}
