//! Runs the `menagerie znodes` subcommands.

use std::{fs, io::Read, path::Path};

use base64::{Engine, engine::general_purpose::STANDARD};
use futures::{StreamExt, stream};
use menagerie_backup::Until;
use menagerie_model::kubernetes::quantity::Quantity;
use menagerie_wire::{
    CopyZnode, CreateZnode, DeleteZnode, NewRestore, Page, SetZnodeAcl, SetZnodeQuota, Stat,
    UndoZnodeChange, WriteZnode, Znode, ZnodeChangeResult,
};
use serde::Serialize;

use super::{
    DataArgs, SubmitArgs, TargetArgs, ZnodeCommand,
    change::{Change, LossFlag},
    clear::clear,
    export::Export,
    folder,
    import::{Import, check_counters},
    restore::restore,
    source, table,
};
use crate::{
    Failure, Output,
    backups::parse_until,
    client::{ApiClient, Reply},
    progress,
    requests::Schedule,
    run::{ensemble_path, fetch_all, show, show_list},
};

/// Runs a subcommand and prints its result.
pub(crate) async fn run(
    client: &ApiClient,
    output: Output,
    command: &ZnodeCommand,
) -> Result<(), Failure> {
    match command {
        ZnodeCommand::Get { ensemble, path } => show(
            output,
            &client.get(&ensemble_path(ensemble, &["znode"])?, &[("path", path)]).await?,
            table::znode,
        ),
        ZnodeCommand::Ls { ensemble, path } => show_list(
            output,
            fetch_all(client, &ensemble_path(ensemble, &["znode", "children"])?, &[("path", path)])
                .await?,
            table::children,
        ),
        ZnodeCommand::Find { ensemble, text, below: path } => {
            let hits = fetch_all(
                client,
                &ensemble_path(ensemble, &["znode", "find"])?,
                &[("path", path), ("text", text)],
            )
            .await?;
            show_list(output, hits, table::hits)
        }
        ZnodeCommand::Create { target, .. } if target.czxid.is_some() => {
            Err(Failure::Usage("--czxid: a new znode has none yet".into()))
        }
        ZnodeCommand::Create { target, data, mode, ttl } => {
            let body = CreateZnode {
                path: target.path.clone(),
                mode: mode.clone(),
                ttl_seconds: *ttl,
                base64: Some(read_base64(data)?),
                null: data.null,
                reason: target.reason.clone(),
                ..CreateZnode::default()
            };
            post_change(Change::new(client, output, target, "create"), &body).await
        }
        ZnodeCommand::Set { target, data, version, without_undo } => {
            set(client, output, target, data, *version, *without_undo).await
        }
        ZnodeCommand::Acl { target, entries, version, all, allow_lockout, without_undo } => {
            let version =
                version_or_current(client, target, |stat| stat.aversion, *version).await?;
            let body = SetZnodeAcl {
                path: target.path.clone(),
                czxid: target.czxid.clone().unwrap_or_default(),
                confirm: target.confirm.clone(),
                reason: target.reason.clone(),
                version,
                acl: entries.clone(),
                below: *all,
                allow_lockout: *allow_lockout,
                without_undo: *without_undo,
                ..SetZnodeAcl::default()
            };
            let change = Change::new(client, output, target, "acl");
            let flags: Vec<LossFlag<'_, SetZnodeAcl>> = vec![
                LossFlag {
                    name: "--allow-lockout",
                    accept: |body: &mut SetZnodeAcl| body.allow_lockout = true,
                },
                LossFlag {
                    name: "--without-undo",
                    accept: |body: &mut SetZnodeAcl| body.without_undo = true,
                },
            ];
            show_change(output, change.post_or_ask_each(body, flags).await?)
        }
        ZnodeCommand::Quota { target, znodes, bytes, hard_znodes, hard_bytes } => {
            let body = SetZnodeQuota {
                path: target.path.clone(),
                czxid: target.czxid.clone().unwrap_or_default(),
                confirm: target.confirm.clone(),
                reason: target.reason.clone(),
                znodes: *znodes,
                bytes: parse_amount("--bytes", bytes.as_deref())?,
                hard_znodes: *hard_znodes,
                hard_bytes: parse_amount("--hard-bytes", hard_bytes.as_deref())?,
                version: None,
            };
            post_change(Change::new(client, output, target, "quota"), &body).await
        }
        ZnodeCommand::Copy { target, to } => {
            let change = Change::new(client, output, target, "copy");
            post_change(change, &copy_body(target, to)).await
        }
        ZnodeCommand::Move { target, to } => {
            let change = Change::new(client, output, target, "move");
            post_change(change, &copy_body(target, to)).await
        }
        ZnodeCommand::Delete { target, dry_run: true, .. } => {
            show(output, &plan_deletion(client, target).await?, table::deletion_plan)
        }
        ZnodeCommand::Delete { target, all, newest, without_undo, .. } => {
            delete(client, output, target, *all, newest.as_deref(), *without_undo).await
        }
        ZnodeCommand::Clear(args) => clear(client, output, args).await,
        ZnodeCommand::Changes { ensemble, path } => {
            let changes: Page<_> = client
                .get(&ensemble_path(ensemble, &["znode", "changes"])?, &[("path", path)])
                .await?;
            show_list(output, changes.items, table::changes)
        }
        ZnodeCommand::Undo { ensemble, number, submit } => {
            let change = Change { client, output, ensemble, action: "undo", submit };
            post_change(change, &UndoZnodeChange { number: *number }).await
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
        ZnodeCommand::Schedule(args) => super::schedule::run(client, output, args).await,
        ZnodeCommand::Deletions { folder, path } => super::deletions::run(output, folder, path),
        ZnodeCommand::Import { ensemble, from, accept_losses, until, options } => {
            let until = until.as_deref().map_or(Ok(Until::End), parse_until)?;
            let import = Import::new(client, ensemble, options)?;
            let (znodes, total) = source::read(
                from,
                until,
                options.under.is_some(),
                *accept_losses || options.dry_run,
            )?;
            import.run(output, stream::iter(znodes).boxed_local(), total).await
        }
        ZnodeCommand::Transfer { ensemble, to, .. } if ensemble == to => {
            Err(Failure::Usage("within one ensemble, use `menagerie znodes copy`".into()))
        }
        ZnodeCommand::Transfer { ensemble, path, to, options } => {
            let import = Import::new(client, to, options)?;
            let mut export = Export::start(client, ensemble, path).await?;
            export.shows_progress = false;
            let znodes = stream::try_unfold(export, |mut export| async move {
                let znode = export.next().await?;
                Ok::<_, Failure>(znode.map(|znode| (znode, export)))
            });
            import.run(output, znodes.boxed_local(), None).await
        }
        ZnodeCommand::Restore {
            ensemble,
            into,
            at,
            substitute_acl,
            reason,
            start_at,
            emergency,
            wait,
        } => {
            let request = NewRestore {
                into: into.clone(),
                at: at.clone().unwrap_or_default(),
                substitute_acl: substitute_acl.clone(),
                reason: reason.clone(),
            };
            let schedule = Schedule { at: start_at.clone(), emergency: emergency.clone() };
            restore(client, output, ensemble, &request, &SubmitArgs { schedule, wait: *wait }).await
        }
        ZnodeCommand::Usage { ensemble, path } => show(
            output,
            &client.get(&ensemble_path(ensemble, &["znode", "usage"])?, &[("path", path)]).await?,
            table::usage,
        ),
    }
}

async fn set(
    client: &ApiClient,
    output: Output,
    target: &TargetArgs,
    data: &DataArgs,
    version: Option<i64>,
    without_undo: bool,
) -> Result<(), Failure> {
    if data.text.is_none() && data.file.is_none() && !data.null {
        return Err(Failure::Usage("give the data with --text, --file or --null".into()));
    }
    let mut body = WriteZnode {
        path: target.path.clone(),
        czxid: target.czxid.clone().unwrap_or_default(),
        confirm: target.confirm.clone(),
        reason: target.reason.clone(),
        version: version_or_current(client, target, |stat| stat.version, version).await?,
        base64: Some(read_base64(data)?),
        null: data.null,
        without_undo,
        ..WriteZnode::default()
    };
    // An empty file is what `get` writes for null or empty data, but also what any failed command
    // leaves.
    if data.file.is_some() && body.base64.as_deref() == Some("") {
        let znode: Znode = client
            .get(&ensemble_path(&target.ensemble, &["znode"])?, &[("path", &target.path)])
            .await?;
        if znode.stat.data_length > 0 {
            return Err(Failure::Usage(
                "--file is empty, so nothing was written. To empty the znode, use --text ''".into(),
            ));
        }
        body.null = znode.data.is_some_and(|data| data.null);
    }
    let change = Change::new(client, output, target, "write");
    let accept = |body: &mut WriteZnode| body.without_undo = true;
    show_change(output, change.post_or_ask(body, "--without-undo", accept).await?)
}

async fn plan_deletion(
    client: &ApiClient,
    target: &TargetArgs,
) -> Result<Reply<ZnodeChangeResult>, Failure> {
    let body = DeleteZnode { path: target.path.clone(), ..DeleteZnode::default() };
    client
        .post(&ensemble_path(&target.ensemble, &["znode", "delete"])?, &[("dryRun", "true")], &body)
        .await
}

/// Deletes a znode or subtree, unless a znode is created in it meanwhile.
async fn delete(
    client: &ApiClient,
    output: Output,
    target: &TargetArgs,
    all: Option<u64>,
    newest: Option<&str>,
    without_undo: bool,
) -> Result<(), Failure> {
    let plan = plan_deletion(client, target).await?;
    let subtree = plan.body.below.as_ref();
    let newest = newest.or(subtree.and_then(|subtree| subtree.newest.as_deref()));
    let body = DeleteZnode {
        path: target.path.clone(),
        czxid: target.czxid.clone().unwrap_or_default(),
        confirm: target.confirm.clone(),
        reason: target.reason.clone(),
        below: all,
        newest: newest.unwrap_or_default().into(),
        without_undo,
        ..DeleteZnode::default()
    };
    let change = Change::new(client, output, target, "delete");
    let accept = |body: &mut DeleteZnode| body.without_undo = true;
    show_change(output, change.post_or_ask(body, "--without-undo", accept).await?)
}

/// Returns the given version, or else `field` of the znode's current stat.
async fn version_or_current(
    client: &ApiClient,
    target: &TargetArgs,
    field: fn(&Stat) -> i32,
    input: Option<i64>,
) -> Result<i32, Failure> {
    match input {
        Some(version) => i32::try_from(version)
            .map_err(|_| Failure::Blocked(format!("--version: {version} is out of range"))),
        None => Ok(field(&fetch_stat(client, target).await?)),
    }
}

pub(super) async fn fetch_stat(client: &ApiClient, target: &TargetArgs) -> Result<Stat, Failure> {
    let znode: Znode = client
        .get(&ensemble_path(&target.ensemble, &["znode"])?, &[("path", &target.path)])
        .await?;
    Ok(znode.stat)
}

fn copy_body(target: &TargetArgs, to: &str) -> CopyZnode {
    CopyZnode {
        path: target.path.clone(),
        czxid: target.czxid.clone().unwrap_or_default(),
        confirm: target.confirm.clone(),
        reason: target.reason.clone(),
        to: to.into(),
        needs_undo: false,
    }
}

async fn post_change(change: Change<'_>, body: &impl Serialize) -> Result<(), Failure> {
    show_change(change.output, change.post(body).await?)
}

fn show_change(output: Output, applied: Option<Reply<ZnodeChangeResult>>) -> Result<(), Failure> {
    let Some(applied) = applied else { return Ok(()) };
    show(output, &applied, table::change_result).or_else(Failure::ignore_closed_output)?;
    check_counters(applied.body.counters_behind.len())
}

fn parse_amount(option: &str, input: Option<&str>) -> Result<Option<u64>, Failure> {
    let Some(input) = input else { return Ok(None) };
    match Quantity::parse(input) {
        Some(amount) => Ok(Some(amount.units())),
        None => Err(Failure::Usage(format!("{option}: “{input}” is not an amount, e.g. 10M"))),
    }
}

fn read_base64(data: &DataArgs) -> Result<String, Failure> {
    let read_error = |error| Failure::Usage(format!("could not read --file: {error}"));
    let bytes = match (&data.text, &data.file) {
        (Some(text), _) => text.clone().into_bytes(),
        (None, Some(file)) if file == Path::new("-") => {
            let mut bytes = Vec::new();
            progress::stdin().read_to_end(&mut bytes).map_err(read_error)?;
            bytes
        }
        (None, Some(file)) => fs::read(file).map_err(read_error)?,
        (None, None) => Vec::new(),
    };
    Ok(STANDARD.encode(bytes))
}
