//! `apply`, `diff` and `get`: policies, bindings, receivers, ensembles, addresses, tenants,
//! backups, their schedules and moves in YAML files.
//!
//! # Invariants
//!
//! - Nothing is written until every entry of every file has passed its dry run.
//! - Nothing is deleted because a file leaves it out.
//! - Secrets are neither in files nor in the output.

mod address;
mod backups;
mod binding;
mod ensemble;
mod ensemble_steps;
mod entry;
mod export;
mod file;
mod forecast;
mod moves;
mod outline;
mod pods;
mod receiver;
mod schedule;
mod tenants;
#[cfg(test)]
mod tests;

use std::{collections::BTreeMap, path::PathBuf};

use clap::Args;
pub use export::Get;
use menagerie_wire::declared::Declarations;
use serde::Serialize;
use serde_json::json;

use self::{
    entry::{Context, Difference, Entry, Outcome},
    file::File,
};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{print, show},
};

#[derive(Args, Debug)]
pub struct Diff {
    /// A YAML or JSON file, a directory of them, or `-` for standard input. Can be repeated.
    #[arg(short, long = "file", value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
}

#[derive(Args, Debug)]
pub struct Apply {
    #[command(flatten)]
    input: Diff,
    /// The reason, for the audit and for approvers.
    #[arg(long, default_value = "Applied from a file", value_parser = parse_reason)]
    reason: String,
    /// Follow each request and operation to its end. An ensemble that needs several gets them one
    /// after another.
    #[arg(long)]
    wait: bool,
    /// Allow a shorter retention to delete stored backups.
    #[arg(long)]
    delete_backups: bool,
    /// Confirm the losses that the ensembles' plans warn of. `diff` shows them.
    #[arg(long)]
    accept_losses: bool,
}

/// Checks the reason up front, because dry runs don't.
fn parse_reason(text: &str) -> Result<String, &'static str> {
    if (1..=500).contains(&text.trim().chars().count()) {
        Ok(text.to_owned())
    } else {
        Err("expected 1 to 500 characters")
    }
}

impl Diff {
    pub(super) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let files = file::read_all(&self.files)?;
        let cx = Context {
            client,
            output,
            files: &files,
            reason: "",
            should_wait: false,
            may_delete_backups: true,
            accepts_losses: true,
            bindings: binding::Cache::default(),
        };
        let mut planned = plan(&cx).await?;
        planned.retain(|(_, differences)| !differences.is_empty());
        for (entry, differences) in &planned {
            report(output, entry, "differs", differences)?;
        }
        match planned.len() {
            0 => Ok(()),
            1 => Err(Failure::Differs("1 entry differs".into())),
            count => Err(Failure::Differs(format!("{count} entries differ"))),
        }
    }
}

impl Apply {
    pub(super) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let files = file::read_all(&self.input.files)?;
        let cx = Context {
            client,
            output,
            files: &files,
            reason: &self.reason,
            should_wait: self.wait,
            may_delete_backups: self.delete_backups,
            accepts_losses: self.accept_losses,
            bindings: binding::Cache::default(),
        };
        let mut outcomes = Vec::new();
        for (entry, differences) in plan(&cx).await? {
            progress::set(format!("Applying {entry}"));
            let outcome = entry.apply(&cx, !differences.is_empty()).await.map_err(|error| {
                progress::note(&format!(
                    "{}: stopped at {entry}. The entries before it were applied.",
                    entry.locate(&error.field)
                ));
                error.failure
            })?;
            report(output, &entry, outcome.key(), &differences)?;
            outcomes.push(outcome);
        }
        match outcomes.into_iter().max() {
            Some(Outcome::Requested) => Err(Failure::Requested(
                "changes wait as requests: apply again with --wait to follow them".into(),
            )),
            Some(Outcome::Deferred) => Err(Failure::Unfinished(
                "changes wait for an operation to end: apply again, or use --wait".into(),
            )),
            _ => Ok(()),
        }
    }
}

/// Compares every entry with the server. Fails with the errors of all entries.
async fn plan<'a>(cx: &Context<'a>) -> Result<Vec<(Entry<'a>, Vec<Difference>)>, Failure> {
    let mut planned = Vec::new();
    let mut errors = Vec::new();
    let mut declared = BTreeMap::new();
    for entry in Entry::all(cx.files) {
        if let Some(first) = declared.insert(entry.to_string(), entry.locate("")) {
            errors.push(format!("{}: {entry} is already declared at {first}", entry.locate("")));
            continue;
        }
        progress::set(format!("Checking {entry}"));
        match entry.plan(cx).await {
            Ok(differences) => planned.push((entry, differences)),
            Err(error) if error.concerns_entry() => {
                errors.push(format!("{}: {}", entry.locate(&error.field), error.message()))
            }
            Err(error) => return Err(error.failure),
        }
    }
    if errors.is_empty() {
        errors = forecast::check(cx, &planned).await?;
    }
    if errors.is_empty() {
        Ok(planned)
    } else {
        Err(Failure::Blocked(format!("nothing was changed\n{}", errors.join("\n"))))
    }
}

fn report(
    output: Output,
    entry: &Entry<'_>,
    result: &str,
    differences: &[Difference],
) -> Result<(), Failure> {
    let json = json!({ "entry": entry.to_string(), "result": result, "differences": differences });
    let lines = differences.iter().map(|difference| format!("\n  {difference}"));
    ignore_closed_output(show(output, &Reply { body: (), json }, |()| {
        format!("{entry}: {result}{}", String::from_iter(lines))
    }))
}

/// Carries on after a closed pipe. That counts as success, so it must neither end an apply halfway
/// nor hide a failure.
pub(crate) fn ignore_closed_output(result: Result<(), Failure>) -> Result<(), Failure> {
    if matches!(result, Err(Failure::OutputClosed)) { Ok(()) } else { result }
}

pub(super) fn print_schema() -> Result<(), Failure> {
    print(&format!("{:#}", Declarations::json_schema()))
}

/// Formats a YAML document with its start marker, so that outputs can be concatenated.
pub(super) fn to_yaml(value: &impl Serialize) -> String {
    // JSON is also YAML.
    let yaml = serde_saphyr::to_string(value).unwrap_or_else(|_| json!(value).to_string());
    format!("---\n{}", yaml.strip_suffix('\n').unwrap_or(&yaml))
}

/// Turns one kind of problem into `None`.
pub(super) fn none_if<T>(kind: &str, result: Result<T, Failure>) -> Result<Option<T>, Failure> {
    match result {
        Err(Failure::Refused(problem)) if problem.kind == kind => Ok(None),
        result => result.map(Some),
    }
}
