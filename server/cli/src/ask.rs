//! Runs each subcommand: sends its requests and prints the result in the chosen format.

use std::io::Write;

use serde_json::{Value, json};

use super::{
    Ask, Change, Configure, Confirm, Ensembles, Failure, Operations, Output, Panel, PodTemplate, client::Remote, platform, table,
    wait::wait, watch, znode,
};

impl Ask {
    /// Sends the command's requests to the server and prints the result.
    pub async fn run(&self, panel: &Panel) -> Result<(), Failure> {
        run(panel, self).await
    }
}

async fn run(panel: &Panel, ask: &Ask) -> Result<(), Failure> {
    let (remote, out) = (Remote::new(panel)?, panel.output);
    match ask {
        Ask::Ensembles(Ensembles::List { health, cluster, namespace, q }) => {
            let wanted = [("health", health), ("cluster", cluster), ("namespace", namespace), ("q", q)];
            let query: Vec<(&str, &str)> = wanted.iter().filter_map(|(key, value)| Some((*key, value.as_deref()?))).collect();
            show(out, &all(&remote, &["ensembles"], &query).await?, table::ensembles)
        }
        Ask::Ensembles(Ensembles::Get { ensemble }) => {
            let answer = remote.get(&below(ensemble, &[])?, &[]).await?;
            let members = remote.get(&below(ensemble, &["members"])?, &[]).await?;
            show(out, &answer, |answer| table::ensemble(answer, &members["items"]))
        }
        Ask::Ensembles(Ensembles::Watch) => watch::ensembles(&remote, out).await,
        Ask::Plan(Change::Create(new)) => planned(&remote, out, &["ensembles"], &format!("create {}", new.ensemble), new.body()?).await,
        Ask::Create(new) => begun(&remote, out, &["ensembles"], new.body()?, &new.confirm).await,
        Ask::Plan(Change::Scale(scale)) => plan(&remote, out, &scale.ensemble, "scale", json!({ "members": scale.members })).await,
        Ask::Plan(Change::Restart(restart)) => plan(&remote, out, &restart.ensemble, "restart", json!({ "by": restart.by.word() })).await,
        Ask::Plan(Change::Stop(stop)) => plan(&remote, out, &stop.ensemble, "stop", json!({})).await,
        Ask::Plan(Change::Start(start)) => plan(&remote, out, &start.ensemble, "start", json!({})).await,
        Ask::Plan(Change::Delete(delete)) => plan(&remote, out, &delete.ensemble, "delete", json!({ "volumes": delete.volumes })).await,
        Ask::Plan(Change::Upgrade(to)) => plan(&remote, out, &to.ensemble, "upgrade", json!({ "version": to.version })).await,
        Ask::Plan(Change::Repair(repair)) => plan(&remote, out, &repair.ensemble, "repair", json!({})).await,
        Ask::Plan(Change::Replace(lost)) => plan(&remote, out, &lost.ensemble, "replace", json!({ "member": lost.member })).await,
        Ask::Plan(Change::Configure(wanted)) => plan(&remote, out, &wanted.ensemble, "configure", settings(wanted)).await,
        Ask::Plan(Change::PodTemplate(wanted)) => plan(&remote, out, &wanted.ensemble, "pod-template", fields(wanted)).await,
        Ask::Scale(scale) => change(&remote, out, &scale.ensemble, "scale", json!({ "members": scale.members }), &scale.confirm).await,
        Ask::Restart(restart) => {
            change(&remote, out, &restart.ensemble, "restart", json!({ "by": restart.by.word() }), &restart.confirm).await
        }
        Ask::Stop(stop) => change(&remote, out, &stop.ensemble, "stop", json!({}), &stop.confirm).await,
        Ask::Start(start) => change(&remote, out, &start.ensemble, "start", json!({}), &start.confirm).await,
        Ask::Delete(delete) => {
            change(&remote, out, &delete.ensemble, "delete", json!({ "volumes": delete.volumes }), &delete.confirm).await
        }
        Ask::Upgrade(to) => change(&remote, out, &to.ensemble, "upgrade", json!({ "version": to.version }), &to.confirm).await,
        Ask::Repair(repair) => change(&remote, out, &repair.ensemble, "repair", json!({}), &repair.confirm).await,
        Ask::Replace(lost) => change(&remote, out, &lost.ensemble, "replace", json!({ "member": lost.member }), &lost.confirm).await,
        Ask::Configure(wanted) => change(&remote, out, &wanted.ensemble, "configure", settings(wanted), &wanted.confirm).await,
        Ask::Package(package) => platform::package(&remote, out, package).await,
        Ask::Operator(operator) => platform::operator(&remote, out, operator).await,
        Ask::PodTemplate(wanted) => change(&remote, out, &wanted.ensemble, "pod-template", fields(wanted), &wanted.confirm).await,
        Ask::Operations(Operations::List { state }) => {
            let query: Vec<(&str, &str)> = state.iter().map(|state| ("state", state.as_str())).collect();
            let page = remote.get(&["operations"], &query).await?;
            show(out, &page["items"], table::operations)
        }
        Ask::Operations(Operations::Get { id }) => show(out, &remote.get(&["operations", id], &[]).await?, table::operation),
        Ask::Operations(Operations::Wait { id }) => wait(&remote, out, id).await,
        Ask::Operations(Operations::Pause { id }) => wish(&remote, out, id, "pause").await,
        Ask::Operations(Operations::Continue { id }) => wish(&remote, out, id, "continue").await,
        Ask::Operations(Operations::Abort { id }) => wish(&remote, out, id, "abort").await,
        Ask::Znodes(ask) => znode::run(&remote, out, ask).await,
    }
}

/// Fetches every page of a list and returns the items as one array.
pub(super) async fn all(remote: &Remote, path: &[&str], query: &[(&str, &str)]) -> Result<Value, Failure> {
    let (mut items, mut cursor) = (Vec::new(), None::<String>);
    loop {
        let mut asked = query.to_vec();
        asked.extend(cursor.as_deref().map(|cursor| ("cursor", cursor)));
        let mut page = remote.get(path, &asked).await?;
        if let Value::Array(piece) = page["items"].take() {
            items.extend(piece);
        }
        cursor = page["next"].as_str().map(str::to_owned);
        if cursor.is_none() {
            return Ok(Value::Array(items));
        }
    }
}

fn settings(wanted: &Configure) -> Value {
    let settings: serde_json::Map<String, Value> = wanted.settings.iter().map(|(key, value)| (key.clone(), json!(value))).collect();
    json!({ "settings": settings, "later": wanted.later })
}

/// Builds the request body. Expands `\n`, because line breaks are awkward to type in a shell.
fn fields(wanted: &PodTemplate) -> Value {
    let lines = |value: &Option<String>| value.as_ref().map(|value| value.replace("\\n", "\n"));
    let fields: serde_json::Map<String, Value> = wanted.fields.iter().map(|(key, value)| (key.clone(), json!(lines(value)))).collect();
    json!({ "fields": fields })
}

async fn plan(remote: &Remote, out: Output, ensemble: &str, deed: &str, body: Value) -> Result<(), Failure> {
    planned(remote, out, &below(ensemble, &[deed])?, &format!("{deed} {ensemble}"), body).await
}

async fn planned(remote: &Remote, out: Output, path: &[&str], what: &str, body: Value) -> Result<(), Failure> {
    let plan = remote.post(path, &[("dryRun", "true")], &body).await?;
    show(out, &plan, table::plan)?;
    match plan["verdict"].as_str() {
        Some("blocked") => Err(Failure::Blocked(format!("blocked by a check: {what} would be rejected"))),
        _ => Ok(()),
    }
}

async fn change(remote: &Remote, out: Output, ensemble: &str, deed: &str, body: Value, confirm: &Confirm) -> Result<(), Failure> {
    begun(remote, out, &below(ensemble, &[deed])?, body, confirm).await
}

async fn begun(remote: &Remote, out: Output, path: &[&str], mut body: Value, confirm: &Confirm) -> Result<(), Failure> {
    body["reason"] = confirm.reason.clone().into();
    body["plan"] = confirm.plan.clone().into();
    let begun = remote.post(path, &[], &body).await?;
    match begun["id"].as_str() {
        Some(id) if confirm.wait => wait(remote, out, id).await,
        _ => show(out, &begun, table::operation),
    }
}

async fn wish(remote: &Remote, out: Output, id: &str, wish: &str) -> Result<(), Failure> {
    show(out, &remote.post(&["operations", id, wish], &[], &json!({})).await?, table::operation)
}

pub(super) fn show(out: Output, answer: &Value, table: impl FnOnce(&Value) -> String) -> Result<(), Failure> {
    print(&match out {
        Output::Json => answer.to_string(),
        Output::Table => table(answer),
    })
}

/// Prints a line to stdout.
pub(super) fn print(text: &str) -> Result<(), Failure> {
    writeln!(std::io::stdout(), "{text}").map_err(|error| match error.kind() {
        std::io::ErrorKind::BrokenPipe => Failure::Unread,
        _ => Failure::Failed(format!("could not print: {error}")),
    })
}

/// Returns the URL path segments for `cluster/namespace/name`, followed by `rest`.
pub(super) fn below<'a>(ensemble: &'a str, rest: &[&'a str]) -> Result<Vec<&'a str>, Failure> {
    let name: [&str; 3] = parts(ensemble, "cluster/namespace/name")?;
    Ok([&["ensembles"], &name[..], rest].concat())
}

/// Splits a name at `/` into exactly `N` non-empty parts. `pattern` describes them in the error message.
pub(super) fn parts<'a, const N: usize>(name: &'a str, form: &str) -> Result<[&'a str; N], Failure> {
    let parts: Vec<&str> = name.split('/').collect();
    let whole = <[&str; N]>::try_from(parts).ok().filter(|parts| !parts.contains(&""));
    whole.ok_or_else(|| Failure::Usage(format!("`{name}` is not {form}")))
}
