//! Changes an ensemble's voters. Uses one short session and a single `reconfig` for all servers
//! that join or leave, always conditional on the version that was read. The plan, not this module,
//! decides whether a server may join or leave.
//!
//! Only an error code from ZooKeeper itself is a refusal. After any other error the change may have
//! been applied, so the configuration must be read again.

use std::{net::SocketAddr, time::Duration};

use menagerie_model::MyId;
use secrecy::{ExposeSecret, SecretString};
use tokio::time::timeout;
use zookeeper_client::{Acls, Client, Connector, CreateMode, EnsembleUpdate, Error};

use super::{
    config::{self, ConfigVersion, EnsembleConfig},
    session::Host,
};

/// The timeout for connecting, and for each request. A reconfig takes 0.03–0.2 s (3.7.2 to 3.9.4),
/// and seconds on a slow disk.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(8);
/// The client drops its connection after 40% of this time without a response. The session itself
/// ends with the connection.
const SESSION_TIMEOUT: Duration = Duration::from_secs(20);
/// The message that `zookeeper-client` gives a `BadArguments` code from the server. Its own
/// validation errors have other messages.
const SERVER_ERROR_MESSAGE: &str = "server error";

/// The parent znode of the pravega operator's records.
const OPERATOR_ROOT: &str = "/zookeeper-operator";

/// `KeeperException.Code.NewConfigNoQuorum`, since 3.5.
const NEW_CONFIG_NO_QUORUM: i32 = -13;
/// `KeeperException.Code.ReconfigInProgress`, since 3.5.
const RECONFIG_IN_PROGRESS: i32 = -14;

/// A failure to read or change the configuration.
#[derive(Debug, thiserror::Error)]
pub enum ReconfigError {
    #[error("the configuration has changed since it was read (BadVersion)")]
    BadVersion,
    /// Fewer than a majority of the new configuration's voters are in sync with the leader.
    #[error("too few voters of the new configuration are in sync (NewConfigNoQuorum)")]
    NewConfigNoQuorum,
    /// The super-user password is wrong or missing.
    #[error("not the super-user (NoAuth)")]
    NoAuth,
    /// `reconfigEnabled` is false.
    #[error("reconfig is disabled (ReconfigDisabled)")]
    Disabled,
    #[error("another reconfig is in progress (ReconfigInProgress)")]
    InProgress,
    /// The server is older than 3.5, or standalone.
    #[error("the server does not support reconfig (Unimplemented)")]
    Unimplemented,
    /// The server considers the new configuration invalid.
    #[error("the server refused the new configuration (BadArguments)")]
    BadArguments,
    /// `/zookeeper/config` is empty or can't be parsed.
    #[error("the configuration is missing or invalid")]
    NoConfig,
    /// The response was lost. Read the configuration again to see whether the change was applied.
    #[error("no response: read the configuration again")]
    NoResponse(#[source] Option<Error>),
    /// Any other ZooKeeper error code.
    #[error("the server refused the reconfig")]
    Other(#[source] Error),
}

impl ReconfigError {
    /// Returns ZooKeeper's name for the error, which an operation's page shows.
    pub const fn code(&self) -> &'static str {
        match self {
            ReconfigError::BadVersion => "BadVersion",
            ReconfigError::NewConfigNoQuorum => "NewConfigNoQuorum",
            ReconfigError::NoAuth => "NoAuth",
            ReconfigError::Disabled => "ReconfigDisabled",
            ReconfigError::InProgress => "ReconfigInProgress",
            ReconfigError::Unimplemented => "Unimplemented",
            ReconfigError::BadArguments => "BadArguments",
            ReconfigError::NoConfig => "NoConfig",
            ReconfigError::NoResponse(_) => "ConnectionLoss",
            ReconfigError::Other(_) => "Error",
        }
    }

    /// Returns whether the request itself is valid, so that rereading the configuration and
    /// retrying may succeed.
    pub const fn is_retryable(&self) -> bool {
        matches!(
            self,
            ReconfigError::BadVersion
                | ReconfigError::InProgress
                | ReconfigError::NoResponse(_)
                | ReconfigError::NewConfigNoQuorum
        )
    }

    /// Returns whether ZooKeeper responded. Otherwise it isn't known yet whether the change was
    /// applied.
    pub const fn is_from_server(&self) -> bool {
        !matches!(self, ReconfigError::NoResponse(_))
    }
}

/// A session that may change the configuration. It ends when dropped.
#[derive(Debug)]
pub struct SuperUser {
    client: Client,
}

impl SuperUser {
    /// Connects through the first member that accepts the session. A wrong password is only
    /// detected by the first change, as [`ReconfigError::NoAuth`].
    pub async fn connect(
        members: &[SocketAddr],
        password: &SecretString,
    ) -> Result<Self, ReconfigError> {
        Self::open(Client::connector(), members, Some(password)).await
    }

    /// Connects without credentials. Members that check no ACLs (`skipACL=yes`) let any client
    /// change the configuration.
    pub async fn connect_anonymously(members: &[SocketAddr]) -> Result<Self, ReconfigError> {
        Self::open(Client::connector(), members, None).await
    }

    /// Like [`Self::connect`], for members that may require SASL. Skips those that need another
    /// login than the first.
    pub async fn connect_to_hosts(
        hosts: &[Host],
        password: Option<&SecretString>,
    ) -> Result<Self, ReconfigError> {
        let login = |host: &Host| host.sasl.as_ref().map(|login| login.user.clone());
        let first_login = hosts.first().and_then(login);
        let members: Vec<SocketAddr> = hosts
            .iter()
            .filter(|host| login(host) == first_login)
            .map(|host| host.address)
            .collect();
        Self::open(
            hosts.first().map_or_else(Client::connector, Host::connector),
            &members,
            password,
        )
        .await
    }

    async fn open(
        connector: Connector,
        members: &[SocketAddr],
        password: Option<&SecretString>,
    ) -> Result<Self, ReconfigError> {
        if members.is_empty() {
            // No member is serving during a leader handover.
            return Err(ReconfigError::NoResponse(Some(Error::NoHosts)));
        }
        let hosts = members.iter().map(SocketAddr::to_string).collect::<Vec<_>>().join(",");
        let mut connector = connector.with_session_timeout(SESSION_TIMEOUT).with_fail_eagerly();
        if let Some(password) = password {
            connector = connector
                .with_auth("digest", format!("super:{}", password.expose_secret()).as_bytes());
        }
        Ok(Self { client: with_timeout(connector.connect(&hosts)).await? })
    }

    /// Syncs with the leader and reads the configuration.
    pub async fn config(&self) -> Result<EnsembleConfig, ReconfigError> {
        with_timeout(self.client.sync("/zookeeper/config")).await?;
        let (data, _) = with_timeout(self.client.get_config()).await?;
        parse_config(&data)
    }

    /// Adds voters in a single commit. Each of `lines` is a full server line:
    /// `server.4=host:2888:3888:participant;2181`.
    ///
    /// Joining servers should already be non-voting followers, because ZooKeeper only requires a
    /// majority of the new configuration to be in sync.
    pub async fn add_voters(
        &self,
        lines: &[String],
        version: ConfigVersion,
    ) -> Result<EnsembleConfig, ReconfigError> {
        self.reconfig(lines, &[], version).await
    }

    /// Removes voters in a single commit. They run as non-voting followers until they are stopped.
    ///
    /// If the leader is among them, it hands over first. That disconnects this session, and the
    /// response is lost.
    pub async fn remove_voters(
        &self,
        myids: &[MyId],
        version: ConfigVersion,
    ) -> Result<EnsembleConfig, ReconfigError> {
        self.reconfig(&[], &myids.iter().map(ToString::to_string).collect::<Vec<_>>(), version)
            .await
    }

    /// Sets the size that pravega's operator records for a `ZookeeperCluster`, and creates the
    /// record if it is missing.
    ///
    /// A member whose ID is above this size gives up its vote whenever it stops.
    pub async fn record_size(&self, cluster: &str, members: u16) -> Result<(), ReconfigError> {
        let path = format!("{OPERATOR_ROOT}/{cluster}");
        let record = format!("CLUSTER_SIZE={members}");
        let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
        with_timeout(async {
            match self.client.set_data(&path, record.as_bytes(), None).await {
                Err(Error::NoNode) => {
                    self.client.mkdir(OPERATOR_ROOT, &options).await?;
                    self.client.create(&path, record.as_bytes(), &options).await.map(drop)
                }
                result => result.map(drop),
            }
        })
        .await
    }

    /// Adds these server lines and removes these IDs in a single commit.
    pub async fn reconfig(
        &self,
        joining: &[String],
        leaving: &[String],
        version: ConfigVersion,
    ) -> Result<EnsembleConfig, ReconfigError> {
        // An incremental change requires a client port in each new line, and members that have had
        // TLS keep theirs in `zoo.cfg`.
        let lacks_port = joining.iter().any(|line| !line.contains(';'));
        let whole =
            if lacks_port { self.config().await?.lines_after(joining, leaving) } else { None };
        let update = match &whole {
            Some(lines) => EnsembleUpdate::New { ensemble: as_strs(lines) },
            None => EnsembleUpdate::Incremental {
                joinings: as_strs(joining),
                leavings: as_strs(leaving),
            },
        };
        let (data, _) = with_timeout(self.client.update_ensemble(update, Some(version.0))).await?;
        parse_config(&data)
    }
}

fn as_strs(lines: &[String]) -> impl Iterator<Item = &str> + Clone {
    lines.iter().map(String::as_str)
}

fn parse_config(data: &[u8]) -> Result<EnsembleConfig, ReconfigError> {
    str::from_utf8(data).ok().and_then(config::parse).ok_or(ReconfigError::NoConfig)
}

async fn with_timeout<T>(
    request: impl Future<Output = Result<T, Error>>,
) -> Result<T, ReconfigError> {
    timeout(REQUEST_TIMEOUT, request)
        .await
        .map_err(|_| ReconfigError::NoResponse(None))?
        .map_err(map_error)
}

/// Maps a client error. Only ZooKeeper's own codes are refusals. After any other error (a lost or
/// slow connection, no hosts, an invalid address, an error within the library) it is unknown
/// whether the change was applied.
fn map_error(error: Error) -> ReconfigError {
    match error {
        Error::BadVersion => ReconfigError::BadVersion,
        Error::NoAuth | Error::AuthFailed => ReconfigError::NoAuth,
        Error::ReconfigDisabled => ReconfigError::Disabled,
        Error::Unimplemented => ReconfigError::Unimplemented,
        Error::BadArguments(message) if *message == SERVER_ERROR_MESSAGE => {
            ReconfigError::BadArguments
        }
        Error::UnexpectedErrorCode(NEW_CONFIG_NO_QUORUM) => ReconfigError::NewConfigNoQuorum,
        Error::UnexpectedErrorCode(RECONFIG_IN_PROGRESS) => ReconfigError::InProgress,
        Error::UnexpectedErrorCode(_) | Error::MarshallingError | Error::NoNode => {
            ReconfigError::Other(error)
        }
        other => ReconfigError::NoResponse(Some(other)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn server_error_codes_are_refusals() {
        let permanent = [
            (Error::NoAuth, "NoAuth"),
            (Error::ReconfigDisabled, "ReconfigDisabled"),
            (Error::Unimplemented, "Unimplemented"),
            (Error::BadArguments(&"server error"), "BadArguments"),
            (Error::UnexpectedErrorCode(-3), "Error"),
        ];
        for (error, code) in permanent {
            let mapped = map_error(error);
            assert_eq!(
                (mapped.code(), mapped.is_from_server(), mapped.is_retryable()),
                (code, true, false)
            );
        }
        let retryable = [
            (Error::BadVersion, "BadVersion"),
            (Error::UnexpectedErrorCode(-13), "NewConfigNoQuorum"),
            (Error::UnexpectedErrorCode(-14), "ReconfigInProgress"),
        ];
        for (error, code) in retryable {
            let mapped = map_error(error);
            assert_eq!(
                (mapped.code(), mapped.is_from_server(), mapped.is_retryable()),
                (code, true, true)
            );
        }
    }

    #[test]
    fn client_errors_leave_outcome_unknown() {
        let errors = [
            Error::ConnectionLoss,
            Error::SessionExpired,
            Error::SessionMoved,
            Error::NoHosts,
            Error::Timeout,
            Error::ClientClosed,
            Error::Throttled,
            Error::NotReadOnly,
            Error::BadArguments(&"empty connect string"),
            Error::UnexpectedError("no response from connection in 2400ms".into()),
        ];
        for error in errors {
            let message = error.to_string();
            let mapped = map_error(error);
            assert!(mapped.is_retryable() && !mapped.is_from_server(), "{message}: {mapped:?}");
        }
    }

    #[tokio::test]
    async fn empty_member_list_is_retryable() {
        let error = SuperUser::connect_anonymously(&[]).await.unwrap_err();
        assert!(error.is_retryable() && !error.is_from_server(), "{error:?}");
    }
}
