//! Formats znodes, their changes and portable backups for the terminal.

use menagerie_model::znodes::{change::NoUndo, escape_invisible};
use menagerie_wire::{
    Backup, Child, ChildrenToClear, JobState, Znode, ZnodeChangeResult, ZnodeChangeRow, ZnodeHit,
    ZnodeQuota, ZnodeUsage, ZnodesImported, language::messages,
};

use crate::{
    table::{or_dash, policy_checks, table, yes_no},
    words::{self, ago, label},
};

pub fn znode(znode: &Znode) -> String {
    let stat = &znode.stat;
    let path = escape_invisible(&znode.path);
    let head = format!(
        "{path}  version {}  {} bytes  {} children  changed {}",
        stat.version,
        stat.data_length,
        stat.num_children,
        ago(stat.mtime)
    );
    let quota = znode.quota.as_ref().map(quota).unwrap_or_default();
    match &znode.data {
        Some(data) if data.null => format!("{head}  null data{quota}\n"),
        Some(data) => format!("{head}{quota}\n{}", data.text),
        None => format!("{head}{quota}\n(the ACL doesn't permit Menagerie to read the data)"),
    }
}

/// Formats usage against the lower of the soft and hard limits.
fn quota(quota: &ZnodeQuota) -> String {
    let format_limit = |name: &str, used: Option<u64>, limits: [Option<u64>; 2]| {
        let max = limits.into_iter().flatten().min()?;
        Some(format!("{} of {max} {name}", or_dash(used)))
    };
    let limits = [
        format_limit("znodes", quota.used_znodes, [quota.znodes, quota.hard_znodes]),
        format_limit("bytes", quota.used_bytes, [quota.bytes, quota.hard_bytes]),
    ];
    let limits: Vec<String> = limits.into_iter().flatten().collect();
    if limits.is_empty() { String::new() } else { format!("\nquota {}", limits.join(", ")) }
}

pub fn children(items: &[Child]) -> String {
    let mut table = table(&["NAME", "CHILDREN", "EPHEMERAL"]);
    for item in items {
        table.add_row([
            escape_invisible(&item.name),
            or_dash(item.num_children),
            yes_no(item.ephemeral),
        ]);
    }
    table.trim_fmt()
}

pub fn hits(items: &[ZnodeHit]) -> String {
    let mut table = table(&["PATH", "FOUND IN", "BYTES", "VERSION"]);
    for item in items {
        let found_in = item.excerpt.as_deref().unwrap_or("name").to_owned();
        table.add_row([
            escape_invisible(&item.path),
            found_in,
            item.bytes.to_string(),
            item.version.to_string(),
        ]);
    }
    table.trim_fmt()
}

pub fn change_result(change: &ZnodeChangeResult) -> String {
    let no_undo = no_undo_note(change.no_undo);
    format!(
        "{}  change {}{no_undo}{}",
        escape_invisible(&change.path),
        or_dash(change.number),
        counter_warning(&change.counters_behind)
    )
}

fn no_undo_note(reason: Option<NoUndo>) -> String {
    reason
        .map(|reason| format!("  can't be undone: {}", reason.into_str().replace('_', " ")))
        .unwrap_or_default()
}

pub fn deletion_plan(plan: &ZnodeChangeResult) -> String {
    let head = format!("{}{}", deletion_summary(plan), policy_checks(plan.policy.as_ref()));
    let list = |paths: &[String]| {
        paths.iter().map(|path| format!("\n  {}", escape_invisible(path))).collect::<String>()
    };
    if let Some(preview) = &plan.to_clear {
        return format!("{head}{}", list(&preview.first));
    }
    let Some(subtree) = &plan.below else { return head };
    let paths = list(&subtree.first);
    let newest =
        subtree.newest.as_ref().map(|zxid| format!(" --newest {zxid}")).unwrap_or_default();
    format!("{head}{paths}\n\nTo delete exactly these: --all {}{newest}", subtree.count)
}

/// Says in one line whether a deletion can be undone, and how many children it selects.
pub fn deletion_summary(plan: &ZnodeChangeResult) -> String {
    let undo = plan.no_undo.as_ref().map_or("can be undone".into(), |reason| {
        format!("can't be undone: {}", reason.into_str().replace('_', " "))
    });
    let path = escape_invisible(&plan.path);
    let Some(ChildrenToClear { children, znodes, bytes, skipped, partial, .. }) = &plan.to_clear
    else {
        return format!("{path}  {undo}");
    };
    let at_least = if *partial { "at least " } else { "" };
    format!(
        "{path}  {at_least}{children} children match ({znodes} znodes, {bytes} bytes), \
         {at_least}{skipped} stay  {undo}"
    )
}

/// Formats a warning that lists the parents whose sequence counters weren't carried over.
pub(super) fn counter_warning(parents: &[String]) -> String {
    let parents: String =
        parents.iter().map(|parent| format!("\n  {}", escape_invisible(parent))).collect();
    if parents.is_empty() {
        parents
    } else {
        format!(
            "\nwarning: sequence counters were reset, so numbers will be reused below:{parents}"
        )
    }
}

pub fn changes(items: &[ZnodeChangeRow]) -> String {
    let mut table = table(&["NUMBER", "AT", "ACTOR", "ACTION", "PATH", "RESULT", "UNDONE"]);
    for item in items {
        let action = label(item.action, messages().audit.action);
        let result = label(item.result, messages().audit.result);
        table.add_row([
            &item.number.to_string(),
            &ago(item.at),
            &item.actor,
            &action,
            &item.path,
            &result,
            &yes_no(item.undone),
        ]);
    }
    table.trim_fmt()
}

pub fn backups(items: &[Backup]) -> String {
    let mut table = table(&[
        "AT",
        "STATE",
        "ZNODES",
        "BYTES",
        "ERROR",
        "DENIED BRANCHES",
        "HIDDEN DIGESTS",
        "BEFORE A DROP",
    ]);
    for item in items {
        let state = if item.state == JobState::Done && !item.complete {
            words::incomplete()
        } else {
            words::job_state(item.state)
        };
        table.add_row([
            // `restore --at` takes this value.
            item.at.to_string(),
            state,
            item.znodes.to_string(),
            item.bytes.to_string(),
            or_dash(item.error.as_ref()),
            item.denied.to_string(),
            item.hidden_digests.to_string(),
            yes_no(item.precedes_drop),
        ]);
    }
    table.trim_fmt()
}

pub fn import_totals(totals: &ZnodesImported) -> String {
    let ZnodesImported { created, replaced, same, conflicts, .. } = totals;
    let conflict_paths: String = totals.first.iter().map(|path| format!("\n  {path}")).collect();
    let change = totals.number.map(|number| format!("  change {number}")).unwrap_or_default();
    let no_undo = no_undo_note(totals.no_undo);
    format!(
        "created {created}, replaced {replaced}, unchanged {same}, skipped because their data \
         differs {conflicts}{change}{no_undo}{conflict_paths}{}",
        counter_warning(&totals.counters_behind)
    )
}

pub fn usage(usage: &ZnodeUsage) -> String {
    let mut table = table(&["PATH", "BYTES", "ZNODES", "CHILDREN", "ESTIMATED"]);
    for branch in [&usage.total].into_iter().chain(&usage.branches) {
        table.add_row([
            branch.path.clone(),
            branch.bytes.to_string(),
            branch.znodes.to_string(),
            branch.children.to_string(),
            yes_no(branch.estimated),
        ]);
    }
    let wide = usage.wide.iter().map(|wide| {
        format!("\n{}: its list of children takes {} bytes", wide.path, wide.list_bytes)
    });
    let partial =
        if usage.partial { "\nnot everything could be read: these are lower bounds" } else { "" };
    let counters = (usage.counters.iter()).map(|znode| {
        format!(
            "\n{}: sequence {} and version {} of {}",
            escape_invisible(&znode.path),
            znode.sequence,
            znode.version,
            i32::MAX
        )
    });
    table.trim_fmt() + &wide.chain(counters).collect::<String>() + partial
}
