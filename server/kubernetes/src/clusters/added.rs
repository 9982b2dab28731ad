//! Access to a cluster that was added in the console, by address, certificate authority and bearer
//! token.
//!
//! The client is configured from these values directly. No kubeconfig is involved, so no input can
//! name a program or a local file.

mod input;
mod manifest;

use std::{error::Error, time::Duration};

use k8s_openapi::api::authorization::v1::SelfSubjectAccessReview;
use kube::{Api, Client, Config, api::PostParams};
use menagerie_model::{
    Permission,
    clusters::{ClusterConnection, ConnectionError},
};
use secrecy::SecretString;

use crate::{clusters::access::apply_client_defaults, permissions::access_review};

pub use input::{normalize_authority, normalize_server, normalize_token};
pub use manifest::{BoundIn, ManifestRoles, access_manifest};

const CHECK_TIMEOUT: Duration = Duration::from_secs(8);
/// Without these no ensemble can be shown. Other missing permissions are reported once the cluster
/// is watched.
const REQUIRED: [Permission; 2] =
    [Permission::new("watch", "apps", "statefulsets"), Permission::new("watch", "", "pods")];

/// A connection with its token.
#[derive(Clone, Debug)]
pub struct TokenAccess {
    pub connection: ClusterConnection,
    /// `None` if the stored token can't be decrypted.
    pub token: Option<SecretString>,
}

impl TokenAccess {
    /// Checks that the server has a trusted certificate, accepts the token and lets it watch
    /// ensembles.
    pub async fn check(&self) -> Result<(), ConnectionError> {
        let client = Client::try_from(self.client_config()?)
            .map_err(|_| ConnectionError::NotCertificates)?;
        let reviews: Api<SelfSubjectAccessReview> = Api::all(client);
        let namespace =
            Some(self.connection.namespace.as_str()).filter(|namespace| !namespace.is_empty());
        let check_all = async {
            for permission in REQUIRED {
                let response = reviews
                    .create(&PostParams::default(), &access_review(&permission, namespace))
                    .await;
                let review = response.map_err(|error| classify(&error))?;
                let status = review.status.ok_or(ConnectionError::NotKubernetes)?;
                if !status.allowed {
                    return Err(ConnectionError::Forbidden(Box::new(permission)));
                }
            }
            Ok(())
        };
        tokio::time::timeout(CHECK_TIMEOUT, check_all)
            .await
            .unwrap_or(Err(ConnectionError::Unreachable))
    }

    pub(crate) fn client_config(&self) -> Result<Config, ConnectionError> {
        let mut config =
            Config::new(self.connection.server.parse().map_err(|_| ConnectionError::NotHttps)?);
        config.auth_info.token = Some(self.token.clone().ok_or(ConnectionError::TokenNeededAgain)?);
        let authority = self.connection.certificate_authority.as_str();
        if !authority.is_empty() {
            config.root_cert = Some(input::parse_authority(authority)?);
        }
        apply_client_defaults(&mut config);
        Ok(config)
    }
}

fn classify(error: &kube::Error) -> ConnectionError {
    let mut causes = std::iter::successors(error.source(), |&cause| cause.source());
    // rustls's error arrives inside `io::Error`s, whose `source` skips it.
    let is_untrusted = causes.any(|cause| cause.to_string().contains("invalid peer certificate"));
    match error {
        // Every authenticated identity may review its own access.
        kube::Error::Api(status) if matches!(status.code, 401 | 403) => {
            ConnectionError::TokenRefused
        }
        kube::Error::Api(_) | kube::Error::SerdeError(_) => ConnectionError::NotKubernetes,
        _ if is_untrusted => ConnectionError::UntrustedCertificate,
        _ => ConnectionError::Unreachable,
    }
}
