//! State shared by all controllers: the client, and the caches that the real operator loses on
//! restart.

use std::{
    collections::{BTreeSet, HashMap},
    sync::Arc,
};

use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api, Client, Resource,
    api::ListParams,
    core::{DynamicObject, ObjectMeta},
    runtime::events::{Event, EventType, Recorder, Reporter},
};
use parking_lot::Mutex;
use serde_json::Value;

use crate::{
    api::{self, PACKAGE_NAME},
    package::Package,
};

/// An error whose message may end up in a status condition.
#[derive(Debug, thiserror::Error)]
pub enum OperatorError {
    #[error("{0}")]
    Kube(Box<kube::Error>),
    #[error("{0}")]
    Message(String),
}

impl From<kube::Error> for OperatorError {
    fn from(error: kube::Error) -> Self {
        Self::Kube(Box::new(error))
    }
}

pub struct Platform {
    pub client: Client,
    pub data_namespace: String,
    /// Cached packages. They remain in use after their Secret is deleted.
    packages: Mutex<HashMap<String, Arc<Package>>>,
    /// Packages that were in use but missing at startup. The dependent objects of their users
    /// aren't tracked until the next restart.
    missing_at_startup: BTreeSet<String>,
    pub cluster_cache: ClusterCache,
    recorder: Recorder,
}

impl Platform {
    pub async fn new(client: Client, data_namespace: String) -> Self {
        let recorder = Recorder::new(
            client.clone(),
            Reporter { controller: "fake-opensaola".into(), instance: None },
        );
        let mut platform = Self {
            client,
            data_namespace,
            packages: Mutex::default(),
            missing_at_startup: BTreeSet::new(),
            cluster_cache: ClusterCache::default(),
            recorder,
        };
        let middlewares: Api<DynamicObject> =
            api::objects(&platform.client, "", &api::kind("Middleware"));
        // Listing fails until the CRDs are installed, and then no package can be in use.
        for middleware in middlewares
            .list(&ListParams::default())
            .await
            .map(|list| list.items)
            .unwrap_or_default()
        {
            let package = api::label(&middleware, PACKAGE_NAME);
            if platform.package(package).await.is_err() {
                platform.missing_at_startup.insert(package.to_owned());
            }
        }
        platform
    }

    /// Returns whether the package either existed or was unused at startup.
    pub fn is_tracked(&self, package: &str) -> bool {
        !self.missing_at_startup.contains(package)
    }

    pub fn secrets(&self) -> Api<Secret> {
        Api::namespaced(self.client.clone(), &self.data_namespace)
    }

    /// Loads a package from the cache, its Secret or its remaining objects, whether or not it is
    /// enabled.
    pub async fn package(&self, name: &str) -> Result<Arc<Package>, OperatorError> {
        if name.is_empty() {
            return Err(OperatorError::Message(
                "get secret failed: resource name may not be empty".into(),
            ));
        }
        let cached = self.packages.lock().get(name).cloned();
        if let Some(package) = cached {
            return Ok(package);
        }
        let package = Arc::new(match self.secrets().get_opt(name).await? {
            Some(secret) => Package::from_secret(&secret)?,
            None => self.package_without_secret(name).await?,
        });
        self.cache_package(name, &package);
        Ok(package)
    }

    /// Reads a package whose Secret was deleted while the operator was down. Its objects stay, and
    /// OpenSaola keeps using them.
    async fn package_without_secret(&self, name: &str) -> Result<Package, OperatorError> {
        let package =
            api::objects(&self.client, "", &api::kind("MiddlewarePackage")).get_opt(name).await?;
        let package = package.ok_or_else(|| {
            OperatorError::Message(format!("get secret failed: secrets \"{name}\" not found"))
        })?;
        let labels = ListParams::default().labels(&format!("{PACKAGE_NAME}={name}"));
        let mut objects = Vec::new();
        for kind in crate::install::KINDS {
            let list = api::objects(&self.client, "", &api::kind(kind)).list(&labels).await?;
            objects.extend(list.into_iter().map(|object| (kind, object)));
        }
        Ok(Package::from_objects(&package, objects))
    }

    pub fn cache_package(&self, name: &str, package: &Arc<Package>) {
        self.packages.lock().insert(name.to_owned(), Arc::clone(package));
    }

    /// Publishes a Kubernetes event for the object. Events are best-effort, so a failure is only
    /// logged.
    pub async fn publish_event<K: Resource>(
        &self,
        object: &K,
        kind: &K::DynamicType,
        type_: EventType,
        reason: &str,
        note: String,
    ) {
        let event = Event {
            type_,
            reason: reason.into(),
            note: Some(note),
            action: reason.into(),
            secondary: None,
        };
        if let Err(error) = self.recorder.publish(&event, &object.object_ref(kind)).await {
            eprintln!("could not write an event: {error}");
        }
    }
}

/// The last observed state of each rendered cluster, used to recreate one that is deleted outside
/// OpenSaola.
#[derive(Default)]
pub struct ClusterCache(Mutex<HashMap<String, DynamicObject>>);

impl ClusterCache {
    pub fn insert(&self, key: &str, cluster: &DynamicObject) {
        self.0.lock().insert(key.to_owned(), strip_server_fields(cluster));
    }

    pub fn get(&self, key: &str) -> Option<DynamicObject> {
        self.0.lock().get(key).cloned()
    }

    pub fn remove(&self, key: &str) {
        self.0.lock().remove(key);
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
