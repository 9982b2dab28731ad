//! Runs each subcommand: sends its requests and prints the result in the chosen format.

use std::io::Write;

use serde_json::{Value, json};

use super::{
    Change, ClientArgs, ClientCommand, Configure, Confirm, Ensembles, Failure, Operations, Output, PodTemplate, client::ApiClient,
    platform, table, wait::wait, watch, znode,
};

impl ClientCommand {
    /// Sends the command's requests to the server and prints the result.
    pub async fn run(&self, args: &ClientArgs) -> Result<(), Failure> {
        run(args, self).await
    }
}

async fn run(args: &ClientArgs, command: &ClientCommand) -> Result<(), Failure> {
    let (client, output) = (ApiClient::new(args)?, args.output);
    match command {
        ClientCommand::Ensembles(Ensembles::List { health, cluster, namespace, q }) => {
            let filters = [("health", health), ("cluster", cluster), ("namespace", namespace), ("q", q)];
            let query: Vec<(&str, &str)> = filters.iter().filter_map(|(key, value)| Some((*key, value.as_deref()?))).collect();
            show(output, &fetch_all(&client, &["ensembles"], &query).await?, table::ensembles)
        }
        ClientCommand::Ensembles(Ensembles::Get { ensemble }) => {
            let response = client.get(&ensemble_path(ensemble, &[])?, &[]).await?;
            let members = client.get(&ensemble_path(ensemble, &["members"])?, &[]).await?;
            show(output, &response, |response| table::ensemble(response, &members["items"]))
        }
        ClientCommand::Ensembles(Ensembles::Watch) => watch::ensembles(&client, output).await,
        ClientCommand::Plan(Change::Create(create)) => {
            show_plan(&client, output, &["ensembles"], &format!("create {}", create.ensemble), create.body()?).await
        }
        ClientCommand::Create(create) => start_operation(&client, output, &["ensembles"], create.body()?, &create.confirm).await,
        ClientCommand::Plan(Change::Scale(scale)) => {
            plan(&client, output, &scale.ensemble, "scale", json!({ "members": scale.members })).await
        }
        ClientCommand::Plan(Change::Restart(restart)) => {
            plan(&client, output, &restart.ensemble, "restart", json!({ "by": restart.by.as_str() })).await
        }
        ClientCommand::Plan(Change::Stop(stop)) => plan(&client, output, &stop.ensemble, "stop", json!({})).await,
        ClientCommand::Plan(Change::Start(start)) => plan(&client, output, &start.ensemble, "start", json!({})).await,
        ClientCommand::Plan(Change::Delete(delete)) => {
            plan(&client, output, &delete.ensemble, "delete", json!({ "volumes": delete.volumes })).await
        }
        ClientCommand::Plan(Change::Upgrade(upgrade)) => {
            plan(&client, output, &upgrade.ensemble, "upgrade", json!({ "version": upgrade.version })).await
        }
        ClientCommand::Plan(Change::Repair(repair)) => plan(&client, output, &repair.ensemble, "repair", json!({})).await,
        ClientCommand::Plan(Change::Replace(replace)) => {
            plan(&client, output, &replace.ensemble, "replace", json!({ "member": replace.member })).await
        }
        ClientCommand::Plan(Change::Configure(filters)) => {
            plan(&client, output, &filters.ensemble, "configure", configure_body(filters)).await
        }
        ClientCommand::Plan(Change::PodTemplate(filters)) => {
            plan(&client, output, &filters.ensemble, "pod-template", pod_template_body(filters)).await
        }
        ClientCommand::Scale(scale) => {
            change(&client, output, &scale.ensemble, "scale", json!({ "members": scale.members }), &scale.confirm).await
        }
        ClientCommand::Restart(restart) => {
            change(&client, output, &restart.ensemble, "restart", json!({ "by": restart.by.as_str() }), &restart.confirm).await
        }
        ClientCommand::Stop(stop) => change(&client, output, &stop.ensemble, "stop", json!({}), &stop.confirm).await,
        ClientCommand::Start(start) => change(&client, output, &start.ensemble, "start", json!({}), &start.confirm).await,
        ClientCommand::Delete(delete) => {
            change(&client, output, &delete.ensemble, "delete", json!({ "volumes": delete.volumes }), &delete.confirm).await
        }
        ClientCommand::Upgrade(upgrade) => {
            change(&client, output, &upgrade.ensemble, "upgrade", json!({ "version": upgrade.version }), &upgrade.confirm).await
        }
        ClientCommand::Repair(repair) => change(&client, output, &repair.ensemble, "repair", json!({}), &repair.confirm).await,
        ClientCommand::Replace(replace) => {
            change(&client, output, &replace.ensemble, "replace", json!({ "member": replace.member }), &replace.confirm).await
        }
        ClientCommand::Configure(filters) => {
            change(&client, output, &filters.ensemble, "configure", configure_body(filters), &filters.confirm).await
        }
        ClientCommand::Package(package) => platform::package(&client, output, package).await,
        ClientCommand::Operator(operator) => platform::operator(&client, output, operator).await,
        ClientCommand::PodTemplate(filters) => {
            change(&client, output, &filters.ensemble, "pod-template", pod_template_body(filters), &filters.confirm).await
        }
        ClientCommand::Operations(Operations::List { state }) => {
            let query: Vec<(&str, &str)> = state.iter().map(|state| ("state", state.as_str())).collect();
            let page = client.get(&["operations"], &query).await?;
            show(output, &page["items"], table::operations)
        }
        ClientCommand::Operations(Operations::Get { id }) => show(output, &client.get(&["operations", id], &[]).await?, table::operation),
        ClientCommand::Operations(Operations::Wait { id }) => wait(&client, output, id).await,
        ClientCommand::Operations(Operations::Pause { id }) => control_operation(&client, output, id, "pause").await,
        ClientCommand::Operations(Operations::Continue { id }) => control_operation(&client, output, id, "continue").await,
        ClientCommand::Operations(Operations::Abort { id }) => control_operation(&client, output, id, "abort").await,
        ClientCommand::Znodes(command) => znode::run(&client, output, command).await,
    }
}

/// Fetches every page of a list and returns the items as one array.
pub(super) async fn fetch_all(client: &ApiClient, path: &[&str], query: &[(&str, &str)]) -> Result<Value, Failure> {
    let (mut items, mut cursor) = (Vec::new(), None::<String>);
    loop {
        let mut page_query = query.to_vec();
        page_query.extend(cursor.as_deref().map(|cursor| ("cursor", cursor)));
        let mut page = client.get(path, &page_query).await?;
        if let Value::Array(page_items) = page["items"].take() {
            items.extend(page_items);
        }
        cursor = page["next"].as_str().map(str::to_owned);
        if cursor.is_none() {
            return Ok(Value::Array(items));
        }
    }
}

fn configure_body(args: &Configure) -> Value {
    let settings: serde_json::Map<String, Value> = args.settings.iter().map(|(key, value)| (key.clone(), json!(value))).collect();
    json!({ "settings": settings, "later": args.later })
}

/// Builds the request body. Expands `\n`, because line breaks are awkward to type in a shell.
fn pod_template_body(args: &PodTemplate) -> Value {
    let unescape = |value: &Option<String>| value.as_ref().map(|value| value.replace("\\n", "\n"));
    let fields: serde_json::Map<String, Value> = args.fields.iter().map(|(key, value)| (key.clone(), json!(unescape(value)))).collect();
    json!({ "fields": fields })
}

async fn plan(client: &ApiClient, output: Output, ensemble: &str, action: &str, body: Value) -> Result<(), Failure> {
    show_plan(client, output, &ensemble_path(ensemble, &[action])?, &format!("{action} {ensemble}"), body).await
}

async fn show_plan(client: &ApiClient, output: Output, path: &[&str], description: &str, body: Value) -> Result<(), Failure> {
    let plan = client.post(path, &[("dryRun", "true")], &body).await?;
    show(output, &plan, table::plan)?;
    match plan["verdict"].as_str() {
        Some("blocked") => Err(Failure::Blocked(format!("blocked by a check: {description} would be rejected"))),
        _ => Ok(()),
    }
}

async fn change(client: &ApiClient, output: Output, ensemble: &str, action: &str, body: Value, confirm: &Confirm) -> Result<(), Failure> {
    start_operation(client, output, &ensemble_path(ensemble, &[action])?, body, confirm).await
}

async fn start_operation(client: &ApiClient, output: Output, path: &[&str], mut body: Value, confirm: &Confirm) -> Result<(), Failure> {
    body["reason"] = confirm.reason.clone().into();
    body["plan"] = confirm.plan.clone().into();
    let operation = client.post(path, &[], &body).await?;
    match operation["id"].as_str() {
        Some(id) if confirm.wait => wait(client, output, id).await,
        _ => show(output, &operation, table::operation),
    }
}

async fn control_operation(client: &ApiClient, output: Output, id: &str, request: &str) -> Result<(), Failure> {
    show(output, &client.post(&["operations", id, request], &[], &json!({})).await?, table::operation)
}

pub(super) fn show(output: Output, response: &Value, table: impl FnOnce(&Value) -> String) -> Result<(), Failure> {
    print(&match output {
        Output::Json => response.to_string(),
        Output::Table => table(response),
    })
}

/// Prints a line to stdout.
pub(super) fn print(text: &str) -> Result<(), Failure> {
    writeln!(std::io::stdout(), "{text}").map_err(|error| match error.kind() {
        std::io::ErrorKind::BrokenPipe => Failure::OutputClosed,
        _ => Failure::Failed(format!("could not print: {error}")),
    })
}

/// Returns the URL path segments for `cluster/namespace/name`, followed by `rest`.
pub(super) fn ensemble_path<'a>(ensemble: &'a str, rest: &[&'a str]) -> Result<Vec<&'a str>, Failure> {
    let name: [&str; 3] = split_name(ensemble, "cluster/namespace/name")?;
    Ok([&["ensembles"], &name[..], rest].concat())
}

/// Splits a name at `/` into exactly `N` non-empty parts. `pattern` describes them in the error message.
pub(super) fn split_name<'a, const N: usize>(name: &'a str, pattern: &str) -> Result<[&'a str; N], Failure> {
    let parts: Vec<&str> = name.split('/').collect();
    let valid_parts = <[&str; N]>::try_from(parts).ok().filter(|parts| !parts.contains(&""));
    valid_parts.ok_or_else(|| Failure::Usage(format!("`{name}` is not {pattern}")))
}
