//! Converts between the model's structs and query strings, leaving out empty fields.
//!
//! An invalid query parses as the default, because users can edit any URL.

use serde::{Serialize, de::DeserializeOwned};

/// Returns `?a=b` without the empty fields, or an empty string if all are empty.
pub fn suffix<T: Serialize>(query: &T) -> String {
    let encoded = serde_urlencoded::to_string(query).unwrap_or_default();
    let non_empty: Vec<&str> = encoded
        .split('&')
        .filter(|pair| pair.split_once('=').is_some_and(|(_, value)| !value.is_empty()))
        .collect();
    if non_empty.is_empty() { String::new() } else { format!("?{}", non_empty.join("&")) }
}

/// Returns `a=b` without the empty fields.
pub fn encode<T: Serialize>(query: &T) -> String {
    suffix(query).trim_start_matches('?').to_owned()
}

/// Returns `?a=&b=c` with every field.
pub fn suffix_with_empty<T: Serialize>(query: &T) -> String {
    format!("?{}", serde_urlencoded::to_string(query).unwrap_or_default())
}

/// Returns `a=b&c=d` without the empty values.
pub fn encode_pairs(pairs: &[(&str, String)]) -> String {
    let non_empty: Vec<_> = pairs.iter().filter(|(_, value)| !value.is_empty()).collect();
    serde_urlencoded::to_string(non_empty).unwrap_or_default()
}

/// Parses a query string, falling back to the default.
pub fn parse_query<T: DeserializeOwned + Default>(query: &str) -> T {
    serde_urlencoded::from_str(query.trim_start_matches('?')).unwrap_or_default()
}

/// Returns a copy of the query with one field emptied.
pub fn clear_field<T: Clone>(query: &T, field: impl FnOnce(&mut T) -> &mut String) -> T {
    let mut cleared = query.clone();
    field(&mut cleared).clear();
    cleared
}
