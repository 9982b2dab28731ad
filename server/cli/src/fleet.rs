//! `menagerie objects`: the kept volumes of deleted ensembles, and StatefulSets that aren't listed
//! as ensembles.

use clap::{Args, Subcommand};
use menagerie_model::self_service::policy::CheckResult;
use menagerie_view::fleet::object_action::ObjectAction;
use menagerie_wire::{ObjectChange, OtherObject};
use serde_json::json;

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    requests::{Schedule, submit},
    run::{fetch_all, show, show_list, split_name},
    table::{full_name, or_dash, policy_checks, table},
    words::key,
};

/// Manage kept volumes and hidden StatefulSets.
#[derive(Subcommand, Debug)]
pub enum Objects {
    /// List the kept volumes of deleted ensembles, and the StatefulSets that aren't listed as
    /// ensembles.
    List,
    /// Delete the kept volumes of a deleted ensemble, with all data.
    Remove(ScheduledObjectArgs),
    /// Label a StatefulSet as not being ZooKeeper, so that it is no longer listed as an ensemble.
    Hide(ScheduledObjectArgs),
    /// Label a StatefulSet as ZooKeeper, so that it is listed as an ensemble.
    Unhide(ObjectArgs),
}

#[derive(Args, Debug)]
pub struct ObjectArgs {
    /// `cluster/namespace/name`.
    name: String,
    /// The reason for the audit log.
    #[arg(long, default_value = "")]
    reason: String,
    /// Show the affected objects and what the policies say, without changing anything.
    #[arg(long)]
    dry_run: bool,
}

#[derive(Args, Debug)]
pub struct ScheduledObjectArgs {
    #[command(flatten)]
    object: ObjectArgs,
    #[command(flatten)]
    schedule: Schedule,
    /// If the change needs approval or starts later, wait until it has been made.
    #[arg(long)]
    wait: bool,
}

impl Objects {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        match self {
            Self::List => {
                show_list(output, fetch_all(client, &["objects"], &[]).await?, format_list)
            }
            Self::Remove(args) => {
                args.object
                    .change(client, output, ObjectAction::Remove, &args.schedule, args.wait)
                    .await
            }
            Self::Hide(args) => {
                args.object
                    .change(client, output, ObjectAction::Hide, &args.schedule, args.wait)
                    .await
            }
            Self::Unhide(object) => {
                object.change(client, output, ObjectAction::Show, &Schedule::default(), false).await
            }
        }
    }
}

impl ObjectArgs {
    async fn change(
        &self,
        client: &ApiClient,
        output: Output,
        action: ObjectAction,
        schedule: &Schedule,
        should_wait: bool,
    ) -> Result<(), Failure> {
        let [cluster, namespace, name] = split_name(&self.name, "cluster/namespace/name")?;
        let path = ["objects", cluster, namespace, name, action.into_str()];
        let body = json!({ "reason": self.reason });
        if !self.dry_run {
            let done =
                submit::<ObjectChange>(client, output, &path, &[], &body, schedule, should_wait)
                    .await?;
            return done.map_or(Ok(()), |done| show(output, &done, format_change));
        }
        let plan: Reply<ObjectChange> = client.post(&path, &[("dryRun", "true")], &body).await?;
        show(output, &plan, format_change).or_else(Failure::ignore_closed_output)?;
        let refusal = plan
            .body
            .policy
            .iter()
            .flat_map(|policy| &policy.checks)
            .find(|check| check.result == CheckResult::Refuses);
        refusal.map_or(Ok(()), |check| {
            Err(Failure::Blocked(format!(
                "the change would be refused: {} {}",
                check.fact, check.note
            )))
        })
    }
}

fn format_list(items: &[OtherObject]) -> String {
    let mut table = table(&["NAME", "KIND", "VOLUMES"]);
    for item in items {
        let volumes = (!item.volumes.is_empty()).then(|| item.volumes.join(", "));
        table.add_row([
            full_name(&item.cluster, &item.namespace, &item.name),
            key(item.kind),
            or_dash(volumes),
        ]);
    }
    table.trim_fmt()
}

fn format_change(change: &ObjectChange) -> String {
    format!(
        "{} {}: {}{}",
        change.deed.into_str(),
        change.objects.join(", "),
        key(change.state),
        policy_checks(change.policy.as_ref())
    )
}
