//! Opens ZooKeeper sessions for `reconfig`. The superuser's password is read from its Secret on demand, and held only for the step.

use menagerie_model::{ensemble::driver::ScalingMethod, operation::FailureReason};
use menagerie_zookeeper::{
    config::EnsembleConfig,
    reconfig::{ReconfigError, SuperUser},
    session::Hosts,
};
use secrecy::SecretString;

use super::super::{halt::Halt, run::Run};

/// The credentials for changing the configuration.
pub(super) enum Credentials {
    /// The superuser's password.
    Password(SecretString),
    /// No authentication. The pravega operator disables ACL checks on its members (`skipACL=yes`).
    Anonymous,
}

/// A session that can change the configuration, the configuration read through it, and the routes to the members that must stay open for
/// it.
pub(super) struct ReconfigSession {
    pub user: SuperUser,
    pub config: EnsembleConfig,
    pub hosts: Hosts,
}

pub(super) async fn connect(run: &Run<'_>, credentials: &Credentials) -> Result<ReconfigSession, ReconfigError> {
    let hosts = run.services.hosts_of(&run.name).await;
    let addresses: Vec<_> = hosts.hosts.iter().map(|host| host.address).collect();
    let user = match credentials {
        Credentials::Password(password) => SuperUser::connect(&addresses, password).await?,
        Credentials::Anonymous => SuperUser::connect_anonymously(&addresses).await?,
    };
    let config = user.config().await?;
    Ok(ReconfigSession { user, config, hosts })
}

/// Reads the superuser's password if one is needed. An ensemble with Menagerie's layout can't be reconfigured without it.
pub(super) async fn load_credentials(run: &mut Run<'_>) -> Result<Credentials, Halt> {
    let cluster = run.cluster()?;
    let secret = loop {
        match run.snapshot().await? {
            Some(snapshot) if snapshot.observed.scaling == ScalingMethod::Operator => return Ok(Credentials::Anonymous),
            Some(snapshot) => break snapshot.observed.super_secret.clone(),
            None => run.tick().await?,
        }
    };
    let Some(secret) = secret else {
        return Err(Halt::Failed(FailureReason::ReconfigRefused { error: ReconfigError::NoAuth.code().to_owned() }));
    };
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.read_super_secret(&namespace, &secret)).await.map(Credentials::Password)
}
