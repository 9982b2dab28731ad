//! The extractors that most handlers begin with, for both REST and forms.

use axum::{
    Extension,
    extract::{FromRef, FromRequestParts, rejection::ExtensionRejection},
    http::request::Parts,
    response::Response,
};
use menagerie_core::context::RequestContext;
use menagerie_model::EnsembleName;
use menagerie_service::Services;
use serde::{Deserialize, de::DeserializeOwned};
use utoipa::{
    IntoParams,
    openapi::path::{Parameter, ParameterIn},
};

use crate::extract::ApiPath;

/// The services, and the signed-in account that calls them. This authorizes nothing: the services
/// do.
pub struct Caller(pub Services, pub RequestContext);

impl<S: Send + Sync> FromRequestParts<S> for Caller
where
    Services: FromRef<S>,
{
    type Rejection = ExtensionRejection;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ExtensionRejection> {
        let Extension(cx) = Extension::from_request_parts(parts, state).await?;
        Ok(Self(FromRef::from_ref(state), cx))
    }
}

/// The ensemble that the path names.
pub struct EnsemblePath(pub EnsembleName);

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
struct Segments {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    cluster: String,
    #[param(example = "orders")]
    namespace: String,
    /// The ensemble's name.
    #[param(example = "zk-orders")]
    name: String,
}

impl<S: Send + Sync> FromRequestParts<S> for EnsemblePath {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Response> {
        let ApiPath(Segments { cluster, namespace, name }) =
            ApiPath::from_request_parts(parts, state).await?;
        Ok(Self(EnsembleName::new(cluster, namespace, name)))
    }
}

impl IntoParams for EnsemblePath {
    fn into_params(location: impl Fn() -> Option<ParameterIn>) -> Vec<Parameter> {
        Segments::into_params(location)
    }
}

/// The ensemble that the path names, and one more parameter after it.
pub struct EnsemblePathWith<T>(pub EnsembleName, pub T);

impl<S: Send + Sync, T: DeserializeOwned + Send> FromRequestParts<S> for EnsemblePathWith<T> {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Response> {
        let ApiPath((cluster, namespace, name, last)) =
            ApiPath::<(String, String, String, T)>::from_request_parts(parts, state).await?;
        Ok(Self(EnsembleName::new(cluster, namespace, name), last))
    }
}
