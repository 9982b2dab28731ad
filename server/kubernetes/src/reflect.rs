//! Watches each kind of object, and caches it. Reads never send a list request to the API server.

mod cache;

use std::sync::Arc;

use k8s_openapi::api::core::v1::Namespace;
use kube::{
    Api, Client, Resource,
    core::NamespaceResourceScope,
    runtime::watcher::{Config, Event},
};
use menagerie_core::clock::Clock;
use parking_lot::RwLock;

use super::{
    changes::Changes,
    index::ObjectIndex,
    prune::Watched,
    watcher::{WatchStatus, Watcher},
};

pub(super) use self::cache::ObjectCache;

/// The watch and the cached objects of one kind.
pub(super) struct Reflector<K> {
    watcher: Watcher,
    index: RwLock<ObjectIndex<K>>,
}

impl<K> Default for Reflector<K> {
    fn default() -> Self {
        Self { watcher: Watcher::default(), index: RwLock::default() }
    }
}

impl<K: Watched> Reflector<K> {
    pub(super) fn find(&self, namespace: &str, name: &str) -> Option<Arc<K>> {
        self.index.read().find(namespace, name).cloned()
    }

    pub(super) fn in_namespace(&self, namespace: &str) -> Vec<Arc<K>> {
        self.index.read().in_namespace(namespace).cloned().collect()
    }

    /// See [`ObjectIndex::numbered`].
    pub(super) fn numbered(&self, namespace: &str, stem: &str, end: u16) -> Vec<Arc<K>> {
        self.index.read().numbered(namespace, stem, end)
    }

    pub(super) fn all(&self) -> Vec<Arc<K>> {
        self.index.read().all().cloned().collect()
    }

    /// Watches the namespaces in scope until the future is dropped. Calls `on_change` for each
    /// object that changes after the initial list.
    pub(super) async fn watch(&self, context: &WatchContext<'_>, on_change: impl Fn(&K))
    where
        K: Resource<Scope = NamespaceResourceScope>,
    {
        self.watch_filtered(context, (context.api(), Config::default()), on_change).await;
    }

    /// Like `watch`, for the entire cluster.
    pub(super) async fn watch_all(&self, context: &WatchContext<'_>, on_change: impl Fn(&K)) {
        self.watch_filtered(
            context,
            (Api::all(context.client.clone()), Config::default()),
            on_change,
        )
        .await;
    }

    /// Like `watch`, with a custom `Api` and selectors.
    pub(super) async fn watch_filtered(
        &self,
        context: &WatchContext<'_>,
        source: (Api<K>, Config),
        on_change: impl Fn(&K),
    ) {
        // A list replaces the cache only when it is complete.
        let mut listed = ObjectIndex::default();
        let on_event = |event: Event<K>| match event {
            Event::Init => listed = ObjectIndex::default(),
            Event::InitApply(object) if object.is_relevant() => {
                listed.insert(Arc::new(object.into_cached()))
            }
            Event::InitApply(_) => {}
            Event::InitDone => *self.index.write() = std::mem::take(&mut listed),
            Event::Apply(object) if object.is_relevant() => {
                let object = Arc::new(object.into_cached());
                self.index.write().insert(object.clone());
                on_change(&object);
            }
            // An object that is no longer relevant counts as deleted.
            Event::Apply(object) | Event::Delete(object) => {
                self.index.write().remove(&object);
                on_change(&object);
            }
        };
        self.watcher
            .run(context.cluster, source, context.clock, on_event, || {
                context.changes.touch_everything()
            })
            .await;
    }

    /// Empties the cache when the kind is no longer served.
    pub(super) fn clear(&self) {
        *self.index.write() = ObjectIndex::default();
        self.watcher.reset();
    }

    pub(super) fn status(&self) -> WatchStatus {
        self.watcher.status()
    }
}

/// The context shared by all watches of a cluster.
pub(super) struct WatchContext<'a> {
    pub cluster: &'a str,
    /// The only namespace in scope, or `None` for all.
    pub namespace: Option<&'a str>,
    /// The namespace of OpenSaola's packages.
    pub package_namespace: &'a str,
    pub client: Client,
    pub clock: Clock,
    pub changes: &'a Changes,
}

impl WatchContext<'_> {
    /// Returns an `Api` for the namespaces in scope.
    fn api<K: Resource<DynamicType = (), Scope = NamespaceResourceScope>>(&self) -> Api<K> {
        match self.namespace {
            Some(namespace) => Api::namespaced(self.client.clone(), namespace),
            None => Api::all(self.client.clone()),
        }
    }

    /// Returns the `Api` and selector that watch the Namespace objects in scope.
    fn namespaces(&self) -> (Api<Namespace>, Config) {
        let filter = self
            .namespace
            .map(|namespace| Config::default().fields(&format!("metadata.name={namespace}")));
        (Api::all(self.client.clone()), filter.unwrap_or_default())
    }
}
