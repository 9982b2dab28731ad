//! Runs the `menagerie znodes` subcommands.

use std::{
    fs,
    io::{IsTerminal, Read},
    path::Path,
};

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::kubernetes::quantity::Quantity;
use serde_json::{Value, json};

use super::{
    super::{
        Failure, Output,
        client::ApiClient,
        run::{ensemble_path, fetch_all, show},
        table,
    },
    DataArgs, TargetArgs, ZnodeCommand,
    clear::clear,
    export::Export,
    folder,
    import::Import,
    restore::restore,
    source,
};

/// Runs a subcommand and prints its result.
pub(crate) async fn run(client: &ApiClient, output: Output, command: &ZnodeCommand) -> Result<(), Failure> {
    match command {
        ZnodeCommand::Get { ensemble, path } => {
            show(output, &client.get(&ensemble_path(ensemble, &["znode"])?, &[("path", path)]).await?, table::znode)
        }
        ZnodeCommand::Ls { ensemble, path } => {
            show(output, &fetch_all(client, &ensemble_path(ensemble, &["znode", "children"])?, &[("path", path)]).await?, table::children)
        }
        ZnodeCommand::Find { ensemble, text, below: path } => {
            let hits = fetch_all(client, &ensemble_path(ensemble, &["znode", "find"])?, &[("path", path), ("text", text)]).await?;
            show(output, &hits, table::hits)
        }
        ZnodeCommand::Create { at, .. } if at.czxid.is_some() => Err(Failure::Usage("--czxid: a new znode has none yet".into())),
        ZnodeCommand::Create { at, data, mode, ttl } => {
            let mut body = json!({ "path": at.path, "mode": mode, "ttlSeconds": ttl, "null": data.null, "reason": at.reason });
            body["base64"] = read_base64(data)?.into();
            post_change(client, output, &at.ensemble, "create", &body).await
        }
        ZnodeCommand::Set { at, data, version } => {
            let version = version_or_current(client, at, "version", *version).await?;
            change_znode(client, output, at, "write", json!({ "version": version, "base64": read_base64(data)?, "null": data.null })).await
        }
        ZnodeCommand::Acl { at, entries, version, all } => {
            let version = version_or_current(client, at, "aversion", *version).await?;
            warn_of_lockout(client, at, entries).await?;
            change_znode(client, output, at, "acl", json!({ "version": version, "acl": entries, "below": all })).await
        }
        ZnodeCommand::Quota { at, znodes, bytes, hard_znodes, hard_bytes } => {
            let amounts = [
                ("bytes", parse_amount("--bytes", bytes.as_deref())?),
                ("hardBytes", parse_amount("--hard-bytes", hard_bytes.as_deref())?),
            ];
            let limits = [("znodes", *znodes), ("hardZnodes", *hard_znodes)].into_iter().chain(amounts);
            let fields = limits.filter_map(|(key, max)| Some((key.to_owned(), max?.into())));
            change_znode(client, output, at, "quota", Value::Object(fields.collect())).await
        }
        ZnodeCommand::Copy { at, to } => change_znode(client, output, at, "copy", json!({ "to": to })).await,
        ZnodeCommand::Move { at, to } => change_znode(client, output, at, "move", json!({ "to": to })).await,
        ZnodeCommand::Delete { at, dry_run: true, .. } => show(output, &plan_deletion(client, at).await?, table::deletion_plan),
        ZnodeCommand::Delete { at, all, newest, .. } => delete(client, output, at, *all, newest.as_deref()).await,
        ZnodeCommand::Clear { at, limit, batch } => clear(client, output, at, limit.unwrap_or(u64::MAX), *batch).await,
        ZnodeCommand::Changes { ensemble, path } => {
            let changes = client.get(&ensemble_path(ensemble, &["znode", "changes"])?, &[("path", path)]).await?;
            show(output, &changes["items"], table::changes)
        }
        ZnodeCommand::Undo { ensemble, number } => post_change(client, output, ensemble, "undo", &json!({ "number": number })).await,
        ZnodeCommand::Export { ensemble, path, to } => {
            let export = Export::start(client, ensemble, path).await?;
            match to {
                Some(to) => folder::write(to, export).await,
                None => export.print().await,
            }
        }
        ZnodeCommand::Backups { ensemble } => {
            show(output, &client.get(&ensemble_path(ensemble, &["backups"])?, &[]).await?["items"], table::backups)
        }
        ZnodeCommand::Import { ensemble, from, options: how } => {
            let mut import = Import::new(client, ensemble, how)?;
            if from.is_dir() && how.under.is_none() {
                return Err(Failure::Usage("a folder has no path of its own: give one with --under".into()));
            }
            for znode in source::read(from)? {
                import.add(znode?).await?;
            }
            show(output, &import.finish().await?, table::import_totals)
        }
        ZnodeCommand::Transfer { ensemble, to, .. } if ensemble == to => {
            Err(Failure::Usage("within one ensemble, use `menagerie znodes copy`".into()))
        }
        ZnodeCommand::Transfer { ensemble, path, to, options: how } => {
            let (mut import, mut export) = (Import::new(client, to, how)?, Export::start(client, ensemble, path).await?);
            while let Some((_, znode)) = export.next().await? {
                import.add(znode).await?;
            }
            show(output, &import.finish().await?, table::import_totals)
        }
        ZnodeCommand::Restore { ensemble, into, at, substitute_acl, reason } => {
            let request =
                json!({ "into": into, "at": at.as_deref().unwrap_or_default(), "substituteAcl": substitute_acl, "reason": reason });
            restore(client, output, ensemble, &request).await
        }
        ZnodeCommand::Usage { ensemble, path } => {
            show(output, &client.get(&ensemble_path(ensemble, &["znode", "usage"])?, &[("path", path)]).await?, table::usage)
        }
    }
}

async fn plan_deletion(client: &ApiClient, at: &TargetArgs) -> Result<Value, Failure> {
    client.post(&ensemble_path(&at.ensemble, &["znode", "delete"])?, &[("dryRun", "true")], &json!({ "path": at.path })).await
}

/// Deletes a znode or subtree. Prompts first if the deletion can't be undone; otherwise requires the server to keep an undo.
async fn delete(client: &ApiClient, output: Output, at: &TargetArgs, all: Option<u64>, newest: Option<&str>) -> Result<(), Failure> {
    let plan = plan_deletion(client, at).await?;
    let mut body = json!({ "below": all });
    if plan["below"]["count"].as_u64().unwrap_or(1) == all.unwrap_or(1) {
        match plan["noUndo"].as_str() {
            None => body["needsUndo"] = true.into(),
            Some(reason) => warn_and_confirm(&format!("this can't be undone: {}", reason.replace('_', " ")), "nothing was deleted")?,
        }
    }
    if let Some(newest) = newest.or(plan["below"]["newest"].as_str()) {
        body["newest"] = newest.into();
    }
    change_znode(client, output, at, "delete", body).await
}

/// Prompts for confirmation if the ACL may lock Menagerie out.
async fn warn_of_lockout(client: &ApiClient, at: &TargetArgs, entries: &[String]) -> Result<(), Failure> {
    let endpoint = ensemble_path(&at.ensemble, &["znode", "acl"])?;
    let plan = client.post(&endpoint, &[("dryRun", "true")], &json!({ "path": at.path, "acl": entries })).await?;
    if plan["locksOut"] != true {
        return Ok(());
    }
    let warning = format!("this ACL may lock Menagerie out of {}: without READ and ADMIN it can't undo the change", at.path);
    warn_and_confirm(&warning, "the ACL was not changed")
}

/// Prints a warning and prompts for confirmation. Skips the prompt without a terminal, so that scripts continue.
fn warn_and_confirm(warning: &str, if_declined: &str) -> Result<(), Failure> {
    eprintln!("warning: {warning}");
    if !std::io::stdin().is_terminal() || !std::io::stderr().is_terminal() {
        return Ok(());
    }
    eprint!("Continue? [y/N] ");
    let mut answer = String::new();
    std::io::stdin().read_line(&mut answer).map_err(|error| Failure::Usage(format!("could not read the answer: {error}")))?;
    if matches!(answer.trim(), "y" | "Y" | "yes") { Ok(()) } else { Err(Failure::Blocked(if_declined.into())) }
}

/// Returns the given version, or else `field` of the znode's current stat.
async fn version_or_current(client: &ApiClient, at: &TargetArgs, field: &str, input: Option<i64>) -> Result<Value, Failure> {
    match input {
        Some(version) => Ok(version.into()),
        None => Ok(client.get(&ensemble_path(&at.ensemble, &["znode"])?, &[("path", &at.path)]).await?["stat"][field].take()),
    }
}

async fn change_znode(client: &ApiClient, output: Output, at: &TargetArgs, action: &str, mut body: Value) -> Result<(), Failure> {
    (body["path"], body["reason"], body["confirm"]) = (at.path.clone().into(), at.reason.clone().into(), at.confirm.clone().into());
    if let Some(czxid) = &at.czxid {
        body["czxid"] = czxid.as_str().into();
    }
    post_change(client, output, &at.ensemble, action, &body).await
}

async fn post_change(client: &ApiClient, output: Output, ensemble: &str, action: &str, body: &Value) -> Result<(), Failure> {
    show(output, &client.post(&ensemble_path(ensemble, &["znode", action])?, &[], body).await?, table::change_result)
}

fn parse_amount(option: &str, input: Option<&str>) -> Result<Option<u64>, Failure> {
    let parse =
        |input: &str| Quantity::parse(input).ok_or_else(|| Failure::Usage(format!("{option}: “{input}” is not an amount, e.g. 10M")));
    Ok(input.map(parse).transpose()?.map(Quantity::units))
}

fn read_base64(data: &DataArgs) -> Result<String, Failure> {
    let read_error = |error| Failure::Usage(format!("could not read --file: {error}"));
    let bytes = match (&data.text, &data.file) {
        (Some(text), _) => text.clone().into_bytes(),
        (None, Some(file)) if file == Path::new("-") => {
            let mut bytes = Vec::new();
            std::io::stdin().read_to_end(&mut bytes).map_err(read_error)?;
            bytes
        }
        (None, Some(file)) => fs::read(file).map_err(read_error)?,
        (None, None) => Vec::new(),
    };
    Ok(STANDARD.encode(bytes))
}
