//! Znodes protected by an ACL, and the credentials that give access to them.

use serde_json::Value;
use zookeeper_client::{Acls, CreateMode};

use super::{members::connector, users::ApiClient};

/// Creates a znode that only this `user:password` identity can access, and returns its path.
pub async fn create_protected(address: &str, identity: &str) -> String {
    let path = format!("/guarded-{:08x}", rand::random::<u32>());
    let owner =
        connector().with_auth("digest", identity.as_bytes()).connect(address).await.unwrap();
    owner
        .create(&path, b"a secret plan", &CreateMode::Persistent.with_acls(Acls::creator_all()))
        .await
        .unwrap();
    path
}

pub async fn read(client: &ApiClient, ensemble: &str, path: &str) -> (u16, Value) {
    let (status, body) = client.get(&format!("{ensemble}/znode?path={path}")).await;
    (status, if status == 200 { body["data"]["text"].clone() } else { body["kind"].clone() })
}

pub async fn add(admin: &ApiClient, credential: Value) -> String {
    let (status, created) = admin.post("/credentials", &credential).await;
    assert_eq!(status, 201, "{created}");
    created["id"].as_str().unwrap().to_owned()
}
