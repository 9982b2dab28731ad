//! A realm of a real Keycloak, set up as docs/install/single-sign-on.md describes it.

use reqwest::Method;
use serde_json::{Value, json};

use super::{
    provider::{MEI, PASSWORD, SECRET},
    test_server::client_builder,
};

/// A realm for one test, with the client `menagerie` and the user `mei`.
pub struct Realm {
    server: String,
    name: String,
    user_path: String,
}

impl Realm {
    /// Creates a realm for the Menagerie at this URL. Mei gets these groups and realm roles.
    pub async fn create(menagerie_url: &str, groups: &[String], roles: &[&str]) -> Self {
        let server = std::env::var_os("MENAGERIE_TEST_KEYCLOAK")
            .expect("Keycloak isn't running: use `make test-all PARTS=keycloak`");
        let user_id = uuid::Uuid::now_v7().to_string();
        let name = format!("ops-{user_id}");
        let groups_mapper = json!({
            "name": "groups",
            "protocol": "openid-connect",
            "protocolMapper": "oidc-group-membership-mapper",
            "config": {
                "claim.name": "groups",
                "full.path": "false",
                "id.token.claim": "true",
                "access.token.claim": "true",
                "userinfo.token.claim": "true",
            },
        });
        let realm = json!({
            "realm": name,
            "enabled": true,
            "eventsEnabled": true,
            "groups": groups.iter().map(|group| json!({ "name": group })).collect::<Vec<_>>(),
            "clients": [{
                "clientId": "menagerie",
                "secret": SECRET,
                "publicClient": false,
                "protocolMappers": [groups_mapper],
                "redirectUris": [format!("{menagerie_url}/login/company/back")],
                "attributes": { "post.logout.redirect.uris": format!("{menagerie_url}/login") },
            }],
            "users": [{
                "id": user_id,
                "username": "mei",
                "email": MEI,
                "firstName": "Mei",
                "lastName": "Lin",
                "enabled": true,
                "groups": groups,
                "realmRoles": roles,
                "credentials": [{ "type": "password", "value": PASSWORD }],
            }],
        });
        let created = Self {
            server: server.into_string().unwrap(),
            user_path: format!("/{name}/users/{user_id}"),
            name,
        };
        created.request(Method::POST, "", Some(realm)).await;
        created
    }

    pub fn issuer(&self) -> String {
        format!("{}/realms/{}", self.server, self.name)
    }

    /// Counts the sessions of Mei in which the client can still get tokens.
    pub async fn client_sessions(&self) -> usize {
        let sessions =
            self.request(Method::GET, &format!("{}/sessions", self.user_path), None).await;
        sessions
            .as_array()
            .unwrap()
            .iter()
            .filter(|session| session["clients"].to_string().contains("menagerie"))
            .count()
    }

    /// Counts the events of a type, such as `REVOKE_GRANT`.
    pub async fn events(&self, kind: &str) -> usize {
        self.request(Method::GET, &format!("/{}/events?type={kind}", self.name), None)
            .await
            .as_array()
            .unwrap()
            .len()
    }

    pub async fn sign_out_user(&self) {
        self.request(Method::POST, &format!("{}/logout", self.user_path), None).await;
    }

    pub async fn disable_user(&self) {
        self.request(Method::PUT, &self.user_path, Some(json!({ "enabled": false }))).await;
    }

    pub async fn remove_user_from_groups(&self) {
        let path = format!("{}/groups", self.user_path);
        for group in self.request(Method::GET, &path, None).await.as_array().unwrap() {
            self.request(
                Method::DELETE,
                &format!("{path}/{}", group["id"].as_str().unwrap()),
                None,
            )
            .await;
        }
    }

    /// Calls the admin API. Signs in each time, because its tokens last a minute.
    async fn request(&self, method: Method, path: &str, body: Option<Value>) -> Value {
        let client = client_builder().build().unwrap();
        let form = [
            ("grant_type", "password"),
            ("client_id", "admin-cli"),
            ("username", "admin"),
            ("password", "admin"),
        ];
        let tokens = client
            .post(format!("{}/realms/master/protocol/openid-connect/token", self.server))
            .form(&form);
        let tokens: Value = tokens.send().await.unwrap().json().await.unwrap();
        let mut request = client
            .request(method, format!("{}/admin/realms{path}", self.server))
            .bearer_auth(tokens["access_token"].as_str().unwrap());
        if let Some(body) = body {
            request = request.json(&body);
        }
        let response = request.send().await.unwrap();
        let status = response.status();
        let text = response.text().await.unwrap();
        assert!(status.is_success(), "{path}: {status} {text}");
        serde_json::from_str(&text).unwrap_or_default()
    }
}
