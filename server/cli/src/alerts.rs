//! The `receivers` subcommands.

use std::{
    fs::File,
    io::{self, Read},
    path::{Path, PathBuf},
    slice,
};

use clap::{Args, Subcommand};
use menagerie_wire::{AllowedHost, Delivery, Receiver, ReceiverSettings};
use serde_json::json;

use super::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{fetch_all, show, show_list},
    table::{or_dash, table, yes_no},
    words,
};
use crate::words::key;

const RECEIVERS: &str = "alert-receivers";
const HOSTS: &str = "alert-hosts";
/// More than the server accepts, so a longer file is refused rather than cut.
const MAX_FILE_BYTES: u64 = 20_000;

/// Manage the receivers of alerts, requests, operations and audit rows.
#[derive(Subcommand, Debug)]
pub enum ReceiverCommand {
    /// List the receivers that the token can see.
    List,
    /// Show a receiver, without its URL and secret.
    Get {
        /// The receiver's name.
        name: String,
    },
    /// Add or replace a receiver.
    Set(Box<SetReceiver>),
    /// Remove a receiver, and drop its undelivered events.
    Remove {
        /// The receiver's name.
        name: String,
    },
    /// Send a test message. Fails if it isn't delivered.
    Test {
        /// The receiver's name.
        name: String,
    },
    /// List the latest deliveries.
    Deliveries,
    /// List the hosts that receivers may use.
    Hosts,
    /// Let receivers use a host.
    AllowHost {
        /// A name, `*.domain` or an IP address, with an optional port.
        host: String,
        /// Also allow private addresses and plain HTTP.
        #[arg(long)]
        internal: bool,
    },
    /// Remove an allowed host. Deliveries to it fail until it is allowed again.
    RemoveHost {
        /// The host, as it is listed.
        host: String,
    },
}

#[derive(Args, Debug)]
pub struct SetReceiver {
    /// The receiver's name, unique across all scopes.
    name: String,
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/name`.
    #[arg(long)]
    scope: String,
    /// slack, teams, dingtalk, feishu, wecom, webhook, alertmanager or email.
    #[arg(long)]
    kind: String,
    /// Any of alerts, requests, operations and audit, separated by commas.
    #[arg(long, value_delimiter = ',', required = true)]
    topics: Vec<String>,
    /// For email: the addresses, separated by commas.
    #[arg(long, value_delimiter = ',')]
    to: Vec<String>,
    /// A file with the URL, or `-` for standard input. Without it, the stored URL is kept.
    #[arg(long)]
    url_file: Option<PathBuf>,
    /// A file with the signing key or token, or `-` for standard input. The stored one is kept only
    /// if the URL is.
    #[arg(long)]
    secret_file: Option<PathBuf>,
    /// The minimum severity of alerts: warning or critical.
    #[arg(long, default_value = "warning")]
    severity: String,
    /// Send only the alerts of ensembles with these labels.
    #[arg(long)]
    labels: Option<String>,
    /// The language of messages: en or zh-Hans.
    #[arg(long, default_value = "en")]
    language: String,
}

impl SetReceiver {
    fn body(&self) -> Result<ReceiverSettings, Failure> {
        Ok(ReceiverSettings {
            scope: self.scope.clone(),
            kind: self.kind.clone(),
            topics: self.topics.clone(),
            severity: self.severity.clone(),
            labels: self.labels.clone().unwrap_or_default(),
            language: self.language.clone(),
            to: self.to.clone(),
            url: self
                .url_file
                .as_deref()
                .map(|path| read_secret("--url-file", path))
                .transpose()?,
            secret: self
                .secret_file
                .as_deref()
                .map(|path| read_secret("--secret-file", path))
                .transpose()?,
        })
    }
}

pub(super) async fn run(
    client: &ApiClient,
    output: Output,
    command: &ReceiverCommand,
) -> Result<(), Failure> {
    let show_receiver = |reply: Reply<Receiver>| {
        show(output, &reply, |receiver| receivers(slice::from_ref(receiver)))
    };
    match command {
        ReceiverCommand::List => {
            show_list(output, fetch_all(client, &[RECEIVERS], &[]).await?, receivers)
        }
        ReceiverCommand::Get { name } => show_receiver(client.get(&[RECEIVERS, name], &[]).await?),
        ReceiverCommand::Set(args) => {
            show_receiver(client.put(&[RECEIVERS, &args.name], &[], &args.body()?).await?)
        }
        ReceiverCommand::Remove { name } => client.delete(&[RECEIVERS, name], &[]).await,
        ReceiverCommand::Test { name } => {
            let reply: Reply<Delivery> =
                client.post(&[RECEIVERS, name, "test"], &[], &json!({})).await?;
            show(output, &reply, |delivery| deliveries(slice::from_ref(delivery)))?;
            reply.body.failure.map_or(Ok(()), |failure| {
                Err(Failure::Failed(format!("could not send a test to {name}: {failure}")))
            })
        }
        ReceiverCommand::Deliveries => {
            show_list(output, fetch_all(client, &["alert-deliveries"], &[]).await?, deliveries)
        }
        ReceiverCommand::Hosts => show_list(output, fetch_all(client, &[HOSTS], &[]).await?, hosts),
        ReceiverCommand::AllowHost { host, internal } => {
            let reply: Reply<AllowedHost> = client
                .post(&[HOSTS], &[], &AllowedHost { host: host.clone(), internal: *internal })
                .await?;
            show(output, &reply, |host| hosts(slice::from_ref(host)))
        }
        ReceiverCommand::RemoveHost { host } => client.delete(&[HOSTS, host], &[]).await,
    }
}

/// Reads a file or standard input. Errors leave out the path, in case the secret itself was given.
fn read_secret(flag: &str, path: &Path) -> Result<String, Failure> {
    let text = if path == Path::new("-") {
        io::read_to_string(progress::stdin().take(MAX_FILE_BYTES))
    } else {
        File::open(path).and_then(|file| io::read_to_string(file.take(MAX_FILE_BYTES)))
    };
    match text {
        Ok(text) if text.trim().is_empty() => Err(Failure::Usage(format!("{flag} is empty"))),
        text => text.map_err(|error| Failure::Usage(format!("could not read {flag}: {error}"))),
    }
}

fn receivers(items: &[Receiver]) -> String {
    let mut table = table(&["NAME", "KIND", "SCOPE", "TOPICS", "HOST", "READ-ONLY", "FAILURE"]);
    for item in items {
        let scopes =
            if item.ensembles.is_empty() { "*".to_owned() } else { item.ensembles.join(",") };
        let host = or_dash(item.host.as_ref());
        let read_only = yes_no(item.settings.is_none());
        table.add_row([
            &item.name,
            &key(item.kind),
            &scopes,
            &item.topics.iter().map(key).collect::<Vec<_>>().join(","),
            &host,
            &read_only,
            &or_dash(item.failure.as_ref()),
        ]);
    }
    table.trim_fmt()
}

fn deliveries(items: &[Delivery]) -> String {
    let mut table = table(&["AT", "RECEIVER", "TYPE", "ATTEMPTS", "RESULT"]);
    for item in items {
        let kind =
            item.event.as_deref().unwrap_or(if item.alerts == 0 { "test" } else { "alerts" });
        let result = item.failure.as_deref().unwrap_or("delivered");
        table.add_row([
            words::ago(item.at).as_str(),
            item.receiver.as_str(),
            kind,
            item.attempts.to_string().as_str(),
            result,
        ]);
    }
    table.trim_fmt()
}

fn hosts(items: &[AllowedHost]) -> String {
    let mut table = table(&["HOST", "INTERNAL"]);
    for item in items {
        table.add_row([&item.host, &yes_no(item.internal)]);
    }
    table.trim_fmt()
}
