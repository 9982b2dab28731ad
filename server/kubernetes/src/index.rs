//! The cached objects of one kind, ordered by namespace and name.
//!
//! kube's `Store` is one hash map, so each lookup by namespace scans the whole cluster. A pass over
//! the fleet makes several per ensemble.

use std::{collections::BTreeMap, ops::Bound, sync::Arc};

use kube::Resource;

type ByName<K> = BTreeMap<Box<str>, Arc<K>>;

/// Objects by namespace and name. Cluster-scoped ones have the empty namespace.
pub(super) struct ObjectIndex<K>(BTreeMap<Box<str>, ByName<K>>);

impl<K> Default for ObjectIndex<K> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<K: Resource> ObjectIndex<K> {
    pub(super) fn insert(&mut self, object: Arc<K>) {
        let (namespace, name) = key(&*object);
        self.0.entry(namespace.into()).or_default().insert(name.into(), object.clone());
    }

    pub(super) fn remove(&mut self, object: &K) {
        let (namespace, name) = key(object);
        let Some(objects) = self.0.get_mut(namespace) else { return };
        objects.remove(name);
        if objects.is_empty() {
            self.0.remove(namespace);
        }
    }

    pub(super) fn find(&self, namespace: &str, name: &str) -> Option<&Arc<K>> {
        self.0.get(namespace)?.get(name)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Arc<K>> {
        self.0.values().flat_map(BTreeMap::values)
    }

    pub(super) fn in_namespace(&self, namespace: &str) -> impl Iterator<Item = &Arc<K>> {
        self.0.get(namespace).into_iter().flat_map(BTreeMap::values)
    }

    /// Returns the objects named `STEM-ORDINAL`, as a StatefulSet names its pods and claims, with
    /// ordinals below `end` in ascending order.
    pub(super) fn numbered(&self, namespace: &str, stem: &str, end: u16) -> Vec<Arc<K>> {
        let Some(objects) = self.0.get(namespace) else { return Vec::new() };
        let prefix = format!("{stem}-");
        let from_prefix =
            objects.range::<str, _>((Bound::Included(prefix.as_str()), Bound::Unbounded));
        let suffixes =
            from_prefix.map_while(|(name, object)| Some((name.strip_prefix(&prefix)?, object)));
        let mut numbered: Vec<_> = suffixes
            .filter_map(|(suffix, object)| Some((parse_ordinal(suffix)?, object)))
            .collect();
        numbered.sort_unstable_by_key(|(ordinal, _)| *ordinal);
        numbered
            .into_iter()
            .take_while(|(ordinal, _)| *ordinal < end)
            .map(|(_, object)| object.clone())
            .collect()
    }
}

fn key<K: Resource>(object: &K) -> (&str, &str) {
    let meta = object.meta();
    (meta.namespace.as_deref().unwrap_or_default(), meta.name.as_deref().unwrap_or_default())
}

/// Rejects leading zeros, which Kubernetes never writes: `zk-01` is not a pod of `zk`.
fn parse_ordinal(text: &str) -> Option<u16> {
    if text == "0" || !text.starts_with('0') { text.parse().ok() } else { None }
}

#[cfg(test)]
mod tests {
    use k8s_openapi::api::core::v1::Service;
    use serde_json::{from_value, json};

    use super::*;

    fn object(namespace: &str, name: &str) -> Arc<Service> {
        Arc::new(from_value(json!({"metadata": {"namespace": namespace, "name": name}})).unwrap())
    }

    fn names(objects: &[Arc<Service>]) -> Vec<&str> {
        objects.iter().map(|object| key(&**object).1).collect()
    }

    #[test]
    fn numbered_objects_exclude_similar_names_and_other_namespaces() {
        let mut index = ObjectIndex::default();
        for name in [
            "zk", "zk-10", "zk-2", "zk-0", "zk-01", "zk-0-1", "zk-a-1", "zk-", "zk1", "zk-256",
            "zk-99999", "zl-1",
        ] {
            index.insert(object("prod", name));
        }
        index.insert(object("test", "zk-1"));
        assert_eq!(names(&index.numbered("prod", "zk", 256)), ["zk-0", "zk-2", "zk-10"]);
        assert_eq!(names(&index.numbered("prod", "zk-0", 256)), ["zk-0-1"]);
        assert!(index.numbered("other", "zk", 256).is_empty());
    }

    #[test]
    fn removing_last_object_frees_its_namespace() {
        let mut index = ObjectIndex::default();
        for namespace in ["prod", "prod", "test"] {
            index.insert(object(namespace, "zk"));
        }
        assert_eq!(index.all().count(), 2);
        index.remove(&object("prod", "zk"));
        assert!(index.find("prod", "zk").is_none() && index.find("test", "zk").is_some());
        assert_eq!(index.0.len(), 1);
    }
}
