//! The SASL user of an OpenSaola ensemble. Its `Middleware` only declares the password, so logins
//! show which members have it.

use futures::future::join_all;
use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::WriteError;
use menagerie_model::{EnsembleName, Permission, error::AppError};
use menagerie_planner::security::{SecurityInputs, platform::PasswordState};
use menagerie_view::actions::security::{PlatformLogin, SecurityOverview};
use menagerie_zookeeper::login;
use secrecy::SecretString;

use crate::{
    actions::{ActionService, plan::dry_run_guard},
    boxed,
};

impl ActionService {
    /// Tries the login on every serving member, and returns the pods that accept it.
    #[boxed]
    pub async fn pods_accepting(
        &self,
        name: &EnsembleName,
        user: &str,
        password: &SecretString,
    ) -> Vec<String> {
        let hosts = self.sessions.hosts_of(name).await;
        let results =
            join_all(hosts.hosts.iter().map(|host| login::accepts_sasl(host, user, password)))
                .await;
        hosts
            .hosts
            .iter()
            .zip(results)
            .filter(|(_, result)| *result == Some(true))
            .map(|(host, _)| host.pod.clone())
            .collect()
    }

    pub(super) async fn platform_overview(&self, name: &EnsembleName) -> Result<SecurityOverview> {
        let cluster = self.lookup.cluster(&name.cluster)?;
        let live = self
            .sessions
            .platform_login(&cluster, name)
            .await
            .map_err(|error| read_error(name, error))?;
        // Without access to Secrets, Menagerie can't have begun a rotation.
        let is_unfinished = matches!(cluster.fetch_rotation(&live).await, Ok(Some(_)));
        let is_accepted = login::first_accepts_sasl(
            &self.sessions.hosts_of(name).await,
            &live.user,
            &live.password,
        )
        .await;
        let login = PlatformLogin {
            is_default: live.is_default(),
            is_accepted,
            middleware: live.middleware,
            user: live.user,
        };
        Ok(SecurityOverview { is_unfinished, platform: Some(login), ..SecurityOverview::default() })
    }

    pub(crate) async fn platform_inputs(&self, name: &EnsembleName) -> Result<SecurityInputs> {
        let cluster = self.lookup.cluster(&name.cluster)?;
        let mut password = PasswordState::default();
        let result = async {
            let live = self.sessions.platform_login(&cluster, name).await?;
            let rotation = cluster.fetch_rotation(&live).await?;
            let newest = rotation.as_ref().map_or(&live.password, |rotation| &rotation.next);
            password = PasswordState {
                is_rotating: rotation.is_some(),
                accepting: self.pods_accepting(name, &live.user, newest).await,
            };
            cluster.write_password(&live, &live.password, true).await
        };
        let dry_run = Some(dry_run_guard(result.await));
        Ok(SecurityInputs { password, dry_run, ..SecurityInputs::default() })
    }
}

fn read_error(name: &EnsembleName, error: WriteError) -> Error {
    let kind = match &error {
        WriteError::NotFound { object } => AppError::NoObject { object: object.clone() },
        WriteError::Refused { .. } => AppError::ServerForbidden {
            permission: Permission::new("get", "middleware.cn", "middlewares"),
        },
        _ => AppError::ClusterUnreachable { cluster: name.cluster.clone() },
    };
    Error::new(kind, format!("could not read the SASL user of `{name}`")).with_source(error)
}
