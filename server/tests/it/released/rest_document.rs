//! The current OpenAPI document is backwards compatible with the released ones.

use std::fs;

use menagerie_api::document;
use serde_json::{Value, json};

use crate::support::environment::repository;

const RELEASED: [&str; 2] = ["openapi-released.json", "openapi-8ac5f9c.json"];

/// OpenAPI keywords that are only documentation.
const PROSE: [&str; 6] = ["description", "summary", "example", "examples", "title", "tags"];

fn released(file: &str) -> Value {
    serde_json::from_str(&fs::read_to_string(repository("end2end/released").join(file)).unwrap()).unwrap()
}

/// Lists the changes that would break an API client written against the old document.
fn breaks(old: &Value, new: &Value) -> Vec<String> {
    let mut breaks = Vec::new();
    for part in ["paths", "components", "security"] {
        compare(&format!("/{part}"), &old[part], &new[part], &mut breaks);
    }
    for name in request_schemas(old) {
        let required = |document: &Value| document["components"]["schemas"][&name]["required"].as_array().cloned().unwrap_or_default();
        let added = required(new).into_iter().filter(|field| !required(old).contains(field));
        breaks.extend(added.map(|field| format!("{name}: requests now need {field}")));
    }
    breaks
}

fn compare(at: &str, old: &Value, new: &Value, breaks: &mut Vec<String>) {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            // Keys under `properties` are field names, and a field may be called `title`.
            for (key, value) in old.iter().filter(|(key, _)| at.ends_with("/properties") || !PROSE.contains(&key.as_str())) {
                compare(&format!("{at}/{key}"), value, new.get(key).unwrap_or(&Value::Null), breaks);
            }
            let needed = |parameters: Option<&Value>| -> Vec<Value> {
                let all = parameters.and_then(Value::as_array).into_iter().flatten();
                all.filter(|parameter| parameter["required"] == true).map(|parameter| parameter["name"].clone()).collect()
            };
            let added = needed(new.get("parameters")).into_iter().filter(|name| !needed(old.get("parameters")).contains(name));
            breaks.extend(added.map(|name| format!("{at}: requests now need {name}")));
        }
        // Lists may grow, except for `type`: making a type nullable is a breaking change.
        (Value::Array(old), Value::Array(new)) if !at.ends_with("/type") => {
            let is_kept = |item: &Value, candidate: &Value| {
                let mut found = Vec::new();
                compare(at, item, candidate, &mut found);
                found.is_empty()
            };
            let lost = old.iter().filter(|item| !new.iter().any(|candidate| is_kept(item, candidate)));
            breaks.extend(lost.map(|item| format!("{at}: lost {item}")));
        }
        _ if old != new => breaks.push(format!("{at}: {old} became {new}")),
        _ => {}
    }
}

/// Lists the names of the schemas that request bodies use, directly or indirectly.
fn request_schemas(document: &Value) -> Vec<String> {
    let operations = document["paths"].as_object().unwrap().values().flat_map(|item| item.as_object().unwrap().values());
    let mut unread: Vec<&Value> = operations.map(|operation| &operation["requestBody"]).collect();
    let mut names = Vec::new();
    while let Some(value) = unread.pop() {
        match value {
            Value::Object(fields) => unread.extend(fields.values()),
            Value::Array(items) => unread.extend(items),
            Value::String(text) => {
                if let Some(name) = text.strip_prefix("#/components/schemas/").filter(|name| !names.iter().any(|known| known == name)) {
                    names.push(name.to_owned());
                    unread.push(&document["components"]["schemas"][name]);
                }
            }
            _ => {}
        }
    }
    names
}

#[test]
fn openapi_document_has_no_breaking_changes() {
    let today = serde_json::to_value(document()).unwrap();
    for file in RELEASED {
        let breaks = breaks(&released(file), &today);
        assert!(breaks.is_empty(), "{file}: {breaks:#?}");
    }
}

#[test]
fn comparison_detects_each_breaking_change() {
    let old = released(RELEASED[1]);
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
        assert!(!breaks(&old, &new).is_empty(), "{pointer}");
    }
    let mut new = old.clone();
    new["components"]["schemas"]["WriteZnode"]["required"] = json!(["reason"]);
    assert_eq!(breaks(&old, &new), ["WriteZnode: requests now need \"reason\""]);
}
