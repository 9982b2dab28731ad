//! The current OpenAPI document is backwards compatible with the released ones.

use std::fs;

use menagerie_api::document;
use serde_json::{Value, json};

use crate::support::environment::repository;

const RELEASED: [&str; 4] = [
    "openapi-released.json",
    "openapi-8ac5f9c.json",
    "openapi-b3e042b4.json",
    "openapi-c78db390.json",
];

/// OpenAPI keywords that are only documentation.
const DOC_KEYWORDS: [&str; 6] = ["description", "summary", "example", "examples", "title", "tags"];

fn load_released(file: &str) -> Value {
    serde_json::from_str(&fs::read_to_string(repository("end2end/released").join(file)).unwrap())
        .unwrap()
}

/// Lists the changes that would break an API client written against the old document.
fn breaking_changes(old: &Value, new: &Value) -> Vec<String> {
    let mut breaks = Vec::new();
    for section in ["paths", "components", "security"] {
        compare(&format!("/{section}"), &old[section], &new[section], &mut breaks);
    }
    let in_responses = schemas_in(old, "responses");
    for name in schemas_in(old, "requestBody") {
        // A request may need fewer fields than before.
        if !in_responses.contains(&name) {
            breaks
                .retain(|text| !text.starts_with(&format!("/components/schemas/{name}/required")));
        }
        let required = |document: &Value| {
            document["components"]["schemas"][&name]["required"]
                .as_array()
                .cloned()
                .unwrap_or_default()
        };
        let added = required(new).into_iter().filter(|field| !required(old).contains(field));
        breaks.extend(added.map(|field| format!("{name}: requests now need {field}")));
    }
    breaks
}

fn compare(pointer: &str, old: &Value, new: &Value, breaks: &mut Vec<String>) {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            // Keys under `properties` are field names, and a field may be called `title`.
            for (key, value) in old.iter().filter(|(key, _)| {
                pointer.ends_with("/properties") || !DOC_KEYWORDS.contains(&key.as_str())
            }) {
                compare(
                    &format!("{pointer}/{key}"),
                    value,
                    new.get(key).unwrap_or(&Value::Null),
                    breaks,
                );
            }
            let required_names = |parameters: Option<&Value>| -> Vec<Value> {
                let list = parameters.and_then(Value::as_array).into_iter().flatten();
                list.filter(|parameter| parameter["required"] == true)
                    .map(|parameter| parameter["name"].clone())
                    .collect()
            };
            let added = required_names(new.get("parameters"))
                .into_iter()
                .filter(|name| !required_names(old.get("parameters")).contains(name));
            breaks.extend(added.map(|name| format!("{pointer}: requests now need {name}")));
        }
        // Lists may grow, except for `type`: making a type nullable is a breaking change.
        (Value::Array(old), Value::Array(new)) if !pointer.ends_with("/type") => {
            let is_compatible = |item: &Value, candidate: &Value| {
                let mut item_breaks = Vec::new();
                compare(pointer, item, candidate, &mut item_breaks);
                item_breaks.is_empty()
            };
            let removed = old
                .iter()
                .filter(|item| !new.iter().any(|candidate| is_compatible(item, candidate)));
            breaks.extend(removed.map(|item| format!("{pointer}: lost {item}")));
        }
        _ if old != new => breaks.push(format!("{pointer}: {old} became {new}")),
        _ => {}
    }
}

/// Lists the names of the schemas that this part of the operations uses, directly or indirectly.
fn schemas_in(document: &Value, part: &str) -> Vec<String> {
    let operations = document["paths"]
        .as_object()
        .unwrap()
        .values()
        .flat_map(|item| item.as_object().unwrap().values());
    let mut pending: Vec<&Value> = operations.map(|operation| &operation[part]).collect();
    let mut names = Vec::new();
    while let Some(value) = pending.pop() {
        match value {
            Value::Object(fields) => pending.extend(fields.values()),
            Value::Array(items) => pending.extend(items),
            Value::String(text) => {
                if let Some(name) = text
                    .strip_prefix("#/components/schemas/")
                    .filter(|name| !names.iter().any(|known| known == name))
                {
                    names.push(name.to_owned());
                    pending.push(&document["components"]["schemas"][name]);
                }
            }
            _ => {}
        }
    }
    names
}

#[test]
fn openapi_document_has_no_breaking_changes() {
    let current = serde_json::to_value(document()).unwrap();
    for file in RELEASED {
        let breaks = breaking_changes(&load_released(file), &current);
        assert!(breaks.is_empty(), "{file}: {breaks:#?}");
    }
}

#[test]
fn comparison_detects_each_breaking_change() {
    let old = load_released(RELEASED[1]);
    let changes = [
        ("/paths/~1api~1v1~1ensembles/post", Value::Null),
        ("/paths/~1api~1v1~1ensembles/get/parameters", json!([])),
        ("/paths/~1api~1v1~1ensembles/get/parameters/0/required", json!(true)),
        ("/paths/~1api~1v1~1ensembles/get/operationId", json!("renamed")),
        ("/components/schemas/Restore", Value::Null),
        ("/components/schemas/Restore/properties/actor/type", json!(["string", "null"])),
        ("/components/schemas/Restore/required", json!([])),
        ("/components/schemas/Problem/properties/title", Value::Null),
    ];
    for (pointer, value) in changes {
        let mut new = old.clone();
        *new.pointer_mut(pointer).unwrap() = value;
        assert!(!breaking_changes(&old, &new).is_empty(), "{pointer}");
    }
    let mut new = old.clone();
    new["components"]["schemas"]["WriteZnode"]["required"] = json!(["reason"]);
    assert_eq!(breaking_changes(&old, &new), ["WriteZnode: requests now need \"reason\""]);
}
