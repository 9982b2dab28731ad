//! Changing who votes: one short session, one `reconfig` for all who join or leave, always against the version that was read. It decides nothing:
//! whether a server may join or leave is the plan's to say. Only what ZooKeeper itself answered is a refusal; after anything else the configuration
//! has to be read again, for the change may have been made.

use std::{net::SocketAddr, time::Duration};

use menagerie_model::MyId;
use secrecy::{ExposeSecret, SecretString};
use tokio::time::timeout;
use zookeeper_client::{Acls, Client, CreateMode, EnsembleUpdate, Error};

use super::config::{self, ConfigVersion, EnsembleConfig};

/// The time for a session, and for each request on it. A reconfig takes 0.03–0.2 s (3.7.2 to 3.9.4), and seconds on a slow disk.
const LIMIT: Duration = Duration::from_secs(8);
/// A client gives its connection up when 0.4 of this brings no answer. The session itself ends with the connection.
const SESSION_TIMEOUT: Duration = Duration::from_secs(20);
/// What `zookeeper-client` says for `BadArguments` of `KeeperException.Code`; its own complaints have other words.
const BY_THE_SERVER: &str = "server error";

/// The parent of the records of pravega's operator.
const OPERATOR_ROOT: &str = "/zookeeper-operator";

/// `NewConfigNoQuorum` of `KeeperException.Code` (3.5 on).
const NEW_CONFIG_NO_QUORUM: i32 = -13;
/// `ReconfigInProgress` of `KeeperException.Code` (3.5 on).
const RECONFIG_IN_PROGRESS: i32 = -14;

/// Why the configuration could not be read or changed.
#[derive(Debug, thiserror::Error)]
pub enum ReconfigError {
    /// Somebody changed the configuration since it was read.
    #[error("the configuration is another one by now (BadVersion)")]
    BadVersion,
    /// Fewer than a majority of the new configuration's voters are in step with the leader.
    #[error("no majority of the new configuration is in step (NewConfigNoQuorum)")]
    NewConfigNoQuorum,
    /// The password is not the super-user's, or there is none.
    #[error("not the super-user (NoAuth)")]
    NoAuth,
    /// `reconfigEnabled` is false.
    #[error("reconfig is switched off (ReconfigDisabled)")]
    Disabled,
    /// Another one is under way.
    #[error("another reconfig is under way (ReconfigInProgress)")]
    InProgress,
    /// The server knows no reconfig: it is older than 3.5, or standalone.
    #[error("the server knows no reconfig (Unimplemented)")]
    Unimplemented,
    /// The new configuration makes no sense to the server.
    #[error("the server refused the new configuration (BadArguments)")]
    BadArguments,
    /// `/zookeeper/config` holds no configuration that can be understood.
    #[error("no configuration to read")]
    NoConfig,
    /// The answer was lost: whether the change was made must be read again.
    #[error("no answer: read the configuration again")]
    Lost(#[source] Option<Error>),
    /// Another of ZooKeeper's own codes.
    #[error("the server refused the reconfig")]
    Other(#[source] Error),
}

impl ReconfigError {
    /// ZooKeeper's own word, for an operation's page.
    pub const fn word(&self) -> &'static str {
        match self {
            ReconfigError::BadVersion => "BadVersion",
            ReconfigError::NewConfigNoQuorum => "NewConfigNoQuorum",
            ReconfigError::NoAuth => "NoAuth",
            ReconfigError::Disabled => "ReconfigDisabled",
            ReconfigError::InProgress => "ReconfigInProgress",
            ReconfigError::Unimplemented => "Unimplemented",
            ReconfigError::BadArguments => "BadArguments",
            ReconfigError::NoConfig => "NoConfig",
            ReconfigError::Lost(_) => "ConnectionLoss",
            ReconfigError::Other(_) => "Error",
        }
    }

    /// Whether looking and trying again may help: nothing is wrong with the request itself.
    pub const fn passes(&self) -> bool {
        matches!(self, ReconfigError::BadVersion | ReconfigError::InProgress | ReconfigError::Lost(_) | ReconfigError::NewConfigNoQuorum)
    }

    /// Whether ZooKeeper said so. Otherwise nobody knows yet whether the change was made.
    pub const fn is_answer(&self) -> bool {
        !matches!(self, ReconfigError::Lost(_))
    }
}

/// A session that may change the configuration. It ends when dropped.
#[derive(Debug)]
pub struct SuperUser {
    client: Client,
}

impl SuperUser {
    /// Signs in through the first member that takes the session. A wrong password shows only at the first change, as [`ReconfigError::NoAuth`].
    pub async fn sign_in(members: &[SocketAddr], password: &SecretString) -> Result<Self, ReconfigError> {
        Self::open(members, Some(password)).await
    }

    /// A session of nobody in particular, for members that check no ACL (`skipACL=yes`): they let anybody change the configuration.
    pub async fn anybody(members: &[SocketAddr]) -> Result<Self, ReconfigError> {
        Self::open(members, None).await
    }

    async fn open(members: &[SocketAddr], password: Option<&SecretString>) -> Result<Self, ReconfigError> {
        if members.is_empty() {
            // While a leader hands over nobody serves.
            return Err(ReconfigError::Lost(Some(Error::NoHosts)));
        }
        let hosts = members.iter().map(SocketAddr::to_string).collect::<Vec<_>>().join(",");
        let mut connector = Client::connector().with_session_timeout(SESSION_TIMEOUT).with_fail_eagerly();
        if let Some(password) = password {
            connector = connector.with_auth("digest", format!("super:{}", password.expose_secret()).as_bytes());
        }
        Ok(Self { client: answer(connector.connect(&hosts)).await? })
    }

    /// The configuration as the leader has it.
    pub async fn config(&self) -> Result<EnsembleConfig, ReconfigError> {
        answer(self.client.sync("/zookeeper/config")).await?;
        let (data, _) = answer(self.client.get_config()).await?;
        read(&data)
    }

    /// Gives servers their votes, all in one commit. Each of `lines` is a whole line: `server.4=host:2888:3888:participant;2181`. Servers that join
    /// should already follow without a vote: ZooKeeper only asks that a majority of the new configuration is in step.
    pub async fn add_voters(&self, lines: &[String], from: ConfigVersion) -> Result<EnsembleConfig, ReconfigError> {
        self.change(lines, &[], from).await
    }

    /// Takes the votes of servers, all in one commit. They go on running as followers without one until they are stopped. Where the leader is
    /// among them it hands over first, which cuts this session: the answer is lost then.
    pub async fn remove_voters(&self, myids: &[MyId], from: ConfigVersion) -> Result<EnsembleConfig, ReconfigError> {
        self.change(&[], &myids.iter().map(ToString::to_string).collect::<Vec<_>>(), from).await
    }

    /// Sets the size that pravega's operator records for a `ZookeeperCluster`, and creates the record if it is missing.
    ///
    /// A member whose ID is above this size gives up its vote whenever it stops.
    pub async fn record_size(&self, cluster: &str, members: u16) -> Result<(), ReconfigError> {
        let path = format!("{OPERATOR_ROOT}/{cluster}");
        let record = format!("CLUSTER_SIZE={members}");
        let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
        answer(async {
            match self.client.set_data(&path, record.as_bytes(), None).await {
                Err(Error::NoNode) => {
                    self.client.mkdir(OPERATOR_ROOT, &options).await?;
                    self.client.create(&path, record.as_bytes(), &options).await.map(drop)
                }
                written => written.map(drop),
            }
        })
        .await
    }

    async fn change(&self, joining: &[String], leaving: &[String], from: ConfigVersion) -> Result<EnsembleConfig, ReconfigError> {
        let (joinings, leavings) = (joining.iter().map(String::as_str), leaving.iter().map(String::as_str));
        let update = EnsembleUpdate::Incremental { joinings, leavings };
        let (data, _) = answer(self.client.update_ensemble(update, Some(from.0))).await?;
        read(&data)
    }
}

fn read(data: &[u8]) -> Result<EnsembleConfig, ReconfigError> {
    str::from_utf8(data).ok().and_then(config::parse).ok_or(ReconfigError::NoConfig)
}

async fn answer<T>(asked: impl Future<Output = Result<T, Error>>) -> Result<T, ReconfigError> {
    timeout(LIMIT, asked).await.map_err(|_| ReconfigError::Lost(None))?.map_err(meaning)
}

/// Only ZooKeeper's own codes are refusals. Whatever else the client says (a connection that was lost or too slow, no hosts, an address that it
/// cannot read, words of its own) leaves open whether the change was made.
fn meaning(error: Error) -> ReconfigError {
    match error {
        Error::BadVersion => ReconfigError::BadVersion,
        Error::NoAuth | Error::AuthFailed => ReconfigError::NoAuth,
        Error::ReconfigDisabled => ReconfigError::Disabled,
        Error::Unimplemented => ReconfigError::Unimplemented,
        Error::BadArguments(said) if *said == BY_THE_SERVER => ReconfigError::BadArguments,
        Error::UnexpectedErrorCode(NEW_CONFIG_NO_QUORUM) => ReconfigError::NewConfigNoQuorum,
        Error::UnexpectedErrorCode(RECONFIG_IN_PROGRESS) => ReconfigError::InProgress,
        Error::UnexpectedErrorCode(_) | Error::MarshallingError | Error::NoNode => ReconfigError::Other(error),
        lost => ReconfigError::Lost(Some(lost)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_zookeeper_answered_is_a_refusal() {
        let refused = [
            (Error::NoAuth, "NoAuth"),
            (Error::ReconfigDisabled, "ReconfigDisabled"),
            (Error::Unimplemented, "Unimplemented"),
            (Error::BadArguments(&"server error"), "BadArguments"),
            (Error::UnexpectedErrorCode(-3), "Error"),
        ];
        for (error, word) in refused {
            let meaning = meaning(error);
            assert_eq!((meaning.word(), meaning.is_answer(), meaning.passes()), (word, true, false));
        }
        let later = [
            (Error::BadVersion, "BadVersion"),
            (Error::UnexpectedErrorCode(-13), "NewConfigNoQuorum"),
            (Error::UnexpectedErrorCode(-14), "ReconfigInProgress"),
        ];
        for (error, word) in later {
            let meaning = meaning(error);
            assert_eq!((meaning.word(), meaning.is_answer(), meaning.passes()), (word, true, true));
        }
    }

    #[test]
    fn a_slow_answer_a_lost_one_and_nobody_to_ask_leave_it_open_whether_the_change_was_made() {
        let open = [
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
        for error in open {
            let said = error.to_string();
            let meaning = meaning(error);
            assert!(meaning.passes() && !meaning.is_answer(), "{said}: {meaning:?}");
        }
    }

    #[tokio::test]
    async fn without_anybody_to_ask_nothing_is_refused() {
        let nobody = SuperUser::anybody(&[]).await.unwrap_err();
        assert!(nobody.passes() && !nobody.is_answer(), "{nobody:?}");
    }
}
