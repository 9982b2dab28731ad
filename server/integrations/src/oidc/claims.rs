//! Extracts a user's identity from the provider's claims.

use serde_json::{Map, Value};

use super::OidcConfig;

/// Account names and group lists are capped, because some organisations are very large.
const MAX_NAME_CHARS: usize = 100;
const MAX_GROUPS: usize = 1_000;

/// A user authenticated by the provider.
#[derive(Clone, Debug)]
pub struct OidcIdentity {
    pub issuer: String,
    /// The user's ID at the provider, which is never reassigned.
    pub subject: String,
    pub name: String,
    pub groups: Vec<String>,
    pub claims: Map<String, Value>,
    /// The tokens that renew and end the session.
    pub encrypted_tokens: String,
    pub is_renewable: bool,
}

/// Looks up a claim by name, or by a dotted path such as `realm_access.roles`.
pub(super) fn claim<'a>(claims: &'a Map<String, Value>, name: &str) -> Option<&'a Value> {
    claims.get(name).or_else(|| {
        let (first, rest) = name.split_once('.')?;
        claim(claims.get(first)?.as_object()?, rest)
    })
}

/// Returns the user's groups. Some providers send a single group as a string.
pub(super) fn groups(claims: &Map<String, Value>, config: &OidcConfig) -> Vec<String> {
    let listed = match claim(claims, &config.groups_claim) {
        Some(Value::Array(groups)) => groups.iter().filter_map(Value::as_str).collect(),
        Some(Value::String(group)) => vec![group.as_str()],
        _ => Vec::new(),
    };
    let mut groups: Vec<String> = listed
        .into_iter()
        .map(|group| group.trim().to_owned())
        .filter(|group| !group.is_empty())
        .collect();
    groups.sort_unstable();
    groups.dedup();
    groups.truncate(MAX_GROUPS);
    groups
}

/// Returns the user's name, falling back to the subject ID.
pub(super) fn name(claims: &Map<String, Value>, config: &OidcConfig) -> String {
    let text_claim = |name: &str| {
        claim(claims, name)?
            .as_str()
            .map(str::trim)
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
    };
    let name = [config.name_claim.as_str(), "preferred_username", "email", "name", "sub"]
        .into_iter()
        .find_map(text_claim);
    name.unwrap_or_default()
        .chars()
        .filter(|c| !c.is_control())
        .take(MAX_NAME_CHARS)
        .collect::<String>()
        .trim()
        .to_owned()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn config(groups_claim: &str) -> OidcConfig {
        serde_json::from_value(
            json!({ "issuer": "https://a", "client_id": "a", "groups_claim": groups_claim }),
        )
        .unwrap()
    }

    fn groups_from(groups_claim: &str, claims: &Value) -> Vec<String> {
        groups(claims.as_object().unwrap(), &config(groups_claim))
    }

    #[test]
    fn groups_are_read_from_all_claim_shapes() {
        assert_eq!(
            groups_from("groups", &json!({ "groups": ["ops", "dev", "ops", " "] })),
            ["dev", "ops"]
        );
        assert_eq!(groups_from("groups", &json!({ "groups": "ops" })), ["ops"]);
        assert_eq!(
            groups_from("realm_access.roles", &json!({ "realm_access": { "roles": ["zk"] } })),
            ["zk"]
        );
        assert_eq!(
            groups_from(
                "https://acme.example/groups",
                &json!({ "https://acme.example/groups": ["zk"] })
            ),
            ["zk"]
        );
        for claims in [
            json!({}),
            json!({ "groups": null }),
            json!({ "groups": 3 }),
            json!({ "groups": { "ops": true } }),
        ] {
            assert!(groups_from("groups", &claims).is_empty(), "{claims}");
        }
    }

    #[test]
    fn name_uses_first_non_empty_claim() {
        let name_from = |claims: Value| name(claims.as_object().unwrap(), &config("groups"));
        assert_eq!(
            name_from(json!({ "preferred_username": "mei", "email": "mei@acme.example" })),
            "mei"
        );
        assert_eq!(
            name_from(json!({ "preferred_username": " ", "email": "mei@acme.example" })),
            "mei@acme.example"
        );
        assert_eq!(name_from(json!({ "sub": "00u1" })), "00u1");
        assert_eq!(name_from(json!({ "name": format!("a\n{}", "b".repeat(300)) })).len(), 100);
    }
}
