//! The OpenAPI document matches its snapshot, and every operation returns only documented statuses,
//! both anonymously and for an administrator.

use menagerie_api::document;
use menagerie_core::tls::http_client;
use menagerie_model::error::AppError;
use serde_json::{Value, json};

use crate::support::{
    kube::offline_cluster,
    postgres::TestDatabase,
    test_server::{TestServer, config, empty_namespace},
    users::api_client,
};

/// An OpenAPI operation, with `nothing` in place of each path parameter.
pub struct Operation {
    pub method: String,
    pub path: String,
    pub id: String,
    documented_statuses: Vec<String>,
}

/// Lists all operations in the document.
pub fn operations() -> Vec<Operation> {
    let document = serde_json::to_value(document()).unwrap();
    let mut all = Vec::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in item
            .as_object()
            .unwrap()
            .iter()
            .filter(|(key, _)| ["get", "post", "delete", "put"].contains(&key.as_str()))
        {
            all.push(Operation {
                method: method.to_uppercase(),
                path: path
                    .strip_prefix("/api/v1")
                    .unwrap()
                    .split('/')
                    .map(|part| if part.starts_with('{') { "nothing" } else { part })
                    .collect::<Vec<_>>()
                    .join("/"),
                id: operation["operationId"].as_str().unwrap().to_owned(),
                documented_statuses: operation["responses"]
                    .as_object()
                    .unwrap()
                    .keys()
                    .cloned()
                    .collect(),
            });
        }
    }
    all
}

#[test]
fn every_response_has_the_description_that_openapi_requires() {
    let document = serde_json::to_value(document()).unwrap();
    let operations = document["paths"]
        .as_object()
        .unwrap()
        .values()
        .flat_map(|item| item.as_object().unwrap().values());
    for operation in operations {
        for (status, response) in operation["responses"].as_object().unwrap() {
            assert!(
                response["$ref"].is_string() || response["description"].is_string(),
                "{} {status}",
                operation["operationId"]
            );
        }
    }
}

#[test]
fn document_matches_snapshot() {
    insta::assert_json_snapshot!("openapi", document());
}

/// Follows a response's `$ref`, if it has one.
fn resolve_response<'a>(document: &'a Value, response: &'a Value) -> &'a Value {
    match response["$ref"].as_str() {
        Some(name) => &document["components"]["responses"][name.rsplit('/').next().unwrap()],
        None => response,
    }
}

#[test]
fn every_operation_has_summary_and_error_responses() {
    let document = serde_json::to_value(document()).unwrap();
    assert!(document["openapi"].as_str().unwrap().starts_with("3.1"));
    for (path, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in item.as_object().unwrap() {
            assert!(
                operation["summary"].as_str().is_some_and(|text| !text.is_empty()),
                "{operation}"
            );
            let mut statuses = vec!["400", "401", "403", "429", "500", "503"];
            statuses.extend(path.contains('{').then_some("404"));
            statuses.extend((method == "post").then_some("409"));
            if method == "post" || method == "put" {
                statuses.extend(["413", "415", "422"]);
            }
            for status in statuses {
                let content = &resolve_response(&document, &operation["responses"][status])["content"]
                    ["application/problem+json"];
                assert_eq!(
                    content["schema"]["$ref"], "#/components/schemas/Problem",
                    "{method} {path} {status}"
                );
            }
        }
    }
}

#[test]
fn paginated_lists_have_cursor_parameter() {
    let document = serde_json::to_value(document()).unwrap();
    for list in [
        "/ensembles",
        "/operations",
        "/audit",
        "/people",
        "/ensembles/{cluster}/{namespace}/{name}/znode/children",
    ] {
        let parameters =
            document["paths"][format!("/api/v1{list}")]["get"]["parameters"].as_array().unwrap();
        assert!(
            parameters.iter().any(|parameter| parameter["name"] == "cursor"),
            "{list}: {parameters:?}"
        );
    }
}

#[test]
fn every_api_problem_kind_has_example() {
    let document = serde_json::to_value(document()).unwrap();
    let mut documented: Vec<&str> = Vec::new();
    for response in document["components"]["responses"].as_object().unwrap().values() {
        for (kind, example) in
            response["content"]["application/problem+json"]["examples"].as_object().unwrap()
        {
            assert_eq!(example["value"]["kind"], kind.as_str());
            assert_matches_schema(
                &document,
                &json!({ "$ref": "#/components/schemas/Problem" }),
                &example["value"],
                kind,
            );
            documented.push(kind);
        }
    }
    // These occur only with forms, in browsers or with a wrong HTTP method.
    let exempt = [
        "sign_in_refused",
        "sign_in_slowed",
        "sign_in_insecure",
        "no_page",
        "unreachable",
        "no_method",
    ];
    let missing: Vec<_> = AppError::KINDS
        .iter()
        .filter(|kind| !documented.contains(kind) && !exempt.contains(kind))
        .collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn every_schema_has_valid_example() {
    let document = serde_json::to_value(document()).unwrap();
    let schemas = document["components"]["schemas"].as_object().unwrap();
    assert!(schemas.len() > 25);
    // A page's example is built from the examples of its items.
    for (name, schema) in schemas.iter().filter(|(name, _)| !name.starts_with("Page_")) {
        assert!(!schema["example"].is_null(), "{name} has no example");
        assert_matches_schema(&document, schema, &schema["example"], name);
    }
}

/// Asserts that a value matches a schema. Supports only what this document uses: references, types,
/// properties, arrays and enums.
fn assert_matches_schema(document: &Value, schema: &Value, value: &Value, location: &str) {
    if let Some(name) = schema["$ref"].as_str() {
        return assert_matches_schema(
            document,
            &document["components"]["schemas"][name.rsplit('/').next().unwrap()],
            value,
            location,
        );
    }
    for part in schema["allOf"].as_array().into_iter().flatten() {
        assert_matches_schema(document, part, value, location);
    }
    if let Some(alternatives) = schema["oneOf"].as_array() {
        let is_null = value.is_null() && alternatives.iter().any(|choice| choice["type"] == "null");
        if !is_null {
            assert_matches_schema(
                document,
                alternatives.iter().find(|choice| choice["type"] != "null").unwrap(),
                value,
                location,
            );
        }
        return;
    }
    let actual_type = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_f64() => "number",
        Value::Number(_) => "integer",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    };
    let types: Vec<&str> = match &schema["type"] {
        Value::String(choice) => vec![choice],
        many => many.as_array().into_iter().flatten().filter_map(Value::as_str).collect(),
    };
    assert!(
        types.is_empty()
            || types.contains(&actual_type)
            || (actual_type == "integer" && types.contains(&"number")),
        "{location} is {actual_type}, not {types:?}"
    );
    assert!(
        schema["enum"].as_array().is_none_or(|values| values.contains(value)),
        "{location}: {value} is not in the enum"
    );
    for required in schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str) {
        assert!(value.get(required).is_some(), "{location} lacks {required}");
    }
    for (name, property) in schema["properties"].as_object().into_iter().flatten() {
        value.get(name).into_iter().for_each(|value| {
            assert_matches_schema(document, property, value, &format!("{location}.{name}"))
        });
    }
    for item in value.as_array().into_iter().flatten() {
        assert_matches_schema(document, &schema["items"], item, &format!("{location}[]"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn operations_require_auth_and_return_documented_statuses() {
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![empty_namespace()])).await;
    server.sign_in().await;
    let admin = api_client(&server, "admin", "*").await;
    let anonymous = http_client().build().unwrap();
    assert!(operations().len() > 20);
    for Operation { method, path, id, documented_statuses } in operations() {
        let url = format!("{}/api/v1{path}", server.url);
        let refused = anonymous
            .request(method.parse().unwrap(), &url)
            .json(&Value::Null)
            .send()
            .await
            .unwrap();
        assert_eq!(
            (refused.status().as_u16(), refused.headers()["content-type"].to_str().unwrap()),
            (401, "application/problem+json"),
            "{id}"
        );
        for body in [Value::Null, json!({}), json!({ "name": 1 }), json!([1])] {
            let request = admin.request(&method, &path);
            let response = if method == "POST" || method == "PUT" {
                request.json(&body).send()
            } else {
                request.send()
            }
            .await
            .unwrap();
            let status = response.status().as_u16();
            assert!(
                status < 500 && documented_statuses.contains(&status.to_string()),
                "{id} returned {status} for {body}"
            );
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn api_docs_need_no_internet() {
    let database = TestDatabase::without_schema().await;
    let server = TestServer::start(config(&database.url(), vec![offline_cluster()])).await;
    let document: Value = server.get("/api/v1/openapi.json").await.json().await.unwrap();
    assert_eq!(document["info"]["title"], "Menagerie");
    let page = server.get("/api/docs/").await;
    assert_eq!(page.status(), 200);
    assert!(
        page.headers()["content-security-policy"]
            .to_str()
            .unwrap()
            .starts_with("default-src 'self'")
    );
    let text = page.text().await.unwrap();
    assert!(text.contains("swagger") && !text.contains("https://"), "{text}");
}
