//! Lists the fields in which an operator overrides its baseline, one per line. Environment
//! variables are masked, because they may hold secrets.

use menagerie_model::opensaola::operator::FieldOverride;
use serde_json::Value;

/// The only unmasked variable. It says which namespaces the operator manages.
const UNMASKED_VARIABLE: &str = "WATCH_NAMESPACE";
const MASK: &str = "…";

/// Returns every value under `spec.deployment` with its path. List items are identified by name, or
/// else by index.
pub fn fields(deployment: &Value) -> Vec<FieldOverride> {
    let mut overrides = Vec::new();
    walk(deployment, "", true, &mut overrides);
    overrides
}

fn walk(value: &Value, path: &str, is_visible: bool, overrides: &mut Vec<FieldOverride>) {
    match value {
        Value::Object(map) if !map.is_empty() => {
            let is_item = path.ends_with(']');
            let is_variable = is_item && path.contains(".env[");
            for (key, inner) in map {
                if is_item && key == "name" {
                    continue;
                }
                let is_secret = key.to_ascii_lowercase().contains("password")
                    || (is_variable && !path.ends_with(&format!("[{UNMASKED_VARIABLE}]")));
                walk(inner, &join(path, key), is_visible && !is_secret, overrides);
            }
        }
        Value::Array(items) if !items.is_empty() => {
            for (index, item) in items.iter().enumerate() {
                let name = match item.get("name") {
                    Some(Value::String(name)) => name.clone(),
                    _ => index.to_string(),
                };
                walk(item, &format!("{path}[{name}]"), is_visible, overrides);
            }
        }
        leaf => {
            let value = match leaf {
                _ if !is_visible => MASK.to_owned(),
                Value::String(text) => text.clone(),
                _ => leaf.to_string(),
            };
            overrides.push(FieldOverride { path: path.to_owned(), value });
        }
    }
}

fn join(path: &str, key: &str) -> String {
    if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn fields_have_paths_and_masked_variables() {
        let container = json!({"name": "{{ .Globe.Name }}", "env": [
            {"name": "WATCH_NAMESPACE", "value": "orders"},
            {"name": "TOKEN", "value": "secret"},
            {"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "s", "key": "k"}}},
        ], "resources": {"limits": {"cpu": "1"}}});
        let pod = json!({
            "containers": [container],
            "tolerations": [{"key": "zk", "operator": "Exists"}],
        });
        let actual = fields(
            &json!({"spec": {"replicas": 2, "template": {"spec": pod}}, "adminPassword": "x"}),
        );
        let actual: Vec<_> = actual
            .iter()
            .map(|field| {
                (field.path.trim_start_matches("spec.template.spec."), field.value.as_str())
            })
            .collect();
        let name = "containers[{{ .Globe.Name }}]";
        let expected = [
            ("adminPassword", "…"),
            ("spec.replicas", "2"),
            (&*format!("{name}.env[WATCH_NAMESPACE].value"), "orders"),
            (&*format!("{name}.env[TOKEN].value"), "…"),
            (&*format!("{name}.env[KEY].valueFrom.secretKeyRef.key"), "…"),
            (&*format!("{name}.env[KEY].valueFrom.secretKeyRef.name"), "…"),
            (&*format!("{name}.resources.limits.cpu"), "1"),
            ("tolerations[0].key", "zk"),
            ("tolerations[0].operator", "Exists"),
        ];
        let mut actual = actual;
        let mut expected = expected.to_vec();
        actual.sort_unstable();
        expected.sort_unstable();
        assert_eq!(actual, expected);
        assert!(
            fields(&json!({"spec": {}})).iter().all(|field| field.value == "{}"),
            "an empty object is listed as such"
        );
    }
}
