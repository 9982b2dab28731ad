//! Formats packages and operators for the terminal.

use serde_json::Value;

use crate::table::{field, rows, table};

pub fn packages(items: &Value) -> String {
    let mut table = table(&["PACKAGE", "VERSION", "STATE", "ENSEMBLES", "OPERATORS", "CAN"]);
    for item in rows(items) {
        let name = format!("{}/{}", field(item, "cluster"), field(item, "name"));
        let count = |key: &str| rows(&item[key]).count().to_string();
        table.add_row([name, field(item, "version"), field(item, "state"), count("users"), count("operators"), join_list(&item["deeds"])]);
    }
    table.trim_fmt()
}

pub fn package(package: &Value) -> String {
    let head = format!("{}/{}: {}", field(package, "cluster"), field(package, "name"), field(package, "state"));
    let warning = package["threatens"]
        .as_str()
        .map(|healthy| format!("\nwarning   at its next start, OpenSaola will disable {healthy} in favour of this package: heal it"));
    let errors = rows(&package["errors"]).filter_map(Value::as_str).map(|error| format!("\nerror     {error}"));
    let format_users = |kind: &'static str, key: &str| {
        rows(&package[key]).map(move |user| format!("\n{kind:9} {}/{}", field(user, "namespace"), field(user, "name"))).collect::<String>()
    };
    format!(
        "{head}{}{}{}{}",
        warning.unwrap_or_default(),
        errors.collect::<String>(),
        format_users("ensemble", "users"),
        format_users("operator", "operators")
    )
}

pub fn check(check: &Value) -> String {
    let verdict = if check["clean"] == true { "can be published" } else { "cannot be published" };
    let replaces = check["replaces"]["name"].as_str().map(|name| format!("\nreplaces {name}")).unwrap_or_default();
    let missing = join_list(&check["replaces"]["lacks"]);
    let missing = if missing == "-" { String::new() } else { format!("\nlacks {missing}") };
    let mut errors = table(&["FILE", "KIND", "WHAT"]);
    for error in rows(&check["faults"]) {
        errors.add_row(["file", "kind", "detail"].map(|key| field(error, key)));
    }
    let errors = if rows(&check["faults"]).next().is_some() { format!("\n\n{}", errors.trim_fmt()) } else { String::new() };
    format!(
        "{} {verdict}, {} files, {} bytes{replaces}{missing}{errors}",
        field(check, "name"),
        field(check, "files"),
        field(check, "bytes")
    )
}

pub fn operators(items: &Value) -> String {
    let mut table = table(&["OPERATOR", "PACKAGE", "BASELINE", "ACTS IN", "READY", "PODS", "CAN"]);
    for item in rows(items) {
        let name = ["cluster", "namespace", "name"].map(|key| field(item, key)).join("/");
        let namespaces = match join_list(&item["watches"]) {
            _ if item["waitsFor"].is_string() => format!("- (waits for {})", field(item, "waitsFor")),
            list if list == "-" => "*".into(),
            names => names,
        };
        let [package, baseline, ready, pods] = ["package", "baseline", "ready", "available"].map(|key| field(item, key));
        table.add_row([name, package, baseline, namespaces, ready, pods, join_list(&item["deeds"])]);
    }
    table.trim_fmt()
}

/// Formats a planned or applied change to a package or an operator.
pub fn change(change: &Value) -> String {
    let target = match change["package"].as_str() {
        Some(package) => format!("{}/{package}", field(change, "cluster")),
        None => ["cluster", "namespace", "name"].map(|key| field(change, key)).join("/"),
    };
    let head = format!("{} {target}: {}", field(change, "deed"), field(change, "state"));
    let writes = rows(&change["writes"]).map(|write| format!("\nwrite   {}", format_write(write))).collect::<String>();
    let overrides = rows(&change["own"])
        .map(|overrides| format!("\nkeeps   {} = {}", field(overrides, "path"), field(overrides, "value")))
        .collect::<String>();
    let replaces = change["replaces"].as_str().map(|package| format!("\nreplaces {package}")).unwrap_or_default();
    let warnings = rows(&change["warnings"]).filter_map(Value::as_str).map(|warning| format!("\nwarning {warning}")).collect::<String>();
    let blocked = change["blockedBy"].as_str().map(|reason| format!("\nblocked {reason}")).unwrap_or_default();
    let plan = change["plan"].as_str().map(|plan| format!("\n\nTo confirm exactly this: --plan {plan}")).unwrap_or_default();
    format!("{head}{writes}{overrides}{replaces}{warnings}{blocked}{plan}")
}

pub fn update(update: &Value) -> String {
    let head = format!("{} to {}: {}", field(update, "from"), field(update, "to"), field(update, "state"));
    match update["blockedBy"].as_str() {
        Some(reason) => format!("{head}\nblocked {reason}"),
        None if update["state"] == "planned" => format!("{head}\n\nTo confirm exactly this: --plan {}", field(update, "plan")),
        None => head,
    }
}

/// Formats one write. The API returns an object for a package's Secret and a sentence for an operator.
fn format_write(write: &Value) -> String {
    match (write.as_str(), write["annotate"].as_str()) {
        (Some(text), _) => text.to_owned(),
        (None, Some(annotation)) => format!("Secret {}: annotation {annotation}", field(write, "secret")),
        (None, None) => format!("Secret {}: deleted", field(write, "secret")),
    }
}

fn join_list(list: &Value) -> String {
    let items: Vec<&str> = rows(list).filter_map(Value::as_str).collect();
    if items.is_empty() { "-".into() } else { items.join(",") }
}
