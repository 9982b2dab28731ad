//! Starts an action on an ensemble, or shows its plan in a dry run.

use menagerie_model::plan::PlanVerdict;
use menagerie_wire::{self as wire, Operation, Plan};
use serde::Serialize;

use super::{Confirm, Simple};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    requests,
    run::{ensemble_path, show},
    table,
    wait::wait,
};

pub(crate) struct Submitter<'a> {
    pub client: &'a ApiClient,
    pub output: Output,
    pub is_dry_run: bool,
}

impl Submitter<'_> {
    /// Returns the reason and the plan's fingerprint. A dry run ignores both options.
    pub fn confirmation(&self, confirm: &Confirm) -> (String, Option<String>) {
        if self.is_dry_run {
            (String::new(), None)
        } else {
            (confirm.reason.clone(), confirm.plan.clone())
        }
    }

    pub async fn submit<B: Serialize>(
        &self,
        ensemble: &str,
        action: &str,
        confirm: &Confirm,
        body: impl FnOnce(String, Option<String>) -> B,
    ) -> Result<(), Failure> {
        let (reason, plan) = self.confirmation(confirm);
        self.post(
            &ensemble_path(ensemble, &[action])?,
            &format!("{action} {ensemble}"),
            &body(reason, plan),
            confirm,
        )
        .await
    }

    pub async fn submit_simple(&self, args: &Simple, action: &str) -> Result<(), Failure> {
        self.submit(&args.ensemble, action, &args.confirm, |reason, plan| wire::Confirm {
            reason,
            plan,
        })
        .await
    }

    pub async fn post(
        &self,
        path: &[&str],
        description: &str,
        body: &impl Serialize,
        confirm: &Confirm,
    ) -> Result<(), Failure> {
        if self.is_dry_run {
            let plan: Reply<Plan> = self.client.post(path, &[("dryRun", "true")], body).await?;
            show(self.output, &plan, table::plan)?;
            return match plan.body.verdict {
                PlanVerdict::Blocked => Err(Failure::Blocked(format!(
                    "blocked by a check: {description} would be rejected"
                ))),
                PlanVerdict::Allowed | PlanVerdict::Warned => Ok(()),
            };
        }
        let started = requests::submit::<Operation>(
            self.client,
            self.output,
            path,
            &[],
            body,
            &confirm.schedule,
            confirm.wait,
        )
        .await;
        if let Err(Failure::Refused(problem)) = &started
            && problem.kind == "blocked"
            && confirm.plan.is_none()
        {
            self.refuse_losses(path, body).await?;
        }
        let Some(operation) = started? else { return Ok(()) };
        if confirm.wait {
            wait(self.client, self.output, &operation.body.row.id).await
        } else {
            show(self.output, &operation, table::operation)
        }
    }

    /// Fails with all losses and the option that confirms them, if nothing else keeps the plan from
    /// starting.
    async fn refuse_losses(&self, path: &[&str], body: &impl Serialize) -> Result<(), Failure> {
        let plan: Plan = self.client.post(path, &[("dryRun", "true")], body).await?;
        if plan.verdict == PlanVerdict::Blocked || plan.losses.is_empty() {
            return Ok(());
        }
        Err(Failure::Blocked(format!(
            "{}\nTo confirm that: --plan {}",
            describe_losses(&plan),
            plan.fingerprint
        )))
    }
}

/// Returns a line for each of the plan's losses.
pub(crate) fn describe_losses(plan: &Plan) -> String {
    let lines: Vec<String> = plan
        .losses
        .iter()
        .map(|loss| format!("{} {}", loss.fact, loss.note).trim_end().to_owned())
        .collect();
    lines.join("\n")
}
