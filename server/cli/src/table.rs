//! Formats API responses for the terminal. Missing values are shown as a dash.

use comfy_table::{Table, presets::NOTHING};
use menagerie_model::znode::escape_invisible;
use serde_json::Value;

pub(super) fn table(header: &[&str]) -> Table {
    let mut table = Table::new();
    table.load_preset(NOTHING).set_header(header);
    table
}

pub(super) fn field(value: &Value, key: &str) -> String {
    match &value[key] {
        Value::Null => "-".into(),
        Value::String(text) => text.clone(),
        Value::Bool(flag) => if *flag { "yes" } else { "no" }.into(),
        other => other.to_string(),
    }
}

pub(super) fn rows(items: &Value) -> impl Iterator<Item = &Value> {
    items.as_array().into_iter().flatten()
}

/// Returns `cluster/namespace/name`. Operations and plans have the name in their `ensemble` field.
fn full_name(value: &Value) -> String {
    let name = if value["ensemble"].is_string() { "ensemble" } else { "name" };
    ["cluster", "namespace", name].map(|key| field(value, key)).join("/")
}

pub fn ensembles(items: &Value) -> String {
    let mut table = table(&["ENSEMBLE", "HEALTH", "VOTERS", "SURVIVES", "VERSION", "ZNODES", "SINCE"]);
    for item in rows(items) {
        let columns = ["health", "voters", "survives", "version", "znodes", "since"].map(|key| field(item, key));
        table.add_row([vec![full_name(item)], columns.to_vec()].concat());
    }
    table.trim_fmt()
}

/// Formats one stream event as a line.
pub fn event(kind: &str, row: &Value) -> String {
    match kind {
        "gone" => format!("{} gone", full_name(row)),
        _ => {
            let columns = ["health", "voters", "survives", "version", "znodes", "since"].map(|key| field(row, key));
            format!("{} {}", full_name(row), columns.join(" "))
        }
    }
}

pub fn ensemble(ensemble: &Value, members: &Value) -> String {
    let mut table = table(&["MYID", "POD", "STATE", "VOTES", "ZXID", "BEHIND", "CLIENTS", "NODE"]);
    for member in rows(members) {
        table.add_row(["myid", "pod", "state", "votes", "zxid", "behind", "connections", "node"].map(|key| field(member, key)));
    }
    let [health, serving, voters, needed, since] = ["health", "serving", "voters", "needed", "since"].map(|key| field(ensemble, key));
    let head = format!("{}: {health}, {serving} of {voters} voters serving, {needed} needed, since {since}", full_name(ensemble));
    let findings = rows(&ensemble["findings"]).map(|finding| format!("\n{} {}", field(finding, "fact"), field(finding, "advice")));
    format!("{head}\n\n{}\n{}", table.trim_fmt(), findings.collect::<String>())
}

pub fn plan(plan: &Value) -> String {
    let mut steps = table(&["STEP", "WHAT", "QUORUM DURING", "ABOUT"]);
    for (number, step) in rows(&plan["steps"]).enumerate() {
        steps.add_row([(number + 1).to_string(), field(step, "says"), field(step, "quorum"), format!("{} s", field(step, "aboutS"))]);
    }
    let guards =
        rows(&plan["guards"]).map(|guard| format!("{:7} {} {}", field(guard, "outcome"), field(guard, "fact"), field(guard, "note")));
    let guards: Vec<String> = guards.collect();
    let head = format!("{} {}: {}", field(plan, "action"), full_name(plan), field(plan, "verdict"));
    format!("{head}\n\n{}\n\n{}\n\nTo confirm exactly this: --plan {}", guards.join("\n"), steps.trim_fmt(), field(plan, "fingerprint"))
}

pub fn operations(items: &Value) -> String {
    let mut table = table(&["ID", "WHAT", "ENSEMBLE", "STATE", "STEPS", "BY", "ASKED"]);
    for item in rows(items) {
        let steps = format!("{}/{}", field(item, "stepsDone"), field(item, "steps"));
        table.add_row([
            field(item, "id"),
            field(item, "action"),
            full_name(item),
            field(item, "state"),
            steps,
            field(item, "askedBy"),
            field(item, "askedAt"),
        ]);
    }
    table.trim_fmt()
}

pub fn operation(operation: &Value) -> String {
    let mut steps = table(&["STEP", "WHAT", "STATE", "ENDED"]);
    for (number, step) in rows(&operation["progress"]).enumerate() {
        steps.add_row([(number + 1).to_string(), field(step, "says"), field(step, "state"), field(step, "endedAt")]);
    }
    let head = format!("{} {} {}: {}", field(operation, "id"), field(operation, "action"), full_name(operation), field(operation, "state"));
    let reason = operation["why"].as_str().map(|reason| format!("\n{reason}")).unwrap_or_default();
    format!("{head}\n{}{reason}\n\n{}", field(operation, "headline"), steps.trim_fmt())
}

pub fn znode(znode: &Value) -> String {
    let stat = &znode["stat"];
    let [version, bytes, children, change_result] = ["version", "dataLength", "numChildren", "mtime"].map(|key| field(stat, key));
    let head = format!(
        "{}  version {version}  {bytes} bytes  {children} children  changed {change_result}",
        escape_invisible(&field(znode, "path"))
    );
    let quota = quota(&znode["quota"]);
    match znode["data"]["text"].as_str() {
        Some(_) if znode["data"]["null"] == true => format!("{head}  null data{quota}\n"),
        Some(text) => format!("{head}{quota}\n{text}"),
        None => format!("{head}{quota}\n(the ACL doesn't permit Menagerie to read the data)"),
    }
}

/// Formats usage against the lower of the soft and hard limits.
fn quota(quota: &Value) -> String {
    let format_limit = |name: &str, [used, soft, hard]: [&str; 3]| {
        let max = [soft, hard].into_iter().filter_map(|limit| quota[limit].as_u64()).min()?;
        Some(format!("{} of {max} {name}", field(quota, used)))
    };
    let limits =
        [format_limit("znodes", ["usedZnodes", "znodes", "hardZnodes"]), format_limit("bytes", ["usedBytes", "bytes", "hardBytes"])];
    let limits: Vec<String> = limits.into_iter().flatten().collect();
    if limits.is_empty() { String::new() } else { format!("\nquota {}", limits.join(", ")) }
}

pub fn children(items: &Value) -> String {
    let mut table = table(&["NAME", "CHILDREN", "EPHEMERAL"]);
    for item in rows(items) {
        table.add_row([escape_invisible(&field(item, "name")), field(item, "numChildren"), field(item, "ephemeral")]);
    }
    table.trim_fmt()
}

pub fn hits(items: &Value) -> String {
    let mut table = table(&["PATH", "FOUND IN", "BYTES", "VERSION"]);
    for item in rows(items) {
        let found_in = item["excerpt"].as_str().map_or_else(|| "name".to_owned(), str::to_owned);
        table.add_row([escape_invisible(&field(item, "path")), found_in, field(item, "bytes"), field(item, "version")]);
    }
    table.trim_fmt()
}

pub fn change_result(change: &Value) -> String {
    let no_undo = change["noUndo"].as_str().map(|reason| format!("  can't be undone: {}", reason.replace('_', " "))).unwrap_or_default();
    format!("{}  change {}{no_undo}{}", escape_invisible(&field(change, "path")), field(change, "number"), counter_warning(change))
}

pub fn deletion_plan(plan: &Value) -> String {
    let undo = plan["noUndo"].as_str().map_or("can be undone".into(), |reason| format!("can't be undone: {}", reason.replace('_', " ")));
    let subtree = &plan["below"];
    let head = format!("{}  {undo}", escape_invisible(&field(plan, "path")));
    if subtree.is_null() {
        return head;
    }
    let paths: String = rows(&subtree["first"]).filter_map(Value::as_str).map(|path| format!("\n  {}", escape_invisible(path))).collect();
    format!("{head}{paths}\n\nTo delete exactly these: --all {} --newest {}", field(subtree, "count"), field(subtree, "newest"))
}

/// Formats a warning that lists the parents whose sequence counters weren't carried over.
pub(super) fn counter_warning(response: &Value) -> String {
    let parents: String =
        rows(&response["countersBehind"]).filter_map(Value::as_str).map(|parent| format!("\n  {}", escape_invisible(parent))).collect();
    if parents.is_empty() { parents } else { format!("\nwarning: sequence counters were reset, so numbers will be reused below:{parents}") }
}

pub fn changes(items: &Value) -> String {
    let mut table = table(&["NUMBER", "AT", "ACTOR", "ACTION", "PATH", "RESULT", "UNDONE"]);
    for item in rows(items) {
        table.add_row(["number", "at", "actor", "action", "path", "result", "undone"].map(|key| field(item, key)));
    }
    table.trim_fmt()
}

pub fn backups(items: &Value) -> String {
    let mut table = table(&["AT", "STATE", "ZNODES", "BYTES", "ERROR", "DENIED BRANCHES", "HIDDEN DIGESTS", "BEFORE A DROP"]);
    for item in rows(items) {
        let mut row = ["at", "state", "znodes", "bytes", "error", "denied", "hiddenDigests", "precedesDrop"].map(|key| field(item, key));
        if item["state"] == "done" && item["complete"] == false {
            row[1] = "incomplete".into();
        }
        table.add_row(row);
    }
    table.trim_fmt()
}

pub fn import_totals(totals: &Value) -> String {
    let [created, replaced, same, conflicts] = ["created", "replaced", "same", "conflicts"].map(|key| field(totals, key));
    let conflict_paths = rows(&totals["first"]).map(|path| format!("\n  {}", path.as_str().unwrap_or_default())).collect::<String>();
    format!(
        "created {created}, replaced {replaced}, unchanged {same}, skipped because their data differs {conflicts}{conflict_paths}{}",
        counter_warning(totals)
    )
}

pub fn usage(usage: &Value) -> String {
    let mut table = table(&["PATH", "BYTES", "ZNODES", "CHILDREN", "ESTIMATED"]);
    for branch in [&usage["total"]].into_iter().chain(rows(&usage["branches"])) {
        table.add_row(["path", "bytes", "znodes", "children", "estimated"].map(|key| field(branch, key)));
    }
    let wide = rows(&usage["wide"])
        .map(|wide| format!("\n{}: its list of children takes {} bytes", field(wide, "path"), field(wide, "listBytes")));
    let partial = if usage["partial"] == true { "\nnot everything could be read: these are lower bounds" } else { "" };
    table.trim_fmt() + &wide.collect::<String>() + partial
}
