//! Opens ZooKeeper sessions for `reconfig`. The superuser's password is read from its Secret on demand, and held only for the step.

use menagerie_model::{ensemble::driver::Layout, operation::Trouble};
use menagerie_zookeeper::{
    config::EnsembleConfig,
    reconfig::{ReconfigError, SuperUser},
    session::Hosts,
};
use secrecy::SecretString;

use super::super::{halt::Halt, run::Run};

/// The credentials for changing the configuration.
pub(super) enum Key {
    /// The superuser's password.
    Password(SecretString),
    /// No authentication. The pravega operator disables ACL checks on its members (`skipACL=yes`).
    Nothing,
}

/// A session that can change the configuration, the configuration read through it, and the routes to the members that must stay open for
/// it.
pub(super) struct Signed {
    pub user: SuperUser,
    pub config: EnsembleConfig,
    pub through: Hosts,
}

pub(super) async fn read(run: &Run<'_>, key: &Key) -> Result<Signed, ReconfigError> {
    let through = run.services.hosts_of(&run.name).await;
    let addresses: Vec<_> = through.hosts.iter().map(|host| host.address).collect();
    let user = match key {
        Key::Password(password) => SuperUser::sign_in(&addresses, password).await?,
        Key::Nothing => SuperUser::anybody(&addresses).await?,
    };
    let config = user.config().await?;
    Ok(Signed { user, config, through })
}

/// Reads the superuser's password if one is needed. An ensemble with Menagerie's layout can't be reconfigured without it.
pub(super) async fn key(run: &mut Run<'_>) -> Result<Key, Halt> {
    let cluster = run.cluster()?;
    let secret = loop {
        match run.look().await? {
            Some(look) if look.observed.layout == Layout::Operator => return Ok(Key::Nothing),
            Some(look) => break look.observed.super_secret.clone(),
            None => run.pause().await?,
        }
    };
    let Some(secret) = secret else {
        return Err(Halt::Failed(Trouble::ReconfigRefused { error: ReconfigError::NoAuth.word().to_owned() }));
    };
    let namespace = run.name.namespace.clone();
    run.answered(|| cluster.read_super_secret(&namespace, &secret)).await.map(Key::Password)
}
