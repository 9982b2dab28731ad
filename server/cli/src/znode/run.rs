//! Runs the `menagerie znodes` subcommands.

use std::{
    fs,
    io::{IsTerminal, Read},
    path::Path,
};

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::kubernetes::quantity::Quantity;
use menagerie_wire::{
    CopyZnode, CreateZnode, DeleteZnode, NewRestore, Page, SetZnodeAcl, SetZnodeQuota, Stat, UndoZnodeChange, WriteZnode, Znode,
    ZnodeChangeResult,
};
use serde::Serialize;

use super::{
    super::{
        Failure, Output,
        client::{ApiClient, Reply},
        run::{ensemble_path, fetch_all, show, show_list},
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
        ZnodeCommand::Ls { ensemble, path } => show_list(
            output,
            fetch_all(client, &ensemble_path(ensemble, &["znode", "children"])?, &[("path", path)]).await?,
            table::children,
        ),
        ZnodeCommand::Find { ensemble, text, below: path } => {
            let hits = fetch_all(client, &ensemble_path(ensemble, &["znode", "find"])?, &[("path", path), ("text", text)]).await?;
            show_list(output, hits, table::hits)
        }
        ZnodeCommand::Create { at, .. } if at.czxid.is_some() => Err(Failure::Usage("--czxid: a new znode has none yet".into())),
        ZnodeCommand::Create { at, data, mode, ttl } => {
            let body = CreateZnode {
                path: at.path.clone(),
                mode: mode.clone(),
                ttl_seconds: *ttl,
                base64: Some(read_base64(data)?),
                null: data.null,
                reason: at.reason.clone(),
                ..CreateZnode::default()
            };
            post_change(client, output, &at.ensemble, "create", &body).await
        }
        ZnodeCommand::Set { at, data, version } => {
            let version = version_or_current(client, at, |stat| stat.version, *version).await?;
            let body = WriteZnode {
                path: at.path.clone(),
                czxid: at.czxid.clone().unwrap_or_default(),
                confirm: at.confirm.clone(),
                reason: at.reason.clone(),
                version,
                base64: Some(read_base64(data)?),
                null: data.null,
                ..WriteZnode::default()
            };
            post_change(client, output, &at.ensemble, "write", &body).await
        }
        ZnodeCommand::Acl { at, entries, version, all } => {
            let version = version_or_current(client, at, |stat| stat.aversion, *version).await?;
            warn_of_lockout(client, at, entries).await?;
            let body = SetZnodeAcl {
                path: at.path.clone(),
                czxid: at.czxid.clone().unwrap_or_default(),
                confirm: at.confirm.clone(),
                reason: at.reason.clone(),
                version,
                acl: entries.clone(),
                below: *all,
                ..SetZnodeAcl::default()
            };
            post_change(client, output, &at.ensemble, "acl", &body).await
        }
        ZnodeCommand::Quota { at, znodes, bytes, hard_znodes, hard_bytes } => {
            let body = SetZnodeQuota {
                path: at.path.clone(),
                czxid: at.czxid.clone().unwrap_or_default(),
                confirm: at.confirm.clone(),
                reason: at.reason.clone(),
                znodes: *znodes,
                bytes: parse_amount("--bytes", bytes.as_deref())?,
                hard_znodes: *hard_znodes,
                hard_bytes: parse_amount("--hard-bytes", hard_bytes.as_deref())?,
                version: None,
            };
            post_change(client, output, &at.ensemble, "quota", &body).await
        }
        ZnodeCommand::Copy { at, to } => post_change(client, output, &at.ensemble, "copy", &copy_body(at, to)).await,
        ZnodeCommand::Move { at, to } => post_change(client, output, &at.ensemble, "move", &copy_body(at, to)).await,
        ZnodeCommand::Delete { at, dry_run: true, .. } => show(output, &plan_deletion(client, at).await?, table::deletion_plan),
        ZnodeCommand::Delete { at, all, newest, .. } => delete(client, output, at, *all, newest.as_deref()).await,
        ZnodeCommand::Clear { at, limit, batch } => clear(client, output, at, limit.unwrap_or(u64::MAX), *batch).await,
        ZnodeCommand::Changes { ensemble, path } => {
            let changes: Page<_> = client.get(&ensemble_path(ensemble, &["znode", "changes"])?, &[("path", path)]).await?;
            show_list(output, changes.items, table::changes)
        }
        ZnodeCommand::Undo { ensemble, number } => {
            post_change(client, output, ensemble, "undo", &UndoZnodeChange { number: *number }).await
        }
        ZnodeCommand::Export { ensemble, path, to } => {
            let export = Export::start(client, ensemble, path).await?;
            match to {
                Some(to) => folder::write(to, export).await,
                None => export.print().await,
            }
        }
        ZnodeCommand::Backups { ensemble } => {
            let backups: Page<_> = client.get(&ensemble_path(ensemble, &["backups"])?, &[]).await?;
            show_list(output, backups.items, table::backups)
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
            let mut import = Import::new(client, to, how)?;
            let mut export = Export::start(client, ensemble, path).await?;
            while let Some(znode) = export.next().await? {
                import.add(znode).await?;
            }
            show(output, &import.finish().await?, table::import_totals)
        }
        ZnodeCommand::Restore { ensemble, into, at, substitute_acl, reason } => {
            let request = NewRestore {
                into: into.clone(),
                at: at.clone().unwrap_or_default(),
                substitute_acl: substitute_acl.clone(),
                reason: reason.clone(),
            };
            restore(client, output, ensemble, &request).await
        }
        ZnodeCommand::Usage { ensemble, path } => {
            show(output, &client.get(&ensemble_path(ensemble, &["znode", "usage"])?, &[("path", path)]).await?, table::usage)
        }
    }
}

async fn plan_deletion(client: &ApiClient, at: &TargetArgs) -> Result<Reply<ZnodeChangeResult>, Failure> {
    let body = DeleteZnode { path: at.path.clone(), ..DeleteZnode::default() };
    client.post(&ensemble_path(&at.ensemble, &["znode", "delete"])?, &[("dryRun", "true")], &body).await
}

/// Deletes a znode or subtree. Prompts first if the deletion can't be undone; otherwise requires the server to keep an undo.
async fn delete(client: &ApiClient, output: Output, at: &TargetArgs, all: Option<u64>, newest: Option<&str>) -> Result<(), Failure> {
    let plan = plan_deletion(client, at).await?;
    let subtree = plan.body.below.as_ref();
    let newest = newest.or(subtree.and_then(|subtree| subtree.newest.as_deref()));
    let mut body = DeleteZnode {
        path: at.path.clone(),
        czxid: at.czxid.clone().unwrap_or_default(),
        confirm: at.confirm.clone(),
        reason: at.reason.clone(),
        below: all,
        newest: newest.unwrap_or_default().into(),
        ..DeleteZnode::default()
    };
    if subtree.map_or(1, |subtree| subtree.count) == all.unwrap_or(1) {
        match &plan.body.no_undo {
            // An older server rejects this field, which is safer than a deletion that it may be unable to undo.
            None => body.needs_undo = true,
            Some(reason) => warn_and_confirm(&format!("this can't be undone: {}", reason.replace('_', " ")), "nothing was deleted")?,
        }
    }
    post_change(client, output, &at.ensemble, "delete", &body).await
}

/// Prompts for confirmation if the ACL may lock Menagerie out.
async fn warn_of_lockout(client: &ApiClient, at: &TargetArgs, entries: &[String]) -> Result<(), Failure> {
    let endpoint = ensemble_path(&at.ensemble, &["znode", "acl"])?;
    let body = SetZnodeAcl { path: at.path.clone(), acl: entries.to_vec(), ..SetZnodeAcl::default() };
    let plan: ZnodeChangeResult = client.post(&endpoint, &[("dryRun", "true")], &body).await?;
    if !plan.locks_out {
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
async fn version_or_current(client: &ApiClient, at: &TargetArgs, field: fn(&Stat) -> i32, input: Option<i64>) -> Result<i32, Failure> {
    match input {
        Some(version) => i32::try_from(version).map_err(|_| Failure::Blocked(format!("--version: {version} is out of range"))),
        None => Ok(field(&fetch_stat(client, at).await?)),
    }
}

pub(super) async fn fetch_stat(client: &ApiClient, at: &TargetArgs) -> Result<Stat, Failure> {
    let znode: Znode = client.get(&ensemble_path(&at.ensemble, &["znode"])?, &[("path", &at.path)]).await?;
    Ok(znode.stat)
}

fn copy_body(at: &TargetArgs, to: &str) -> CopyZnode {
    CopyZnode {
        path: at.path.clone(),
        czxid: at.czxid.clone().unwrap_or_default(),
        confirm: at.confirm.clone(),
        reason: at.reason.clone(),
        to: to.into(),
        needs_undo: false,
    }
}

async fn post_change(client: &ApiClient, output: Output, ensemble: &str, action: &str, body: &impl Serialize) -> Result<(), Failure> {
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
