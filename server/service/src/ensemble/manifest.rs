//! Reads the manifests of an ensemble's objects. No other object in the namespace can be requested.

mod secrets;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{WriteError, manifest};
use menagerie_model::{
    EnsembleName, Permission, Verb,
    ensemble::driver::DriverKind,
    error::AppError,
    kubernetes::object::{ObjectRef, Presence},
};
use menagerie_view::ensemble::manifest::{Manifest, ManifestQuery};

use super::EnsembleService;
use crate::boxed;

impl EnsembleService {
    /// Returns one object as YAML, with secrets masked.
    #[boxed]
    pub async fn get_manifest(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &ManifestQuery,
    ) -> Result<Manifest> {
        cx.authorize(Verb::View, name)?;
        let status = self.lookup.status_of(name)?;
        let monitoring = match ObjectRef::top(&status) {
            Some(middleware) if status.driver == DriverKind::OpenSaola => {
                self.lookup
                    .cluster(&name.cluster)?
                    .monitoring_objects(&name.namespace, &middleware.name, &status.uid)
                    .await
            }
            _ => Vec::new(),
        };
        let mut objects = ObjectRef::all(&status);
        objects.extend(
            monitoring
                .iter()
                .filter(|(_, presence)| *presence == Presence::Present)
                .map(|(object, _)| object.clone()),
        );
        let object = select_object(&objects, query)?;
        let live = self.read_object(name, &object).await?;
        let yaml = serde_saphyr::to_string(&live.value).unwrap_or_else(|_| live.value.to_string());
        Ok(Manifest {
            ensemble: name.clone(),
            objects,
            object,
            resource_version: live.resource_version,
            yaml,
            read_at: self.clock.now(),
            monitoring,
        })
    }

    async fn read_object(
        &self,
        name: &EnsembleName,
        object: &ObjectRef,
    ) -> Result<manifest::LiveObject> {
        let message = format!("could not read {} {} of {name}", object.kind, object.name);
        match self.lookup.cluster(&name.cluster)?.manifest(&name.namespace, object).await {
            Ok(Some(mut live)) => {
                secrets::mask(&mut live.value);
                Ok(live)
            }
            Ok(None) | Err(WriteError::NotFound { .. }) => Err(Error::new(
                AppError::NoObject { object: format!("{} {}", object.kind, object.name) },
                message,
            )),
            Err(error @ WriteError::Refused { .. }) => {
                let (group, resource) = manifest::group_and_plural(object).unwrap_or_default();
                let permission = Permission {
                    verb: "get".into(),
                    group: group.into(),
                    resource: resource.into(),
                };
                Err(Error::new(AppError::ServerForbidden { permission }, message)
                    .with_source(error))
            }
            Err(error) => Err(Error::new(
                AppError::ClusterUnreachable { cluster: name.cluster.clone() },
                message,
            )
            .with_source(error)),
        }
    }
}

/// Returns the requested object, which defaults to the first.
fn select_object(objects: &[ObjectRef], query: &ManifestQuery) -> Result<ObjectRef> {
    let requested = if query.kind.is_empty() {
        objects.first()
    } else {
        objects.iter().find(|object| object.kind == query.kind && object.name == query.object)
    };
    requested.cloned().ok_or_else(|| {
        let object = format!("{} {}", query.kind, query.object);
        Error::new(AppError::NoObject { object }, "could not find object")
    })
}
