//! OpenSaola's deep merge, and the creation of JSON merge patches.

use serde_json::{Map, Value};

/// Merges `overlay` into `base`: maps recursively, and lists by `name`, by `serviceAccountName` or
/// else by position.
pub fn deep_merge(base: &mut Value, overlay: &Value) {
    match (base, overlay) {
        (Value::Object(base), Value::Object(overlay)) => {
            for (name, value) in overlay {
                deep_merge(base.entry(name.clone()).or_insert(Value::Null), value);
            }
        }
        (Value::Array(base), Value::Array(overlay)) => {
            for (position, item) in overlay.iter().enumerate() {
                let index = match merge_key(item) {
                    Some(name) => {
                        base.iter().position(|candidate| merge_key(candidate) == Some(name))
                    }
                    None => (position < base.len()).then_some(position),
                };
                match index.and_then(|index| base.get_mut(index)) {
                    Some(existing) => deep_merge(existing, item),
                    None => base.push(item.clone()),
                }
            }
        }
        (base, overlay) => *base = overlay.clone(),
    }
}

fn merge_key(item: &Value) -> Option<&str> {
    ["name", "serviceAccountName"].iter().find_map(|key| item.get(key)).and_then(Value::as_str)
}

/// Returns the JSON merge patch that turns `old` into `new`, or `None` if they are equal.
pub fn merge_patch(old: &Value, new: &Value) -> Option<Value> {
    if old == new {
        return None;
    }
    let (Value::Object(before), Value::Object(after)) = (old, new) else {
        return Some(new.clone());
    };
    let mut patch: Map<String, Value> = after
        .iter()
        .filter_map(|(name, value)| {
            merge_patch(before.get(name).unwrap_or(&Value::Null), value)
                .map(|change| (name.clone(), change))
        })
        .collect();
    patch.extend(
        before
            .keys()
            .filter(|name| !after.contains_key(*name))
            .map(|name| (name.clone(), Value::Null)),
    );
    Some(Value::Object(patch))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn lists_merge_by_name_or_position() {
        let mut base = json!({"env": [{"name": "TZ", "value": "a"}], "ports": [1, 2]});
        deep_merge(
            &mut base,
            &json!({
                "env": [{"name": "HEAP", "value": "96"}, {"name": "TZ", "value": "b"}],
                "ports": [9],
            }),
        );
        assert_eq!(
            base,
            json!({
                "env": [{"name": "TZ", "value": "b"}, {"name": "HEAP", "value": "96"}],
                "ports": [9, 2],
            })
        );
    }

    #[test]
    fn merge_patch_nulls_removed_keys() {
        let patch =
            merge_patch(&json!({"a": 1, "b": {"c": 1, "d": 2}}), &json!({"b": {"c": 1, "d": 3}}));
        assert_eq!(patch, Some(json!({"a": null, "b": {"d": 3}})));
        assert_eq!(merge_patch(&json!({"a": 1}), &json!({"a": 1})), None);
    }
}
