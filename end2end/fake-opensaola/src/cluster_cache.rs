//! The last observed state of each rendered cluster, used to recreate one that is deleted outside OpenSaola.

use std::collections::HashMap;

use kube::core::{DynamicObject, ObjectMeta};
use parking_lot::Mutex;
use serde_json::Value;

#[derive(Default)]
pub struct ClusterCache(Mutex<HashMap<String, DynamicObject>>);

impl ClusterCache {
    pub fn insert(&self, key: &str, cluster: &DynamicObject) {
        self.lock().insert(key.to_owned(), strip_server_fields(cluster));
    }

    pub fn get(&self, key: &str) -> Option<DynamicObject> {
        self.lock().get(key).cloned()
    }

    pub fn remove(&self, key: &str) {
        self.lock().remove(key);
    }

    fn lock(&self) -> parking_lot::MutexGuard<'_, HashMap<String, DynamicObject>> {
        self.0.lock()
    }
}

/// Returns a copy that can be created again, without server-assigned metadata or status.
fn strip_server_fields(cluster: &DynamicObject) -> DynamicObject {
    let mut copy = cluster.clone();
    copy.metadata = ObjectMeta {
        name: cluster.metadata.name.clone(),
        namespace: cluster.metadata.namespace.clone(),
        labels: cluster.metadata.labels.clone(),
        annotations: cluster.metadata.annotations.clone(),
        owner_references: cluster.metadata.owner_references.clone(),
        ..ObjectMeta::default()
    };
    if let Value::Object(data) = &mut copy.data {
        data.remove("status");
    }
    copy
}
