//! Signing in to change who votes. The super-user's password is read from its Secret when it is needed, and kept no longer than the step.

use menagerie_model::{ensemble::driver::Layout, operation::Trouble};
use menagerie_zookeeper::{
    config::EnsembleConfig,
    reconfig::{ReconfigError, SuperUser},
    session::Hosts,
};
use secrecy::SecretString;

use super::super::{halt::Halt, run::Run};

/// What lets us change the configuration.
pub(super) enum Key {
    /// The super-user's password.
    Password(SecretString),
    /// Nothing is asked for: pravega's operator has its members check no ACL (`skipACL=yes`).
    Nothing,
}

/// A session that may change the configuration, the configuration as it was read on it, and what leads to the members meanwhile.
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

/// The super-user's password; an ensemble of our layout without one cannot be reconfigured.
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
