//! The Secret from which a tenant's clients are configured, in the namespace of its team.
//!
//! Menagerie may not update Secrets, so it replaces one whose content is outdated. What the team
//! has added waits in a copy meanwhile.

use std::{collections::BTreeMap, time::Duration};

use backon::{ConstantBuilder, Retryable};
use k8s_openapi::{
    ByteString, api::core::v1::Secret, apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::Api;
use menagerie_model::{
    EnsembleName, Uid,
    tenants::{Tenant, secret_name},
};
use secrecy::{ExposeSecret, SecretString};

use crate::{
    Cluster, WriteError, mark,
    security::dependency::jaas_config,
    write::{delete_by_uid, is_inconclusive, post_params, with_timeout},
};

/// Holds the UID of the tenant that the Secret was written for.
const TENANT: &str = "menagerie.dev/tenant";
const TLS_CONNECT_STRING: &str = "tlsConnectString";
const CA: &str = "ca.crt";
/// A quota counts a deleted Secret until its controller has noticed the deletion.
const QUOTA_BACKOFF: ConstantBuilder =
    ConstantBuilder::new().with_max_times(40).with_delay(Duration::from_millis(250));

pub struct TenantSecret {
    pub connect_string: String,
    pub login: String,
    pub password: SecretString,
    /// The connect string of the TLS port, and the CA as PEM.
    pub tls: Option<(String, String)>,
}

impl TenantSecret {
    /// Returns a Secret's data with this content, and with the keys that the team has added.
    fn merge_into(&self, mut data: BTreeMap<String, ByteString>) -> BTreeMap<String, ByteString> {
        let password = self.password.expose_secret();
        let jaas = jaas_config(&self.login, password);
        let mut entries = vec![
            ("connectString", self.connect_string.as_str()),
            ("username", &self.login),
            ("password", password),
            ("jaas.conf", &jaas),
        ];
        if let Some((connect_string, ca)) = &self.tls {
            entries.extend([(TLS_CONNECT_STRING, connect_string.as_str()), (CA, ca)]);
        }
        // Without the connect string, a CA is the team's own.
        if data.remove(TLS_CONNECT_STRING).is_some() {
            data.remove(CA);
        }
        data.extend(
            entries.into_iter().map(|(key, value)| (key.to_owned(), ByteString(value.into()))),
        );
        data
    }
}

impl Cluster {
    /// Tries to create a new tenant's Secret in a dry run. Fails with a conflict if its name is
    /// taken.
    pub async fn check_tenant_secret(&self, tenant: &EnsembleName) -> Result<(), WriteError> {
        let secret = Secret { metadata: metadata(tenant, &Uid::default()), ..Secret::default() };
        self.create_tenant_secret(tenant, &secret, true).await
    }

    /// Returns whether the Secret exists with this content, and no copy is left. Keys that the team
    /// has added don't matter.
    pub async fn has_tenant_secret(
        &self,
        tenant: &Tenant,
        content: &TenantSecret,
    ) -> Result<bool, WriteError> {
        let data = self
            .find_tenant_secret(tenant, &secret_name(&tenant.name))
            .await?
            .and_then(|secret| secret.data)
            .unwrap_or_default();
        Ok(content.merge_into(data.clone()) == data
            && self.find_tenant_secret(tenant, &copy_name(&tenant.name)).await?.is_none())
    }

    /// Creates or replaces the Secret. One that was written for something else is left alone, and
    /// is a conflict.
    pub async fn write_tenant_secret(
        &self,
        tenant: &Tenant,
        content: &TenantSecret,
    ) -> Result<(), WriteError> {
        let copy_name = copy_name(&tenant.name);
        let bare = Secret { metadata: metadata(&tenant.name, &tenant.uid), ..Secret::default() };
        match self.find_tenant_secret(tenant, &secret_name(&tenant.name)).await? {
            Some(old) => self.replace_tenant_secret(tenant, &old, &bare, content).await?,
            None => {
                let copy = self.find_tenant_secret(tenant, &copy_name).await?;
                self.create_within_quota(
                    &tenant.name,
                    &successor(copy.as_ref().unwrap_or(&bare), &tenant.name, content),
                )
                .await?;
            }
        }
        self.delete_own_secret(tenant, &copy_name).await
    }

    /// Deletes the Secret and its copy, if they were written for this tenant.
    pub async fn delete_tenant_secret(&self, tenant: &Tenant) -> Result<(), WriteError> {
        self.delete_own_secret(tenant, &copy_name(&tenant.name)).await?;
        self.delete_own_secret(tenant, &secret_name(&tenant.name)).await
    }

    /// `bare` is the Secret without any content or addition.
    async fn replace_tenant_secret(
        &self,
        tenant: &Tenant,
        old: &Secret,
        bare: &Secret,
        content: &TenantSecret,
    ) -> Result<(), WriteError> {
        let secret = successor(old, &tenant.name, content);
        if secret.data == old.data {
            return Ok(());
        }
        // The API server reports the taken name only after authorization and admission.
        match self.create_tenant_secret(&tenant.name, &secret, true).await {
            Ok(()) | Err(WriteError::Conflict { .. }) => {}
            Err(WriteError::Refused { message, .. }) if is_inconclusive(&message) => {}
            Err(error) => return Err(error),
        }
        // Without additions there is nothing to lose, so the namespace needs no room for a copy.
        if secret != successor(bare, &tenant.name, content) {
            let mut copy = secret.clone();
            copy.metadata.name = Some(copy_name(&tenant.name));
            self.delete_own_secret(tenant, &copy_name(&tenant.name)).await?;
            self.create_within_quota(&tenant.name, &copy).await?;
        }
        self.delete_own_secret(tenant, &secret_name(&tenant.name)).await?;
        self.create_within_quota(&tenant.name, &secret).await
    }

    async fn create_within_quota(
        &self,
        tenant: &EnsembleName,
        secret: &Secret,
    ) -> Result<(), WriteError> {
        (|| self.create_tenant_secret(tenant, secret, false))
            .retry(QUOTA_BACKOFF)
            .when(|error| {
                matches!(
                    error,
                    WriteError::Refused { message, .. } if is_inconclusive(message)
                )
            })
            .await
    }

    async fn delete_own_secret(&self, tenant: &Tenant, name: &str) -> Result<(), WriteError> {
        let Some(secret) = self.find_tenant_secret(tenant, name).await? else { return Ok(()) };
        let uid = secret.metadata.uid.unwrap_or_default();
        delete_by_uid(&self.secrets_of(&tenant.name), title(name), name, &uid, false, None)
            .await
            .map(drop)
    }

    async fn create_tenant_secret(
        &self,
        tenant: &EnsembleName,
        secret: &Secret,
        is_dry_run: bool,
    ) -> Result<(), WriteError> {
        let object = title(secret.metadata.name.as_deref().unwrap_or_default());
        with_timeout(object, self.secrets_of(tenant).create(&post_params(is_dry_run), secret))
            .await
            .map(drop)
    }

    async fn find_tenant_secret(
        &self,
        tenant: &Tenant,
        name: &str,
    ) -> Result<Option<Secret>, WriteError> {
        let secret = with_timeout(title(name), self.secrets_of(&tenant.name).get_opt(name)).await?;
        let owner = |secret: &Secret| secret.metadata.annotations.as_ref()?.get(TENANT).cloned();
        Ok(secret.filter(|secret| owner(secret).as_deref() == Some(tenant.uid.as_str())))
    }

    fn secrets_of(&self, tenant: &EnsembleName) -> Api<Secret> {
        Api::namespaced(self.client.clone(), &tenant.namespace)
    }
}

/// Returns the tenant's Secret with this content, and with the other keys, the labels and the
/// annotations of `old`.
fn successor(old: &Secret, tenant: &EnsembleName, content: &TenantSecret) -> Secret {
    let metadata = ObjectMeta {
        name: Some(secret_name(tenant)),
        labels: old.metadata.labels.clone(),
        annotations: old.metadata.annotations.clone(),
        ..ObjectMeta::default()
    };
    Secret {
        metadata,
        data: Some(content.merge_into(old.data.clone().unwrap_or_default())),
        ..Secret::default()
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

fn copy_name(tenant: &EnsembleName) -> String {
    format!("{}-copy", secret_name(tenant))
}

fn title(name: &str) -> String {
    format!("Secret {name}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merge_keeps_the_keys_of_the_team_and_drops_those_of_tls() {
        let content = |tls| TenantSecret {
            connect_string: "zk:2181/a".into(),
            login: "a".into(),
            password: "secret".into(),
            tls,
        };
        let with_tls = content(Some(("zk:2281/a".into(), "pem".into())))
            .merge_into([("own".into(), ByteString::default())].into());
        assert_eq!(with_tls["ca.crt"].0, b"pem");
        let without_tls = content(None).merge_into(with_tls);
        assert_eq!(
            without_tls.keys().collect::<Vec<_>>(),
            ["connectString", "jaas.conf", "own", "password", "username"]
        );
    }
}
