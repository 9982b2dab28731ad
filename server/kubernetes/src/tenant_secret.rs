//! The Secret from which a tenant's clients are configured, in the namespace of its team.
//!
//! Menagerie may not update Secrets, so it replaces one whose content is outdated.

use std::collections::BTreeMap;

use k8s_openapi::{ByteString, api::core::v1::Secret, apimachinery::pkg::apis::meta::v1::ObjectMeta};
use kube::Api;
use menagerie_model::{
    EnsembleName, Uid,
    tenants::{Tenant, secret_name},
};
use secrecy::{ExposeSecret, SecretString};

use crate::{
    Cluster, WriteError, mark,
    security::dependency::jaas_config,
    write::{delete_by_uid, post_params, with_timeout},
};

/// Holds the UID of the tenant that the Secret was written for.
const TENANT: &str = "menagerie.dev/tenant";

pub struct TenantSecret {
    pub connect_string: String,
    pub login: String,
    pub password: SecretString,
    /// The connect string of the TLS port, and the CA as PEM.
    pub tls: Option<(String, String)>,
}

impl TenantSecret {
    fn to_data(&self) -> BTreeMap<String, ByteString> {
        let password = self.password.expose_secret();
        let jaas = jaas_config(&self.login, password);
        let mut entries =
            vec![("connectString", self.connect_string.as_str()), ("username", &self.login), ("password", password), ("jaas.conf", &jaas)];
        if let Some((connect_string, ca)) = &self.tls {
            entries.extend([("tlsConnectString", connect_string.as_str()), ("ca.crt", ca)]);
        }
        entries.into_iter().map(|(key, value)| (key.to_owned(), ByteString(value.into()))).collect()
    }
}

impl Cluster {
    /// Tries to create a new tenant's Secret in a dry run. Fails with a conflict if its name is taken.
    pub async fn check_tenant_secret(&self, tenant: &EnsembleName) -> Result<(), WriteError> {
        let secret = Secret { metadata: metadata(tenant, &Uid::default()), ..Secret::default() };
        with_timeout(title(tenant), self.secrets_of(tenant).create(&post_params(true), &secret)).await.map(drop)
    }

    /// Returns whether the Secret exists with this content. Keys that the team has added don't matter.
    pub async fn has_tenant_secret(&self, tenant: &Tenant, content: &TenantSecret) -> Result<bool, WriteError> {
        let data = self.find_tenant_secret(tenant).await?.and_then(|secret| secret.data).unwrap_or_default();
        Ok(content.to_data().iter().all(|(key, value)| data.get(key) == Some(value)))
    }

    /// Creates or replaces the Secret. One that was written for something else is left alone, and is a conflict.
    pub async fn write_tenant_secret(&self, tenant: &Tenant, content: &TenantSecret) -> Result<(), WriteError> {
        self.delete_tenant_secret(tenant).await?;
        let secret = Secret { metadata: metadata(&tenant.name, &tenant.uid), data: Some(content.to_data()), ..Secret::default() };
        with_timeout(title(&tenant.name), self.secrets_of(&tenant.name).create(&post_params(false), &secret)).await.map(drop)
    }

    /// Deletes the Secret if it was written for this tenant.
    pub async fn delete_tenant_secret(&self, tenant: &Tenant) -> Result<(), WriteError> {
        let Some(secret) = self.find_tenant_secret(tenant).await? else { return Ok(()) };
        let uid = secret.metadata.uid.unwrap_or_default();
        delete_by_uid(&self.secrets_of(&tenant.name), title(&tenant.name), &secret_name(&tenant.name), &uid, false, None).await.map(drop)
    }

    async fn find_tenant_secret(&self, tenant: &Tenant) -> Result<Option<Secret>, WriteError> {
        let secret = with_timeout(title(&tenant.name), self.secrets_of(&tenant.name).get_opt(&secret_name(&tenant.name))).await?;
        let owner = |secret: &Secret| secret.metadata.annotations.as_ref()?.get(TENANT).cloned();
        Ok(secret.filter(|secret| owner(secret).as_deref() == Some(tenant.uid.as_str())))
    }

    fn secrets_of(&self, tenant: &EnsembleName) -> Api<Secret> {
        Api::namespaced(self.client.clone(), &tenant.namespace)
    }
}

fn metadata(tenant: &EnsembleName, uid: &Uid) -> ObjectMeta {
    ObjectMeta {
        name: Some(secret_name(tenant)),
        labels: Some([(mark::MANAGED_BY.into(), mark::MANAGER.into())].into()),
        annotations: Some([(TENANT.into(), uid.as_str().into())].into()),
        ..ObjectMeta::default()
    }
}

fn title(tenant: &EnsembleName) -> String {
    format!("Secret {}", secret_name(tenant))
}
