//! Formats exact backups, and what is read from them, for the terminal.

use menagerie_model::znodes::escape_invisible;
use menagerie_wire::{
    BackupMode, ExactBackup, PastComparison, PastVersion, PastZnode, RestoreRange,
};

use crate::{
    table::{client_name, or_dash, table, yes_no},
    words,
};

const MAX_CELL_CHARS: usize = 40;

pub(super) fn describe_mode(mode: &BackupMode) -> String {
    let explanation = mode.status.as_ref().map_or("", |status| &status.explanation);
    format!("mode: {}\n{explanation}", mode.mode)
}

pub(super) fn backups(items: &[ExactBackup]) -> String {
    let mut table = table(&[
        "AT",
        "STATE",
        "CAUSE",
        "ZXID",
        "ZNODES",
        "BYTES",
        "ENCRYPTED",
        "DIGEST MATCHES",
        "OWNERSHIP",
        "ERROR",
    ]);
    for item in items {
        table.add_row([
            item.at.to_string(),
            words::job_state(item.state),
            item.cause.into_str().to_owned(),
            or_dash(item.zxid.as_ref()),
            item.znodes.to_string(),
            item.bytes.to_string(),
            yes_no(item.encrypted),
            or_dash(item.matches_digest.map(yes_no)),
            item.ownership.into_str().to_owned(),
            or_dash(item.error.as_deref().map(escape_invisible)),
        ]);
    }
    table.trim_fmt()
}

pub(super) fn ranges(items: &[RestoreRange]) -> String {
    let mut table = table(&["FROM", "UNTIL", "OPEN", "LAST ZXID", "ERROR"]);
    for item in items {
        table.add_row([
            item.from.to_string(),
            item.until.to_string(),
            yes_no(item.open),
            item.last_zxid.clone(),
            or_dash(item.error.as_deref().map(escape_invisible)),
        ]);
    }
    table.trim_fmt()
}

pub(super) fn comparison(
    PastComparison { same, changed, deleted, created, denied, differences }: &PastComparison,
) -> String {
    let counts = format!(
        "{changed} changed, {deleted} deleted, {created} created, {same} the same, {denied} hidden \
         by ACLs"
    );
    if differences.is_empty() {
        return counts;
    }
    let mut table = table(&["PATH", "BYTES THEN", "BYTES NOW"]);
    for difference in differences {
        table.add_row([
            escape_invisible(&difference.path),
            or_dash(difference.then),
            or_dash(difference.now),
        ]);
    }
    let is_cut = (differences.len() as u64) < changed + deleted + created;
    let note = if is_cut { "\nonly the first are listed: name a smaller subtree" } else { "" };
    format!("{}\n{counts}{note}", table.trim_fmt())
}

pub(super) fn history(ensemble: &str, znode: &PastZnode) -> String {
    let mut writes = table(&["AT", "ZXID", "SESSION", "BEFORE", "AFTER", "ACL", "CLIENT"]);
    for write in &znode.writes {
        let acl = write.after.as_ref().map(|after| escape_invisible(&after.acl.join(" ")));
        let before = describe(write.before.as_ref());
        let client = match &write.session {
            Some(session) => client_name(znode.clients.get(session)),
            None => "ZooKeeper".to_owned(),
        };
        writes.add_row([
            write.at.to_string(),
            write.zxid.clone(),
            or_dash(write.session.as_ref()),
            before,
            describe(write.after.as_ref()),
            or_dash(acl),
            client,
        ]);
    }
    let earlier = znode
        .earlier
        .as_ref()
        .map(|at| format!("\nfor earlier writes: --at {at}"))
        .unwrap_or_default();
    let state = format!(
        "{} at {}: {}, {} children",
        escape_invisible(&znode.path),
        znode.at,
        describe(znode.version.as_ref()),
        znode.child_count
    );
    let mut lines = vec![state];
    if !znode.series.is_empty() {
        lines.push(format!(
            "changes to this subtree, deletions first:\n{}",
            series(ensemble, znode)
        ));
    }
    lines.push(format!("writes since {}:\n{}{earlier}", znode.writes_since, writes.trim_fmt()));
    if let Some(wait_s) = znode.next_segment_seconds {
        lines.push(format!(
            "later writes aren't shipped yet: the next segment is due in {wait_s} s"
        ));
    }
    lines.join("\n")
}

fn series(ensemble: &str, znode: &PastZnode) -> String {
    let columns =
        ["FROM", "UNTIL", "SESSION", "CHANGES", "DELETES", "PATH", "TO LEAVE THEM OUT", "CLIENT"];
    let mut table = table(&columns);
    let source =
        if znode.restores_in_place { String::new() } else { format!(" NEW --from {ensemble}") };
    let upload = znode.upload.as_ref().map(|at| format!(" --backup {at}")).unwrap_or_default();
    for series in &znode.series {
        let restore = format!("restore{source} --to {}{upload}", series.before);
        table.add_row([
            series.began_at.to_string(),
            series.ended_at.to_string(),
            series.session.clone(),
            series.changes.to_string(),
            series.deletes.to_string(),
            escape_invisible(&series.path),
            or_dash(series.restorable.then_some(restore)),
            client_name(znode.clients.get(&series.session)),
        ]);
    }
    table.trim_fmt()
}

fn describe(version: Option<&PastVersion>) -> String {
    match version {
        None => "(absent)".into(),
        Some(PastVersion { hidden: true, .. }) => "(hidden)".into(),
        Some(PastVersion { text: Some(text), .. }) => {
            let start: String = text.chars().take(MAX_CELL_CHARS).collect();
            let ellipsis = if start.len() < text.len() { "…" } else { "" };
            format!("{start:?}{ellipsis}")
        }
        Some(PastVersion { bytes: Some(bytes), .. }) => format!("({bytes} bytes)"),
        Some(_) => "(null)".into(),
    }
}
