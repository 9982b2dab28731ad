//! Reads and replaces the SASL password in a `Middleware`, which holds it as plain text.
//!
//! A rotation first stores both passwords in a Secret. Another replica then writes the same new
//! one, and the old one can be restored.

use k8s_openapi::{api::core::v1::Secret, apimachinery::pkg::apis::meta::v1::OwnerReference};
use kube::{
    Api, Resource, ResourceExt,
    api::{ApiResource, ObjectMeta, Patch},
};
use menagerie_model::{
    Uid,
    actions::security::rotation_secret,
    ensemble::{driver::DriverKind, security::SUPER_USER},
};
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use super::{WriteError, delete_by_uid, patch_params, post_params, with_timeout};
use crate::{
    Cluster, DEFAULT_PASSWORD,
    bundle::secret::generate_password,
    custom::{Custom, Middleware},
    mark,
};

const PREVIOUS_KEY: &str = "previous";
const NEXT_KEY: &str = "next";

/// A `Middleware`'s SASL user, just fetched from the API server.
pub struct LiveLogin {
    pub user: String,
    pub password: SecretString,
    pub middleware: String,
    namespace: String,
    resource_version: String,
    owner: OwnerReference,
}

/// The passwords of an unfinished rotation.
pub struct Rotation {
    pub previous: SecretString,
    pub next: SecretString,
}

impl Rotation {
    /// Returns the password that the members end up with.
    pub fn into_target(self, restores: bool) -> SecretString {
        if restores { self.previous } else { self.next }
    }
}

impl LiveLogin {
    pub fn has_password(&self, password: &SecretString) -> bool {
        self.password.expose_secret() == password.expose_secret()
    }

    pub fn is_default(&self) -> bool {
        self.password.expose_secret() == DEFAULT_PASSWORD
    }

    pub fn title(&self) -> String {
        format!("Middleware {}", self.middleware)
    }

    fn secret_title(&self) -> String {
        format!("Secret {}", rotation_secret(&self.middleware))
    }
}

impl Cluster {
    /// Fetches the user of the `Middleware` with this UID. Whatever it leaves out has the package's
    /// default.
    pub async fn fetch_login(
        &self,
        namespace: &str,
        middleware: &str,
        uid: &Uid,
    ) -> Result<LiveLogin, WriteError> {
        let object = format!("Middleware {middleware}");
        let live = with_timeout(
            object.clone(),
            self.owners_api(namespace, DriverKind::OpenSaola).get(middleware),
        )
        .await?;
        let owner = live
            .owner_ref(&ApiResource::erase::<Custom<Middleware>>(&()))
            .filter(|owner| owner.uid == uid.as_str());
        let sasl = &live.data["spec"]["parameters"]["sasl"];
        Ok(LiveLogin {
            user: sasl["user"].as_str().unwrap_or(SUPER_USER).into(),
            password: sasl["password"].as_str().unwrap_or(DEFAULT_PASSWORD).into(),
            middleware: middleware.into(),
            namespace: namespace.into(),
            resource_version: live.resource_version().unwrap_or_default(),
            owner: owner.ok_or(WriteError::NotFound { object })?,
        })
    }

    /// Returns the unfinished rotation. There is none any more if the `Middleware` has since got a
    /// third password.
    pub async fn fetch_rotation(&self, login: &LiveLogin) -> Result<Option<Rotation>, WriteError> {
        let data = self
            .fetch_rotation_secret(login)
            .await?
            .and_then(|secret| secret.data)
            .unwrap_or_default();
        let password =
            |key: &str| Some(SecretString::from(std::str::from_utf8(&data.get(key)?.0).ok()?));
        let rotation = password(PREVIOUS_KEY)
            .zip(password(NEXT_KEY))
            .map(|(previous, next)| Rotation { previous, next });
        Ok(rotation.filter(|rotation| {
            login.has_password(&rotation.previous) || login.has_password(&rotation.next)
        }))
    }

    /// Stores the current password and a new one, in place of those of an abandoned rotation.
    pub async fn begin_rotation(&self, login: &LiveLogin) -> Result<(), WriteError> {
        self.end_rotation(login).await?;
        let passwords = [(PREVIOUS_KEY, &login.password), (NEXT_KEY, &generate_password())];
        let secret = Secret {
            metadata: ObjectMeta {
                name: Some(rotation_secret(&login.middleware)),
                labels: Some([(mark::MANAGED_BY.into(), mark::MANAGER.into())].into()),
                owner_references: Some(vec![login.owner.clone()]),
                ..ObjectMeta::default()
            },
            string_data: Some(
                passwords
                    .map(|(key, password)| (key.into(), password.expose_secret().into()))
                    .into(),
            ),
            ..Secret::default()
        };
        let params = post_params(false);
        with_timeout(login.secret_title(), self.secrets_beside(login).create(&params, &secret))
            .await
            .map(drop)
    }

    /// Sets the password if the resource version still matches.
    pub async fn write_password(
        &self,
        login: &LiveLogin,
        password: &SecretString,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let patch = Patch::Merge(json!({
            "metadata": {"resourceVersion": login.resource_version},
            "spec": {"parameters": {"sasl": {"password": password.expose_secret()}}},
        }));
        let api = self.owners_api(&login.namespace, DriverKind::OpenSaola);
        match with_timeout(
            login.title(),
            api.patch_metadata(&login.middleware, &patch_params(dry_run), &patch),
        )
        .await
        {
            // An admission policy may quote the value that it refuses.
            Err(WriteError::Refused { object, message }) => Err(WriteError::Refused {
                object,
                message: message.replace(password.expose_secret(), "(set)"),
            }),
            result => result.map(drop),
        }
    }

    pub async fn end_rotation(&self, login: &LiveLogin) -> Result<(), WriteError> {
        let Some(secret) = self.fetch_rotation_secret(login).await? else { return Ok(()) };
        let uid = secret.uid().unwrap_or_default();
        delete_by_uid(
            &self.secrets_beside(login),
            login.secret_title(),
            &secret.name_any(),
            &uid,
            false,
            None,
        )
        .await
        .map(drop)
    }

    /// Fails if a Secret that doesn't belong to the `Middleware` has the name.
    async fn fetch_rotation_secret(&self, login: &LiveLogin) -> Result<Option<Secret>, WriteError> {
        match with_timeout(
            login.secret_title(),
            self.secrets_beside(login).get_opt(&rotation_secret(&login.middleware)),
        )
        .await?
        {
            Some(secret)
                if secret.owner_references().iter().all(|owner| owner.uid != login.owner.uid) =>
            {
                let message = format!(
                    "{} exists, and doesn't belong to {}",
                    login.secret_title(),
                    login.title()
                );
                Err(WriteError::Refused { object: login.secret_title(), message })
            }
            secret => Ok(secret),
        }
    }

    fn secrets_beside(&self, login: &LiveLogin) -> Api<Secret> {
        Api::namespaced(self.client.clone(), &login.namespace)
    }
}
