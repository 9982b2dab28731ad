//! Runs each subcommand: sends its requests and prints the result in the chosen format.

use std::{
    io::{IsTerminal, Write},
    process::ExitCode,
};

use menagerie_model::Language;
use menagerie_wire::{self as wire, Member, Page};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{
    ClientArgs, ClientCommand, Ensembles, Failure, Operations, Output, ZnodeCommand,
    client::{ApiClient, Lines, Reply},
    clusters, declared, progress, release,
    requests::bulk,
    self_service::teams,
    table,
    wait::wait,
    watch, words,
};
use crate::{alerts, opensaola, requests, znodes};

impl ClientCommand {
    /// Runs the command, and prints its result or its failure.
    ///
    /// `own_document` returns the OpenAPI document of this program's release, as JSON.
    pub async fn main(&self, args: &ClientArgs, own_document: fn() -> &'static [u8]) -> ExitCode {
        let client = match ApiClient::new(args) {
            Ok(client) => client,
            Err(failure) => return report(&failure),
        };
        let Err(failure) = self.run(&client, args).await else { return ExitCode::SUCCESS };
        let exit_code = report(&failure);
        if let Some(note) = release::mismatch_note(&client, &failure, own_document).await {
            eprintln!("menagerie: {note}");
        }
        exit_code
    }

    /// Sends the command's requests to the server and prints the result.
    async fn run(&self, client: &ApiClient, args: &ClientArgs) -> Result<(), Failure> {
        let language = args.language.as_deref().map(Language::from_accept_language);
        if language.is_some() || std::io::stdout().is_terminal() {
            words::enable();
        }
        if !matches!(self, Self::Ensembles(Ensembles::Watch)) {
            progress::start();
        }
        let result = wire::language::scope(
            language.unwrap_or_default(),
            Box::pin(self.dispatch(client, args)),
        )
        .await;
        progress::stop();
        result
    }

    async fn dispatch(&self, client: &ApiClient, args: &ClientArgs) -> Result<(), Failure> {
        let output = args.output;
        match self {
            Self::Ensembles(Ensembles::List { health, cluster, namespace, q }) => {
                let filters =
                    [("health", health), ("cluster", cluster), ("namespace", namespace), ("q", q)];
                let query: Vec<(&str, &str)> = filters
                    .iter()
                    .filter_map(|(key, value)| Some((*key, value.as_deref()?)))
                    .collect();
                show_list(
                    output,
                    fetch_all(client, &["ensembles"], &query).await?,
                    table::ensembles,
                )
            }
            Self::Ensembles(Ensembles::Get { ensemble }) => {
                let response = client.get(&ensemble_path(ensemble, &[])?, &[]).await?;
                let members: Page<Member> =
                    client.get(&ensemble_path(ensemble, &["members"])?, &[]).await?;
                show(output, &response, |response| {
                    table::ensemble(response, &members.items, &client.origin())
                })
            }
            Self::Diagnose { ensemble } => {
                print_lines(client.get_lines(&ensemble_path(ensemble, &["diagnosis"])?, &[]).await?)
                    .await
            }
            Self::Top(command) => command.run(client, output).await,
            Self::Writes(command) => command.run(client, output).await,
            Self::Ensembles(Ensembles::Watch) => watch::ensembles(client, output).await,
            Self::Change(change) => change.submit(client, output, false).await,
            Self::Plan(change) => change.submit(client, output, true).await,
            Self::Backups(command) => command.run(client, output).await,
            Self::Package(package) => opensaola::package(client, output, package).await,
            Self::Operator(operator) => opensaola::operator(client, output, operator).await,
            Self::Operations(Operations::List { state }) => {
                let query: Vec<(&str, &str)> =
                    state.iter().map(|state| ("state", state.as_str())).collect();
                let page: Page<_> = client.get(&["operations"], &query).await?;
                show_list(output, page.items, table::operations)
            }
            Self::Operations(Operations::Get { id }) => {
                show(output, &client.get(&["operations", id], &[]).await?, table::operation)
            }
            Self::Operations(Operations::Wait { id }) => wait(client, output, id).await,
            Self::Operations(Operations::Pause { id }) => {
                control_operation(client, output, id, "pause").await
            }
            Self::Operations(Operations::Continue { id }) => {
                control_operation(client, output, id, "continue").await
            }
            Self::Operations(Operations::Abort { id }) => {
                control_operation(client, output, id, "abort").await
            }
            Self::Objects(command) => command.run(client, output).await,
            Self::Teams(command) => teams::run(client, output, command).await,
            Self::Roles(command) => command.run(client, output).await,
            Self::Receivers(command) => alerts::run(client, output, command).await,
            Self::Requests(command) => requests::run(client, output, command).await,
            Self::Bulk(command) => bulk::run(client, output, command).await,
            Self::Move(command) => command.run(client, output).await,
            Self::Tenants(command) => command.run(client, output).await,
            Self::Addresses(command) => command.run(client, output).await,
            Self::Clusters(command) => clusters::run(client, output, command).await,
            Self::Policies(command) => command.run(client, output).await,
            Self::Onboard(command) => command.run(client, output).await,
            Self::Apply(command) => command.run(client, output).await,
            Self::Diff(command) => command.run(client, output).await,
            Self::Get(command) => command.run(client, output).await,
            Self::Schema => declared::print_schema(),
            Self::Znodes(ZnodeCommand::Get { ensemble, path })
                if !args.is_output_chosen && !std::io::stdout().is_terminal() =>
            {
                print_bytes(
                    &client
                        .get_bytes(&ensemble_path(ensemble, &["znode", "data"])?, &[("path", path)])
                        .await?,
                )
            }
            Self::Znodes(command) => znodes::run(client, output, command).await,
        }
    }
}

fn report(failure: &Failure) -> ExitCode {
    if !matches!(failure, Failure::OutputClosed) {
        eprintln!("menagerie: {failure}");
    }
    failure.exit_code()
}

/// Fetches every page of a list and returns the items.
pub(super) async fn fetch_all<T: DeserializeOwned>(
    client: &ApiClient,
    path: &[&str],
    query: &[(&str, &str)],
) -> Result<Vec<T>, Failure> {
    let mut items = Vec::new();
    let mut cursor = None::<String>;
    loop {
        let mut page_query = query.to_vec();
        page_query.extend(cursor.as_deref().map(|cursor| ("cursor", cursor)));
        let page: Page<T> = client.get(path, &page_query).await?;
        items.extend(page.items);
        cursor = page.next;
        if cursor.is_none() {
            return Ok(items);
        }
        progress::set(format!("Listing: {} so far", items.len()));
    }
}

async fn control_operation(
    client: &ApiClient,
    output: Output,
    id: &str,
    request: &str,
) -> Result<(), Failure> {
    show(
        output,
        &client.post(&["operations", id, request], &[], &json!({})).await?,
        table::operation,
    )
}

pub(super) fn show<T>(
    output: Output,
    reply: &Reply<T>,
    table: impl FnOnce(&T) -> String,
) -> Result<(), Failure> {
    print(&match output {
        Output::Json => reply.json.to_string(),
        Output::Yaml => declared::to_yaml(&reply.json),
        Output::Table => table(&reply.body),
    })
}

pub(super) fn show_list<T>(
    output: Output,
    items: Vec<Reply<T>>,
    table: impl FnOnce(&[T]) -> String,
) -> Result<(), Failure> {
    let (body, json): (Vec<T>, Vec<Value>) =
        items.into_iter().map(|item| (item.body, item.json)).unzip();
    show(output, &Reply { body, json: Value::Array(json) }, |items| table(items.as_slice()))
}

/// Prints a line to stdout.
pub(super) fn print(text: &str) -> Result<(), Failure> {
    progress::suspend(|| write_line(text))
}

/// Prints a response as its lines arrive.
pub(super) async fn print_lines(mut lines: Lines) -> Result<(), Failure> {
    while let Some(line) = lines.next().await? {
        print(&line)?;
    }
    Ok(())
}

/// Prints a line to stdout without erasing the progress line.
pub(super) fn write_line(text: &str) -> Result<(), Failure> {
    writeln!(std::io::stdout(), "{text}").map_err(|error| print_failure(&error))
}

fn print_bytes(bytes: &[u8]) -> Result<(), Failure> {
    let mut stdout = std::io::stdout();
    stdout.write_all(bytes).and_then(|()| stdout.flush()).map_err(|error| print_failure(&error))
}

fn print_failure(error: &std::io::Error) -> Failure {
    match error.kind() {
        std::io::ErrorKind::BrokenPipe => Failure::OutputClosed,
        _ => Failure::Failed(format!("could not print: {error}")),
    }
}

/// Returns the URL path segments for `cluster/namespace/name`, followed by `rest`.
pub(super) fn ensemble_path<'a>(
    ensemble: &'a str,
    rest: &[&'a str],
) -> Result<Vec<&'a str>, Failure> {
    let name: [&str; 3] = split_name(ensemble, "cluster/namespace/name")?;
    Ok([&["ensembles"], &name[..], rest].concat())
}

/// Splits a name at `/` into exactly `N` non-empty parts. `pattern` describes them in the error
/// message.
pub(super) fn split_name<'a, const N: usize>(
    name: &'a str,
    pattern: &str,
) -> Result<[&'a str; N], Failure> {
    let parts: Vec<&str> = name.split('/').collect();
    let valid_parts = <[&str; N]>::try_from(parts).ok().filter(|parts| !parts.contains(&""));
    valid_parts.ok_or_else(|| Failure::Usage(format!("`{name}` is not {pattern}")))
}
