//! Builds JSON merge patches.

use serde_json::{Value, json};

/// Wraps `part` in one object per key, as in `{"spec": {"replicas": 5}}`. A `part` that changes
/// nothing stays `null`.
pub(crate) fn nest(path: &[impl AsRef<str>], part: Value) -> Value {
    if part.is_null() {
        return part;
    }
    path.iter().rev().fold(part, |value, key| json!({key.as_ref(): value}))
}

/// Sets the value at `path`, creating missing parents.
pub(crate) fn set_path(tree: &mut Value, path: &[&str], value: Value) {
    match path {
        [] => *tree = value,
        [key, rest @ ..] => {
            if !tree.is_object() {
                *tree = json!({});
            }
            set_path(&mut tree[*key], rest, value);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_patch_contains_only_its_part() {
        assert_eq!(
            nest(&["spec", "necessary", "replicas"], json!(5)),
            json!({"spec": {"necessary": {"replicas": 5}}})
        );
        assert_eq!(nest(&["spec"], Value::Null), Value::Null);
    }
}
