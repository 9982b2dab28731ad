//! Declared ensembles. Each difference becomes an ordinary action, with its plan and, where a policy says so, its request.

use std::time::{Duration, Instant};

use menagerie_model::action::ActionKind;
use menagerie_wire::{
    self as wire, ChangeRequest, Operation, Plan, PodTemplate, RequestPreview, Settings,
    declared::{Ensemble, Pods},
};

use super::{
    ensemble_steps::{Current, Step, steps, to_pods},
    entry::{Context, Difference, EntryError, Outcome, Result},
    ignore_closed_output, none_if,
};
use crate::{
    Failure,
    client::{ApiClient, Reply},
    request::{Schedule, report, submit},
    run::{ensemble_path, fetch_all},
    wait::{POLL_INTERVAL, wait},
};

/// How long the status that a replica reports may take to show the result of an operation.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(60);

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
    for step in steps(declared, current.as_ref())? {
        differences.extend(step.differences.iter().cloned());
        if let Some(id) = operation {
            // The checks say little in the middle of an operation, but the values are still validated.
            dry_run(cx.client, declared, &step).await?;
            differences.push(Difference::note(format!("Operation {id} is in progress.")));
        } else if current.is_some() || step.action == ActionKind::Create {
            differences.extend(check(cx.client, declared, &step).await?.notes().into_iter().map(Difference::note));
        }
    }
    Ok(differences)
}

/// Starts the next step or, with `--wait`, runs them all. No action runs twice, even if the ensemble never comes to match.
pub async fn apply(cx: &Context<'_>, declared: &Ensemble) -> Result<Outcome> {
    let mut done = Vec::new();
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
        let Some(step) = steps.first() else { return Ok(if done.is_empty() { Outcome::Unchanged } else { Outcome::Applied }) };
        let checked = if done.contains(&step.action) {
            Err(EntryError::new(step.field, format!("the ensemble still differs after the {} operation", step.action.key())))
        } else {
            check(cx.client, declared, step).await
        };
        if checked.is_err() && Instant::now() < settled_at {
            tokio::time::sleep(POLL_INTERVAL).await;
            continue;
        }
        match start(cx, declared, step, checked?).await {
            Err(Failure::Requested(_)) => return Ok(Outcome::Requested),
            // Without `--wait`, only a request is printed.
            Err(Failure::OutputClosed) if !cx.should_wait => return Ok(Outcome::Requested),
            result => ignore_closed_output(result)?,
        }
        if !cx.should_wait {
            return Ok(if steps.len() == 1 { Outcome::Started } else { Outcome::Deferred });
        }
        done.push(step.action);
        settled_at = Instant::now() + SETTLE_TIMEOUT;
    }
}

async fn start(cx: &Context<'_>, declared: &Ensemble, step: &Step, checked: Checked) -> std::result::Result<(), Failure> {
    if let Some(request) = checked.request {
        return report(cx.client, cx.output, &request, cx.should_wait).await;
    }
    let mut body = step.body.clone();
    body["reason"] = cx.reason.into();
    body["plan"] = checked.plan.fingerprint.into();
    let must_wait = checked.plan.policy.is_some_and(|policy| policy.opens_at.is_some());
    let schedule = Schedule { at: must_wait.then(|| "window".into()), emergency: None };
    match submit::<Operation>(cx.client, cx.output, &action_path(declared, step)?, &[], &body, &schedule, cx.should_wait).await? {
        Some(operation) if cx.should_wait => wait(cx.client, cx.output, &operation.body.row.id).await,
        Some(operation) => {
            eprintln!("started operation {}", operation.body.row.id);
            Ok(())
        }
        None => Ok(()),
    }
}

/// Reads what the entry declares. Returns `None` if the ensemble doesn't exist.
async fn observe(client: &ApiClient, declared: &Ensemble) -> Result<Option<Current>> {
    let path = |rest: &[&'static str]| ensemble_path(&declared.name, rest).map_err(|failure| EntryError { field: "name".into(), failure });
    let Some(ensemble) = none_if("no_ensemble", client.get::<wire::Ensemble>(&path(&[])?, &[]).await)? else { return Ok(None) };
    let operation = ensemble.operations.into_iter().find(|operation| operation.ended_at.is_none()).map(|operation| operation.id);
    let mut current = Current { members: ensemble.voters, version: ensemble.version.unwrap_or_default(), operation, ..Current::default() };
    if declared.pods != Pods::default() {
        current.pods = to_pods(&client.get::<PodTemplate>(&path(&["pod-template"])?, &[]).await?.items);
    }
    if !declared.settings.is_empty() {
        current.settings = client.get::<Settings>(&path(&["settings"])?, &[]).await?.items;
    }
    Ok(Some(current))
}

/// Fails if a check blocks the step, or if an open request asks for the same action with other values.
async fn check(client: &ApiClient, declared: &Ensemble, step: &Step) -> Result<Checked> {
    let plan = dry_run(client, declared, step).await?;
    if let Some(guard) = plan.guards.iter().find(|guard| guard.outcome == "blocks") {
        return Err(EntryError::new(step.field, format!("{} {}", guard.fact, guard.note).trim_end()));
    }
    let mut conflict = None;
    for request in fetch_all::<Reply<ChangeRequest>>(client, &["requests"], &[("view", "open"), ("scope", &declared.name)]).await? {
        let preview: RequestPreview = client.get(&["requests", &request.body.id, "preview"], &[]).await?;
        match preview.plan {
            // Both plans are fresh, so the same change has the same fingerprint.
            Some(requested) if requested.fingerprint == plan.fingerprint => return Ok(Checked { plan, request: Some(request) }),
            Some(requested) if requested.action == plan.action => conflict = Some(request.body.id),
            _ => {}
        }
    }
    match conflict {
        Some(id) => Err(EntryError::new(step.field, format!("the open request {id} asks for other values: withdraw or decline it first"))),
        None => Ok(Checked { plan, request: None }),
    }
}

async fn dry_run(client: &ApiClient, declared: &Ensemble, step: &Step) -> Result<Plan> {
    let plan = client.post(&action_path(declared, step)?, &[("dryRun", "true")], &step.body).await.map_err(EntryError::from);
    plan.map_err(|error| EntryError { field: step.field_for(&error.field), ..error })
}

fn action_path<'a>(declared: &'a Ensemble, step: &Step) -> std::result::Result<Vec<&'a str>, Failure> {
    match step.action {
        ActionKind::Create => Ok(vec!["ensembles"]),
        action => ensemble_path(&declared.name, &[action.descriptor().segment]),
    }
}

impl Checked {
    fn notes(&self) -> Vec<String> {
        let warnings = self.plan.guards.iter().filter(|guard| guard.outcome == "warns");
        let mut notes: Vec<String> = warnings.map(|guard| format!("Warning: {}", guard.fact)).collect();
        if let Some(request) = &self.request {
            notes.push(format!("Request {} already asks for this.", request.body.id));
        } else if let Some(policy) = &self.plan.policy {
            notes.extend(policy.needs_approval.then(|| "This needs approval.".to_owned()));
            notes.extend(policy.opens_at.as_ref().map(|at| format!("This waits until {at}.")));
        }
        notes
    }
}
