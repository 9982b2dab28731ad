//! Formats packages and operators for the terminal.

use std::fmt::Display;

use menagerie_wire::{
    ChangeState, OperatorChange, Package, PackageChange, PackageCheck, PackageUpdate, PackageUser,
    PackageWrite, PlatformOperator, language::messages,
};
use serde::Serialize;

use crate::{
    table::{full_name, policy_checks, table, yes_no},
    words::{self, key},
};

pub fn packages(items: &[Package]) -> String {
    let mut table = table(&["PACKAGE", "VERSION", "STATE", "ENSEMBLES", "OPERATORS", "CAN"]);
    for item in items {
        table.add_row([
            format!("{}/{}", item.cluster, item.name),
            item.version.clone(),
            words::label(item.state, messages().package.state_label),
            item.users.len().to_string(),
            item.operators.len().to_string(),
            join_list(&item.deeds),
        ]);
    }
    table.trim_fmt()
}

pub fn package(package: &Package) -> String {
    let warning = package.threatens.as_ref().map(|healthy| {
        format!(
            "at its next start, OpenSaola will disable {healthy} in favour of this package: heal it"
        )
    });
    let format_user = |user: &PackageUser| format!("{}/{}", user.namespace, user.name);
    [
        format!("{}/{}: {}", package.cluster, package.name, package.state.into_str()),
        lines("warning   ", warning),
        lines("error     ", &package.errors),
        lines("ensemble  ", package.users.iter().map(format_user)),
        lines("operator  ", package.operators.iter().map(format_user)),
    ]
    .concat()
}

pub fn check(check: &PackageCheck) -> String {
    let verdict = if check.clean { "can be published" } else { "cannot be published" };
    let previous = check.replaces.as_ref();
    let replaces = lines("replaces ", previous.map(|package| &package.name));
    let missing = lines(
        "lacks ",
        previous.filter(|package| !package.lacks.is_empty()).map(|package| package.lacks.join(",")),
    );
    let mut errors = table(&["FILE", "KIND", "WHAT"]);
    for error in &check.faults {
        errors.add_row([&error.file, &error.kind, &error.detail]);
    }
    let errors =
        if check.faults.is_empty() { String::new() } else { format!("\n\n{}", errors.trim_fmt()) };
    format!(
        "{} {verdict}, {} files, {} bytes{replaces}{missing}{errors}",
        check.name, check.files, check.bytes
    )
}

pub fn operators(items: &[PlatformOperator]) -> String {
    let mut table = table(&["OPERATOR", "PACKAGE", "BASELINE", "ACTS IN", "READY", "PODS", "CAN"]);
    for item in items {
        let name = full_name(&item.cluster, &item.namespace, &item.name);
        let namespaces = match &item.waits_for {
            Some(other) => format!("- (waits for {other})"),
            None if item.watches.is_empty() => "*".into(),
            None => item.watches.join(","),
        };
        table.add_row([
            &name,
            &item.package,
            &item.baseline,
            &namespaces,
            &yes_no(item.ready),
            &item.available,
            &join_list(&item.deeds),
        ]);
    }
    table.trim_fmt()
}

pub fn package_change(change: &PackageChange) -> String {
    [
        format!(
            "{} {}/{}: {}",
            key(change.deed),
            change.cluster,
            change.package,
            key(change.state)
        ),
        lines("write   ", change.writes.iter().map(format_write)),
        lines("replaces ", &change.replaces),
        lines("blocked ", &change.blocked_by),
        change.plan.as_deref().map(confirm_hint).unwrap_or_default(),
    ]
    .concat()
}

pub fn operator_change(change: &OperatorChange) -> String {
    [
        format!(
            "{} {}: {}",
            key(change.deed),
            full_name(&change.cluster, &change.namespace, &change.name),
            key(change.state)
        ),
        lines("write   ", &change.writes),
        lines(
            "keeps   ",
            change.own.iter().map(|field| format!("{} = {}", field.path, field.value)),
        ),
        lines("warning ", &change.warnings),
        lines("blocked ", &change.blocked_by),
        change.plan.as_deref().map(confirm_hint).unwrap_or_default(),
    ]
    .concat()
}

pub fn update(update: &PackageUpdate) -> String {
    let head = format!(
        "{} to {}: {}{}",
        update.from,
        update.to,
        key(update.state),
        policy_checks(update.policy.as_ref())
    );
    match &update.blocked_by {
        Some(reason) => format!("{head}\nblocked {reason}"),
        None if update.state == ChangeState::Planned => {
            format!("{head}{}", confirm_hint(&update.plan))
        }
        None => head,
    }
}

fn confirm_hint(plan: &str) -> String {
    format!("\n\nTo confirm exactly this: --plan {plan}")
}

fn format_write(write: &PackageWrite) -> String {
    match &write.annotate {
        Some(annotation) => format!("Secret {}: annotation {annotation}", write.secret),
        None => format!("Secret {}: deleted", write.secret),
    }
}

/// Puts each item on a new line, after the label.
fn lines(label: &str, items: impl IntoIterator<Item = impl Display>) -> String {
    items.into_iter().map(|item| format!("\n{label}{item}")).collect()
}

fn join_list(items: &[impl Serialize]) -> String {
    let keys: Vec<String> = items.iter().map(key).collect();
    if keys.is_empty() { "-".into() } else { keys.join(",") }
}
