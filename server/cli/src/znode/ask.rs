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
        ask::{all, below, show},
        client::Remote,
        table,
    },
    At, Data, Znodes,
    clear::clear,
    export::Export,
    folder,
    import::Import,
    restore::restore,
    source,
};

/// Runs a subcommand and prints its result.
pub(crate) async fn run(remote: &Remote, out: Output, ask: &Znodes) -> Result<(), Failure> {
    match ask {
        Znodes::Get { ensemble, path } => show(out, &remote.get(&below(ensemble, &["znode"])?, &[("path", path)]).await?, table::znode),
        Znodes::Ls { ensemble, path } => {
            show(out, &all(remote, &below(ensemble, &["znode", "children"])?, &[("path", path)]).await?, table::children)
        }
        Znodes::Find { ensemble, text, below: path } => {
            let found = all(remote, &below(ensemble, &["znode", "find"])?, &[("path", path), ("text", text)]).await?;
            show(out, &found, table::hits)
        }
        Znodes::Create { at, .. } if at.czxid.is_some() => Err(Failure::Usage("--czxid: a new znode has none yet".into())),
        Znodes::Create { at, data, mode, ttl } => {
            let mut body = json!({ "path": at.path, "mode": mode, "ttlSeconds": ttl, "null": data.null, "reason": at.reason });
            body["base64"] = bytes(data)?.into();
            changed(remote, out, &at.ensemble, "create", &body).await
        }
        Znodes::Set { at, data, version } => {
            let version = or_current(remote, at, "version", *version).await?;
            change(remote, out, at, "write", json!({ "version": version, "base64": bytes(data)?, "null": data.null })).await
        }
        Znodes::Acl { at, entries, version, all } => {
            let version = or_current(remote, at, "aversion", *version).await?;
            warn_of_lockout(remote, at, entries).await?;
            change(remote, out, at, "acl", json!({ "version": version, "acl": entries, "below": all })).await
        }
        Znodes::Quota { at, znodes, bytes, hard_znodes, hard_bytes } => {
            let amounts = [("bytes", amount("--bytes", bytes.as_deref())?), ("hardBytes", amount("--hard-bytes", hard_bytes.as_deref())?)];
            let limits = [("znodes", *znodes), ("hardZnodes", *hard_znodes)].into_iter().chain(amounts);
            let set = limits.filter_map(|(key, most)| Some((key.to_owned(), most?.into())));
            change(remote, out, at, "quota", Value::Object(set.collect())).await
        }
        Znodes::Copy { at, to } => change(remote, out, at, "copy", json!({ "to": to })).await,
        Znodes::Move { at, to } => change(remote, out, at, "move", json!({ "to": to })).await,
        Znodes::Delete { at, dry_run: true, .. } => show(out, &plan_deletion(remote, at).await?, table::planned_deletion),
        Znodes::Delete { at, all, newest, .. } => delete(remote, out, at, *all, newest.as_deref()).await,
        Znodes::Clear { at, limit, batch } => clear(remote, out, at, limit.unwrap_or(u64::MAX), *batch).await,
        Znodes::Changes { ensemble, path } => {
            let changes = remote.get(&below(ensemble, &["znode", "changes"])?, &[("path", path)]).await?;
            show(out, &changes["items"], table::changes)
        }
        Znodes::Undo { ensemble, number } => changed(remote, out, ensemble, "undo", &json!({ "number": number })).await,
        Znodes::Export { ensemble, path, to } => {
            let export = Export::begin(remote, ensemble, path).await?;
            match to {
                Some(to) => folder::write(to, export).await,
                None => export.print().await,
            }
        }
        Znodes::Backups { ensemble } => show(out, &remote.get(&below(ensemble, &["backups"])?, &[]).await?["items"], table::backups),
        Znodes::Import { ensemble, from, how } => {
            let mut import = Import::new(remote, ensemble, how)?;
            if from.is_dir() && how.under.is_none() {
                return Err(Failure::Usage("a folder has no path of its own: give one with --under".into()));
            }
            for znode in source::read(from)? {
                import.add(znode?).await?;
            }
            show(out, &import.finish().await?, table::imported)
        }
        Znodes::Transfer { ensemble, to, .. } if ensemble == to => {
            Err(Failure::Usage("within one ensemble, use `menagerie znodes copy`".into()))
        }
        Znodes::Transfer { ensemble, path, to, how } => {
            let (mut import, mut export) = (Import::new(remote, to, how)?, Export::begin(remote, ensemble, path).await?);
            while let Some((_, znode)) = export.next().await? {
                import.add(znode).await?;
            }
            show(out, &import.finish().await?, table::imported)
        }
        Znodes::Restore { ensemble, into, at, substitute_acl, reason } => {
            let wanted =
                json!({ "into": into, "at": at.as_deref().unwrap_or_default(), "substituteAcl": substitute_acl, "reason": reason });
            restore(remote, out, ensemble, &wanted).await
        }
        Znodes::Usage { ensemble, path } => {
            show(out, &remote.get(&below(ensemble, &["znode", "usage"])?, &[("path", path)]).await?, table::usage)
        }
    }
}

async fn plan_deletion(remote: &Remote, at: &At) -> Result<Value, Failure> {
    remote.post(&below(&at.ensemble, &["znode", "delete"])?, &[("dryRun", "true")], &json!({ "path": at.path })).await
}

/// Deletes a znode or subtree. Prompts first if the deletion can't be undone; otherwise requires the server to keep an undo.
async fn delete(remote: &Remote, out: Output, at: &At, all: Option<u64>, newest: Option<&str>) -> Result<(), Failure> {
    let plan = plan_deletion(remote, at).await?;
    let mut body = json!({ "below": all });
    if plan["below"]["count"].as_u64().unwrap_or(1) == all.unwrap_or(1) {
        match plan["noUndo"].as_str() {
            None => body["needsUndo"] = true.into(),
            Some(reason) => warn_and_ask(&format!("this can't be undone: {}", reason.replace('_', " ")), "nothing was deleted")?,
        }
    }
    if let Some(newest) = newest.or(plan["below"]["newest"].as_str()) {
        body["newest"] = newest.into();
    }
    change(remote, out, at, "delete", body).await
}

/// Prompts for confirmation if the ACL may lock Menagerie out.
async fn warn_of_lockout(remote: &Remote, at: &At, entries: &[String]) -> Result<(), Failure> {
    let address = below(&at.ensemble, &["znode", "acl"])?;
    let plan = remote.post(&address, &[("dryRun", "true")], &json!({ "path": at.path, "acl": entries })).await?;
    if plan["locksOut"] != true {
        return Ok(());
    }
    let warning = format!("this ACL may lock Menagerie out of {}: without READ and ADMIN it can't undo the change", at.path);
    warn_and_ask(&warning, "the ACL was not changed")
}

/// Prints a warning and prompts for confirmation. Skips the prompt without a terminal, so that scripts continue.
fn warn_and_ask(warning: &str, if_declined: &str) -> Result<(), Failure> {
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
async fn or_current(remote: &Remote, at: &At, field: &str, typed: Option<i64>) -> Result<Value, Failure> {
    match typed {
        Some(version) => Ok(version.into()),
        None => Ok(remote.get(&below(&at.ensemble, &["znode"])?, &[("path", &at.path)]).await?["stat"][field].take()),
    }
}

async fn change(remote: &Remote, out: Output, at: &At, deed: &str, mut body: Value) -> Result<(), Failure> {
    (body["path"], body["reason"], body["confirm"]) = (at.path.clone().into(), at.reason.clone().into(), at.confirm.clone().into());
    if let Some(czxid) = &at.czxid {
        body["czxid"] = czxid.as_str().into();
    }
    changed(remote, out, &at.ensemble, deed, &body).await
}

async fn changed(remote: &Remote, out: Output, ensemble: &str, deed: &str, body: &Value) -> Result<(), Failure> {
    show(out, &remote.post(&below(ensemble, &["znode", deed])?, &[], body).await?, table::changed)
}

fn amount(option: &str, typed: Option<&str>) -> Result<Option<u64>, Failure> {
    let read =
        |typed: &str| Quantity::parse(typed).ok_or_else(|| Failure::Usage(format!("{option}: “{typed}” is not an amount, e.g. 10M")));
    Ok(typed.map(read).transpose()?.map(Quantity::units))
}

fn bytes(data: &Data) -> Result<String, Failure> {
    let failed = |error| Failure::Usage(format!("could not read --file: {error}"));
    let bytes = match (&data.text, &data.file) {
        (Some(text), _) => text.clone().into_bytes(),
        (None, Some(file)) if file == Path::new("-") => {
            let mut bytes = Vec::new();
            std::io::stdin().read_to_end(&mut bytes).map_err(failed)?;
            bytes
        }
        (None, Some(file)) => fs::read(file).map_err(failed)?,
        (None, None) => Vec::new(),
    };
    Ok(STANDARD.encode(bytes))
}
