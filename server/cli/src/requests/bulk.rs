//! The `bulk` subcommands, which change many ensembles as one request.

use clap::{Args, Subcommand};
use menagerie_model::{actions::ActionKind, plan::GuardOutcome};
use menagerie_wire::{
    SettingValue,
    requests::bulk::{BulkPlan, NewBulkChange},
};
use serde::de::IgnoredAny;

use crate::{
    Confirm, Failure, Output,
    actions::parse_key_value,
    client::{ApiClient, Reply},
    requests,
    run::show,
    table,
    words::key,
};

const PATH: &[&str] = &["bulk-changes"];

/// Change many ensembles together.
#[derive(Subcommand, Debug)]
pub enum Bulk {
    /// Restart the ensembles.
    Restart(Selection),
    /// Upgrade the ensembles. Those that have the version are left out.
    Upgrade {
        /// One of the configured versions.
        #[arg(long, value_name = "VERSION")]
        to: String,
        #[command(flatten)]
        selection: Selection,
    },
    /// Change settings and restart the members. Ensembles that have the settings are left out.
    Configure {
        /// A zoo.cfg key and its value; `key=` restores the default. Repeat it for more.
        #[arg(
            long = "set",
            value_name = "KEY=VALUE",
            required = true,
            value_parser = parse_key_value
        )]
        settings: Vec<(String, Option<String>)>,
        #[command(flatten)]
        selection: Selection,
    },
    /// Start no further ensemble until the change is continued.
    Pause {
        /// The request's ID.
        id: String,
    },
    /// Continue a paused change.
    Continue {
        /// The request's ID.
        id: String,
    },
    /// Cancel the ensembles that haven't started. Running operations continue.
    Abort {
        /// The request's ID.
        id: String,
    },
}

/// The ensembles to change, and how.
#[derive(Args, Debug)]
pub struct Selection {
    /// Up to 100 of `cluster/namespace/name`, in the order in which they start.
    #[arg(required = true)]
    ensembles: Vec<String>,
    /// The ensemble that must succeed before the others start. The default is the first.
    #[arg(long)]
    canary: Option<String>,
    /// How many ensembles change at once after the canary, up to 10.
    #[arg(long, default_value_t = 1)]
    concurrency: u16,
    /// Show the plan without changing anything.
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    confirm: Confirm,
}

impl Selection {
    fn body(&self, action: ActionKind) -> NewBulkChange {
        NewBulkChange {
            ensembles: self.ensembles.clone(),
            action: action.into_str().to_owned(),
            version: None,
            settings: [].into(),
            canary: self.canary.clone(),
            concurrency: Some(self.concurrency),
            reason: self.confirm.reason.clone(),
            plan: self.confirm.plan.clone(),
        }
    }
}

pub(crate) async fn run(client: &ApiClient, output: Output, command: &Bulk) -> Result<(), Failure> {
    let (selection, body) = match command {
        Bulk::Restart(selection) => (selection, selection.body(ActionKind::Restart)),
        Bulk::Upgrade { to, selection } => (
            selection,
            NewBulkChange { version: Some(to.clone()), ..selection.body(ActionKind::Upgrade) },
        ),
        Bulk::Configure { settings, selection } => {
            let settings = settings
                .iter()
                .cloned()
                .map(|(key, value)| (key, value.map_or(SettingValue::Default, SettingValue::Text)))
                .collect();
            (selection, NewBulkChange { settings, ..selection.body(ActionKind::Configure) })
        }
        Bulk::Pause { id } => return requests::control(client, output, id, "pause").await,
        Bulk::Continue { id } => return requests::control(client, output, id, "continue").await,
        Bulk::Abort { id } => return requests::control(client, output, id, "abort").await,
    };
    if selection.dry_run {
        return show_plan(client, output, &body).await;
    }
    let Confirm { schedule, wait, .. } = &selection.confirm;
    requests::submit::<IgnoredAny>(client, output, PATH, &[], &body, schedule, *wait)
        .await
        .map(drop)
}

async fn show_plan(
    client: &ApiClient,
    output: Output,
    body: &NewBulkChange,
) -> Result<(), Failure> {
    let plan: Reply<BulkPlan> = client.post(PATH, &[("dryRun", "true")], body).await?;
    if !plan.body.is_blocked {
        return show(output, &plan, |plan| {
            format!("{}\n\nTo confirm exactly this: --plan {}", review(plan), plan.fingerprint)
        });
    }
    show(output, &plan, review).or_else(Failure::ignore_closed_output)?;
    let blocked: Vec<&str> = plan
        .body
        .items
        .iter()
        .filter(|item| item.blocker.is_some())
        .map(|item| item.ensemble.as_str())
        .collect();
    Err(Failure::Blocked(if blocked.is_empty() {
        "no ensemble would change".into()
    } else {
        format!("blocked by a check: {}", blocked.join(", "))
    }))
}

/// Formats a row per ensemble, followed by the checks that don't pass.
pub(crate) fn review(plan: &BulkPlan) -> String {
    let canary = plan.items.iter().position(|item| item.plan.is_some());
    let mut rows = table::table(&["ENSEMBLE", "VERDICT", "STEPS", "CANARY"]);
    let mut lines = Vec::new();
    for (index, item) in plan.items.iter().enumerate() {
        let name = &item.ensemble;
        let verdict = match &item.plan {
            Some(plan) => key(plan.verdict),
            None if item.is_unchanged => "unchanged".to_owned(),
            None => "blocked".to_owned(),
        };
        let steps = table::or_dash(item.plan.as_ref().map(|plan| plan.steps.len()));
        rows.add_row([name.clone(), verdict, steps, table::yes_no(canary == Some(index))]);
        lines.extend(
            item.blocker.as_ref().map(|cause| format!("blocks  {name}: {}", cause.message)),
        );
        let warnings = item
            .plan
            .iter()
            .flat_map(|plan| &plan.guards)
            .filter(|guard| guard.outcome == GuardOutcome::Warns);
        lines
            .extend(warnings.map(|guard| format!("warns   {name}: {} {}", guard.fact, guard.note)));
    }
    lines.extend(
        plan.policy
            .iter()
            .flat_map(|policy| &policy.checks)
            .map(|check| format!("{:7} {} {}", key(check.result), check.fact, check.note)),
    );
    let head = format!(
        "{}: the canary first, then {} at a time, about {} s",
        plan.action.into_str(),
        plan.concurrency,
        plan.about_s
    );
    format!("{head}\n\n{}\n\n{}", rows.trim_fmt(), lines.join("\n")).trim_end().to_owned()
}
