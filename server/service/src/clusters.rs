//! Clusters that global administrators add in the console. `menagerie_tasks::clusters::added`
//! watches them.
//!
//! # Invariants
//!
//! - A stored token is sent only to the address, and under the authority, for which it was entered.
//! - A cluster of the configuration file can't be changed here, and wins over an added one of the
//!   same name.

use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{
    Clusters,
    clusters::added::{self, TokenAccess},
};
use menagerie_model::{
    Verb,
    access::Scope,
    audit::AuditAction,
    clusters::{ClusterConnection, ConnectionError},
    error::AppError,
    form_field::{Field, FieldError},
    name::{MAX_LABEL_LEN, check_label},
};
use menagerie_store::{AuditIntent, ConnectionConflict, Store, StoredConnection};
use menagerie_view::clusters::{ConnectionRow, ConnectionsPage};
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};
use typed_builder::TypedBuilder;

use crate::{
    access::AccessService,
    boxed,
    input::{invalid, time::bad_parameter},
};

/// The most of an authority that goes into a URL. Proxies allow about 4 kB of response headers.
const MAX_ECHOED_LEN: usize = 2_500;

/// Manages the clusters that were added in the console.
#[derive(TypedBuilder)]
pub struct ConnectionService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    clusters: Clusters,
    access: Arc<AccessService>,
}

impl ConnectionService {
    /// Lists the clusters of the configuration file, then the added ones.
    #[boxed]
    pub async fn get_cluster_connections(&self, cx: &RequestContext) -> Result<ConnectionsPage> {
        authorize(cx)?;
        let stored = self.store.cluster_connections().await?;
        let state = |name: &str| self.clusters.find(name).map(|cluster| cluster.state());
        let configured = self.config.clusters.iter().map(|config| {
            let namespace = config.namespace.clone().unwrap_or_default();
            let connection = ClusterConnection {
                name: config.name.clone(),
                namespace,
                ..ClusterConnection::default()
            };
            ConnectionRow { connection, is_from_file: true, state: state(&config.name) }
        });
        let added = stored.into_iter().map(|StoredConnection { connection, .. }| {
            let state = if self.is_configured_cluster(&connection.name) {
                None
            } else {
                state(&connection.name)
            };
            ConnectionRow { connection, is_from_file: false, state }
        });
        Ok(ConnectionsPage {
            rows: configured.chain(added).collect(),
            can_store_tokens: self.access.credentials().cipher().is_some(),
            now: self.clock.now(),
        })
    }

    /// Like [`Self::save_cluster`], but refuses a name that is taken.
    #[boxed]
    pub async fn add_cluster(
        &self,
        cx: &RequestContext,
        input: &ClusterConnection,
        token: &SecretString,
    ) -> Result<ClusterConnection> {
        authorize(cx)?;
        match self.find_connection(input.name.trim()).await? {
            Some(_) => Err(refusal(ConnectionError::Exists)),
            None => self.check_and_store_cluster(cx, None, input, token).await,
        }
    }

    /// Checks access to a cluster, then adds or changes it. An empty token keeps the stored one.
    /// Unchanged input is only checked.
    #[boxed]
    pub async fn save_cluster(
        &self,
        cx: &RequestContext,
        input: &ClusterConnection,
        token: &SecretString,
    ) -> Result<ClusterConnection> {
        authorize(cx)?;
        let before = self.find_connection(input.name.trim()).await?;
        self.check_and_store_cluster(cx, before.as_ref(), input, token).await
    }

    /// Stops watching a cluster and deletes its token. Changes nothing in the cluster.
    #[boxed]
    pub async fn remove_cluster(&self, cx: &RequestContext, name: &str) -> Result<()> {
        authorize(cx)?;
        let before = match self.find_connection(name).await? {
            Some(before) => before,
            None if self.is_configured_cluster(name) => {
                return Err(refusal(ConnectionError::InConfigurationFile));
            }
            None => {
                return Err(Error::new(
                    AppError::NoCluster { cluster: name.to_owned() },
                    "could not find an added cluster",
                ));
            }
        };
        let intent = AuditIntent::new(cx, AuditAction::RemoveCluster, self.clock.now())
            .with_change(Some(audit_json(&before.connection)), None);
        self.store
            .replace_cluster_connection(name, Some(&before), None, &intent)
            .await?
            .map_err(map_conflict)
    }

    /// Returns the added clusters that this replica should watch.
    #[boxed]
    pub async fn clusters_to_watch(&self) -> Result<Vec<StoredConnection>> {
        let mut stored = self.store.cluster_connections().await?;
        stored.retain(|stored| !self.is_configured_cluster(&stored.connection.name));
        Ok(stored)
    }

    /// Decrypts a stored cluster's token.
    pub fn cluster_access(&self, stored: &StoredConnection) -> TokenAccess {
        TokenAccess {
            connection: stored.connection.clone(),
            token: self.decrypt_cluster_token(stored, &stored.connection),
        }
    }

    async fn check_and_store_cluster(
        &self,
        cx: &RequestContext,
        before: Option<&StoredConnection>,
        input: &ClusterConnection,
        token: &SecretString,
    ) -> Result<ClusterConnection> {
        if self.is_configured_cluster(input.name.trim()) {
            return Err(refusal(ConnectionError::InConfigurationFile));
        }
        let connection = validate(input)?;
        let cipher = self
            .access
            .credentials()
            .cipher()
            .ok_or_else(|| invalid(Field::BearerToken, FieldError::NoEncryptionKey))?;
        let stored_token =
            before.and_then(|before| self.decrypt_cluster_token(before, &connection));
        let entered_token = added::normalize_token(token.expose_secret()).map_err(refusal)?;
        let token = match entered_token.or_else(|| stored_token.clone()) {
            Some(token) => token,
            None if before.is_some() => return Err(refusal(ConnectionError::TokenNeededAgain)),
            None => return Err(invalid(Field::BearerToken, FieldError::Missing)),
        };
        TokenAccess { connection: connection.clone(), token: Some(token.clone()) }
            .check()
            .await
            .map_err(refusal)?;

        let has_new_token =
            stored_token.is_none_or(|stored| stored.expose_secret() != token.expose_secret());
        if !has_new_token && before.is_some_and(|before| before.connection == connection) {
            return Ok(connection);
        }
        let mut recorded = audit_json(&connection);
        recorded["has_new_token"] = has_new_token.into();
        let intent = AuditIntent::new(cx, AuditAction::SetCluster, self.clock.now())
            .with_change(before.map(|before| audit_json(&before.connection)), Some(recorded));
        let encrypted_token = cipher.encrypt(&(
            &connection.server,
            &connection.certificate_authority,
            token.expose_secret(),
        ));
        let after = StoredConnection { connection, encrypted_token };
        self.store
            .replace_cluster_connection(&after.connection.name, before, Some(&after), &intent)
            .await?
            .map_err(map_conflict)?;
        Ok(after.connection)
    }

    /// Returns the stored token if it may be sent to `target`.
    fn decrypt_cluster_token(
        &self,
        stored: &StoredConnection,
        target: &ClusterConnection,
    ) -> Option<SecretString> {
        let (server, authority, token) =
            self.access
                .credentials()
                .cipher()?
                .decrypt::<(String, String, String)>(&stored.encrypted_token)?;
        (server == target.server && authority == target.certificate_authority).then(|| token.into())
    }

    async fn find_connection(&self, name: &str) -> Result<Option<StoredConnection>> {
        Ok(self
            .store
            .cluster_connections()
            .await?
            .into_iter()
            .find(|stored| stored.connection.name == name))
    }

    fn is_configured_cluster(&self, name: &str) -> bool {
        self.config.clusters.iter().any(|cluster| cluster.name == name)
    }
}

/// The roles of a manifest, as typed. Each place is `*` or a list of namespaces, and `None` for the
/// default.
pub struct ManifestForm {
    pub is_read_only: bool,
    pub secrets_in: Option<String>,
    pub platform_actions_in: Option<String>,
    pub files_in: Option<String>,
}

/// Returns the YAML to apply in a cluster before it is added.
pub fn access_manifest(cx: &RequestContext, form: &ManifestForm) -> Result<String> {
    authorize(cx)?;
    let defaults = added::ManifestRoles::default();
    Ok(added::access_manifest(&added::ManifestRoles {
        is_read_only: form.is_read_only,
        secrets: parse_place("secretsIn", form.secrets_in.as_deref())?.unwrap_or(defaults.secrets),
        platform_actions: parse_place("platformActionsIn", form.platform_actions_in.as_deref())?
            .unwrap_or(defaults.platform_actions),
        files: parse_place("filesIn", form.files_in.as_deref())?.unwrap_or(defaults.files),
    }))
}

fn parse_place(parameter: &str, text: Option<&str>) -> Result<Option<added::BoundIn>> {
    text.map(str::parse).transpose().map_err(|_| {
        bad_parameter(parameter, "Expected `*`, namespaces separated by commas, or nothing.")
    })
}

/// Returns the input that a rejected form may carry in its URL. It leaves out what may be a secret
/// in the wrong field.
pub fn echoed_input(input: &ClusterConnection) -> ClusterConnection {
    let authority = added::normalize_authority(&input.certificate_authority)
        .ok()
        .filter(|pem| pem.len() <= MAX_ECHOED_LEN);
    ClusterConnection {
        name: echoed_text(&input.name),
        server: echoed_text(&input.server),
        certificate_authority: authority.unwrap_or_default(),
        namespace: echoed_text(&input.namespace),
    }
}

fn echoed_text(text: &str) -> String {
    let is_plain = text.len() <= 200 && !text.contains(['@', '?', '#']);
    if is_plain { text.to_owned() } else { String::new() }
}

fn authorize(cx: &RequestContext) -> Result<()> {
    cx.authorize_within(Verb::Admin, &Scope::Everything)
}

fn validate(input: &ClusterConnection) -> Result<ClusterConnection> {
    let namespace = input.namespace.trim();
    Ok(ClusterConnection {
        name: parse_label(Field::Name, input.name.trim())?,
        server: added::normalize_server(&input.server).map_err(refusal)?,
        certificate_authority: added::normalize_authority(&input.certificate_authority)
            .map_err(refusal)?,
        namespace: if namespace.is_empty() {
            String::new()
        } else {
            parse_label(Field::Namespace, namespace)?
        },
    })
}

fn parse_label(field: Field, text: &str) -> Result<String> {
    check_label(text, MAX_LABEL_LEN).map_err(|error| invalid(field, FieldError::Label(error)))?;
    Ok(text.to_owned())
}

/// Reports an error at the field that can correct it.
fn refusal(error: ConnectionError) -> Error {
    let field = match error {
        ConnectionError::InConfigurationFile | ConnectionError::Exists => Field::Name,
        ConnectionError::TooMany | ConnectionError::InUse => Field::Cluster,
        ConnectionError::NotHttps
        | ConnectionError::Unreachable
        | ConnectionError::NotKubernetes => Field::ApiServer,
        ConnectionError::NotCertificates | ConnectionError::UntrustedCertificate => {
            Field::CertificateAuthority
        }
        ConnectionError::NotAToken
        | ConnectionError::TokenNeededAgain
        | ConnectionError::TokenRefused
        | ConnectionError::Forbidden(_) => Field::BearerToken,
    };
    invalid(field, FieldError::Connection(error))
}

fn map_conflict(conflict: ConnectionConflict) -> Error {
    match conflict {
        ConnectionConflict::Changed => Error::new(
            AppError::Changed,
            "could not change a cluster: it has changed in the meantime",
        ),
        ConnectionConflict::InUse => refusal(ConnectionError::InUse),
        ConnectionConflict::TooMany => refusal(ConnectionError::TooMany),
    }
}

fn audit_json(connection: &ClusterConnection) -> Value {
    let ClusterConnection { name, server, certificate_authority, namespace } = connection;
    json!({
        "connection": name,
        "server": server,
        "certificate_authority": certificate_authority,
        "namespace": namespace,
    })
}
