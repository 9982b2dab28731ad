//! Converts between the model's structs and query strings, leaving out empty fields.
//!
//! An invalid query parses as the default, because users can edit any URL.

use serde::{Serialize, de::DeserializeOwned};

/// Returns `?a=b` without the empty fields, or an empty string if all are empty.
pub fn of<T: Serialize>(query: &T) -> String {
    let all = serde_urlencoded::to_string(query).unwrap_or_default();
    let set: Vec<&str> = all.split('&').filter(|pair| pair.split_once('=').is_some_and(|(_, value)| !value.is_empty())).collect();
    if set.is_empty() { String::new() } else { format!("?{}", set.join("&")) }
}

/// Returns `a=b` without the empty fields.
pub fn filled<T: Serialize>(query: &T) -> String {
    of(query).trim_start_matches('?').to_owned()
}

/// Returns `?a=&b=c` with every field.
pub fn whole<T: Serialize>(query: &T) -> String {
    format!("?{}", serde_urlencoded::to_string(query).unwrap_or_default())
}

/// Returns `a=b&c=d` without the empty values.
pub fn write(pairs: &[(&str, String)]) -> String {
    let set: Vec<_> = pairs.iter().filter(|(_, value)| !value.is_empty()).collect();
    serde_urlencoded::to_string(set).unwrap_or_default()
}

/// Parses a query string, falling back to the default.
pub fn read<T: DeserializeOwned + Default>(query: &str) -> T {
    serde_urlencoded::from_str(query.trim_start_matches('?')).unwrap_or_default()
}

/// Returns a copy of the query with one field emptied.
pub fn clear<T: Clone>(query: &T, field: impl FnOnce(&mut T) -> &mut String) -> T {
    let mut other = query.clone();
    field(&mut other).clear();
    other
}
