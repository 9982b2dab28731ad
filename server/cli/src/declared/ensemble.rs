//! Declared ensembles. Each difference becomes an ordinary action, with its plan and, where a
//! policy says so, its request.

use std::time::{Duration, Instant};

use menagerie_model::{
    actions::ActionKind, ensemble::health::Health, error::AppError, operations::OperationState,
    plan::GuardOutcome,
};
use menagerie_wire::{
    self as wire, ChangeRequest, Operation, OperationRow, Plan, PodTemplate, RequestPreview,
    Settings,
    declared::{Ensemble, Pods},
};

use super::{
    ensemble_steps::{Current, Step, matching_field, steps},
    entry::{Context, Difference, EntryError, Outcome, Result},
    ignore_closed_output, none_if,
    pods::to_pods,
};
use crate::{
    Failure,
    actions::submit::describe_losses,
    client::{ApiClient, Reply},
    progress,
    requests::{Schedule, report, submit},
    run::{ensemble_path, fetch_all},
    wait::{POLL_INTERVAL, wait},
};

/// How long the status that a replica reports may take to show the result of an operation.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(60);
const MAX_REPLANS: u32 = 5;

/// A step that has passed its dry run.
struct Checked {
    plan: Plan,
    /// The open request for the same change.
    request: Option<Reply<ChangeRequest>>,
}

pub async fn plan(cx: &Context<'_>, declared: &Ensemble) -> Result<Vec<Difference>> {
    let current = observe(cx.client, declared).await?;
    let operation = current.as_ref().and_then(|current| current.operation.as_ref());
    let mut differences = Vec::new();
    let steps = steps(declared, current.as_ref())?;
    if let Some(current) = &current
        && operation.is_none()
    {
        check_matching_fields(cx.client, declared, current, &steps).await?;
    }
    for step in steps {
        differences.extend(step.differences.iter().cloned());
        if let Some(id) = operation {
            // The checks say little in the middle of an operation, but the values are still
            // validated.
            dry_run(cx.client, declared, &step).await?;
            differences.push(Difference::note(format!("Operation {id} is in progress.")));
        } else if current.is_some() || step.action == ActionKind::Create {
            differences.extend(
                check(cx, declared, &step).await?.notes().into_iter().map(Difference::note),
            );
        }
    }
    Ok(differences)
}

/// Fails if fields match only on the surface: a change of theirs ended halfway, or a request is
/// about to change them.
async fn check_matching_fields(
    client: &ApiClient,
    declared: &Ensemble,
    current: &Current,
    steps: &[Step],
) -> Result<()> {
    if let Some(OperationRow { id, action, state, .. }) = &current.unfinished
        && let Some(field) = matching_field(declared, steps, *action)
    {
        return Err(EntryError::new(
            field,
            format!(
                "operation {id} {} partway: repair or restart the ensemble first",
                state.into_str()
            ),
        ));
    }
    for (request, plan) in open_requests(client, declared).await? {
        if let Some(field) = matching_field(declared, steps, plan.action) {
            return Err(conflict(field, &request.body));
        }
    }
    Ok(())
}

/// Starts the next step or, with `--wait`, runs them all. No action runs twice, even if the
/// ensemble never comes to match.
pub async fn apply(cx: &Context<'_>, declared: &Ensemble) -> Result<Outcome> {
    let mut done = Vec::new();
    let mut replans = 0;
    let mut settled_at = Instant::now();
    loop {
        let current = observe(cx.client, declared).await?;
        if let Some(id) = current.as_ref().and_then(|current| current.operation.as_ref()) {
            if !cx.should_wait {
                return Ok(Outcome::Deferred);
            }
            ignore_closed_output(wait(cx.client, cx.output, id).await)?;
            settled_at = Instant::now() + SETTLE_TIMEOUT;
            continue;
        }
        let steps = steps(declared, current.as_ref())?;
        let Some(step) = steps.first() else {
            return Ok(if done.is_empty() { Outcome::Unchanged } else { Outcome::Applied });
        };
        let checked = if done.contains(&step.action) {
            Err(EntryError::new(
                step.field,
                format!(
                    "the ensemble still differs after the {} operation",
                    step.action.into_str()
                ),
            ))
        } else {
            check(cx, declared, step).await
        };
        if checked.is_err() && Instant::now() < settled_at {
            tokio::time::sleep(POLL_INTERVAL).await;
            continue;
        }
        match start(cx, declared, step, checked?).await {
            // An earlier entry's operation can change the plan, as by creating the namespace.
            Err(Failure::Refused(problem))
                if problem.kind == AppError::PlanOutdated.into_str() && replans < MAX_REPLANS =>
            {
                replans += 1;
                continue;
            }
            Err(Failure::Requested(_)) => return Ok(Outcome::Requested),
            result => ignore_closed_output(result)?,
        }
        if !cx.should_wait {
            return Ok(if steps.len() == 1 { Outcome::Started } else { Outcome::Deferred });
        }
        done.push(step.action);
        settled_at = Instant::now() + SETTLE_TIMEOUT;
    }
}

async fn start(
    cx: &Context<'_>,
    declared: &Ensemble,
    step: &Step,
    checked: Checked,
) -> std::result::Result<(), Failure> {
    if let Some(request) = checked.request {
        return report(cx.client, cx.output, &request, cx.should_wait).await;
    }
    let mut body = step.body.clone();
    body["reason"] = cx.reason.into();
    body["plan"] = checked.plan.fingerprint.into();
    let must_wait = checked.plan.policy.is_some_and(|policy| policy.opens_at.is_some());
    let schedule = Schedule { at: must_wait.then(|| "window".into()), emergency: None };
    match submit::<Operation>(
        cx.client,
        cx.output,
        &action_path(declared, step)?,
        &[],
        &body,
        &schedule,
        cx.should_wait,
    )
    .await?
    {
        Some(operation) if cx.should_wait => {
            wait(cx.client, cx.output, &operation.body.row.id).await
        }
        Some(operation) => {
            progress::note(&format!("started operation {}", operation.body.row.id));
            Ok(())
        }
        None => Ok(()),
    }
}

/// Reads what the entry declares. Returns `None` if the ensemble doesn't exist.
pub async fn observe(client: &ApiClient, declared: &Ensemble) -> Result<Option<Current>> {
    let path = |rest: &[&'static str]| {
        ensemble_path(&declared.name, rest)
            .map_err(|failure| EntryError { field: "name".into(), failure })
    };
    let Some(ensemble) =
        none_if("no_ensemble", client.get::<wire::Ensemble>(&path(&[])?, &[]).await)?
    else {
        return Ok(None);
    };
    let operation = ensemble
        .operations
        .iter()
        .find(|operation| operation.ended_at.is_none())
        .map(|operation| operation.id.clone());
    let is_mixed = |finding: &wire::Finding| {
        matches!(finding.kind.as_str(), "rollout" | "restart_needed" | "mixed_versions")
    };
    let is_settled = matches!(ensemble.health, Health::Healthy | Health::Stopped)
        && !ensemble.findings.iter().any(is_mixed);
    let unfinished = ensemble.operations.into_iter().next().filter(|last| {
        !is_settled && matches!(last.state, OperationState::Failed | OperationState::Aborted)
    });
    let mut current = Current {
        members: ensemble.voters,
        version: ensemble.version.unwrap_or_default(),
        operation,
        unfinished,
        ..Current::default()
    };
    if declared.members.is_some_and(|members| members != current.members) {
        let members =
            client.get::<wire::Page<wire::Member>>(&path(&["members"])?, &[]).await?.items;
        current.observers = members.iter().filter(|member| !member.votes).count() as u16;
    }
    if declared.pods != Pods::default() {
        current.pods =
            to_pods(&client.get::<PodTemplate>(&path(&["pod-template"])?, &[]).await?.items);
    }
    if !declared.settings.is_empty() {
        current.settings = client.get::<Settings>(&path(&["settings"])?, &[]).await?.items;
    }
    Ok(Some(current))
}

/// Fails if a check blocks the step, if a loss is unconfirmed, or if an open request asks for the
/// same action with other values.
async fn check(cx: &Context<'_>, declared: &Ensemble, step: &Step) -> Result<Checked> {
    let plan = dry_run(cx.client, declared, step).await?;
    if let Some(guard) = plan.guards.iter().find(|guard| guard.outcome == GuardOutcome::Blocks) {
        return Err(EntryError::new(
            step.field,
            format!("{} {}", guard.fact, guard.note).trim_end(),
        ));
    }
    let mut same_change = None;
    for (request, requested) in open_requests(cx.client, declared).await? {
        // Both plans are fresh, so the same change has the same fingerprint.
        if requested.fingerprint == plan.fingerprint {
            same_change = Some(request);
        } else if requested.action == plan.action {
            return Err(conflict(step.field, &request.body));
        }
    }
    // The requester has confirmed its losses.
    if same_change.is_none() && !plan.losses.is_empty() && !cx.accepts_losses {
        return Err(EntryError::new(
            step.field,
            format!("{} To confirm that: --accept-losses", describe_losses(&plan)),
        ));
    }
    Ok(Checked { plan, request: same_change })
}

/// Returns the open requests for operations on the ensemble, each with a fresh plan.
async fn open_requests(
    client: &ApiClient,
    declared: &Ensemble,
) -> Result<Vec<(Reply<ChangeRequest>, Plan)>> {
    let mut requests = Vec::new();
    for request in fetch_all::<Reply<ChangeRequest>>(
        client,
        &["requests"],
        &[("view", "open"), ("scope", &declared.name)],
    )
    .await?
    {
        let preview: RequestPreview =
            client.get(&["requests", &request.body.id, "preview"], &[]).await?;
        requests.extend(preview.plan.map(|plan| (request, plan)));
    }
    Ok(requests)
}

fn conflict(field: &str, request: &ChangeRequest) -> EntryError {
    EntryError::new(
        field,
        format!(
            "the open request {} asks for other values: withdraw or decline it first",
            request.id
        ),
    )
}

async fn dry_run(client: &ApiClient, declared: &Ensemble, step: &Step) -> Result<Plan> {
    let plan = client
        .post(&action_path(declared, step)?, &[("dryRun", "true")], &step.body)
        .await
        .map_err(EntryError::from);
    plan.map_err(|error| EntryError { field: step.field_for(&error.field), ..error })
}

fn action_path<'a>(
    declared: &'a Ensemble,
    step: &Step,
) -> std::result::Result<Vec<&'a str>, Failure> {
    match step.action {
        ActionKind::Create => Ok(vec!["ensembles"]),
        action => ensemble_path(&declared.name, &[action.descriptor().segment]),
    }
}

impl Checked {
    fn notes(&self) -> Vec<String> {
        let warnings = self.plan.guards.iter().filter(|guard| guard.outcome == GuardOutcome::Warns);
        let mut notes: Vec<String> =
            warnings.map(|guard| format!("Warning: {}", guard.fact)).collect();
        if let Some(request) = &self.request {
            notes.push(format!("Request {} already asks for this.", request.body.id));
        } else if let Some(policy) = &self.plan.policy {
            notes.extend(policy.needs_approval.then(|| "This needs approval.".to_owned()));
            notes.extend(policy.opens_at.as_ref().map(|at| format!("This waits until {at}.")));
        }
        notes
    }
}
