//! Requests operations as the administrator and waits for them to finish.

use std::time::Duration;

use menagerie_core::{context::RequestContext, error::Error};
use menagerie_model::{
    EnsembleName, Health, Operation, OperationId,
    actions::intent::Intent,
    error::AppError,
    operations::{OperationState, StepState},
    plan::Plan,
};
use menagerie_service::Services;
use menagerie_view::requests::page::Submitted;

use super::actor;

/// Multiplier for timeouts, which callers give for an idle machine. Tests start several ensembles
/// at once on few cores, and a longer timeout still detects a hang.
const TIMEOUT_FACTOR: u64 = 2;

/// Returns the administrator's request context.
pub fn admin() -> RequestContext {
    actor::admin("admin")
}

/// Polls every 100 ms until the condition holds. `seconds` is the timeout for an idle machine.
pub async fn wait_until(description: &str, seconds: u64, mut condition: impl AsyncFnMut() -> bool) {
    let seconds = seconds * TIMEOUT_FACTOR;
    for _ in 0..seconds * 10 {
        if condition().await {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("gave up waiting until {description} after {seconds} s");
}

/// Waits until the ensemble is discovered and every voter is serving.
pub async fn wait_until_healthy(services: &Services, name: &EnsembleName) {
    let health = || services.state.statuses.find(name).map(|row| row.status.health);
    wait_until(&format!("{name} is healthy"), 90, async || health() == Some(Health::Healthy)).await;
}

/// Plans an intent repeatedly until nothing blocks it, and returns that plan.
pub async fn wait_for_plan(services: &Services, name: &EnsembleName, intent: &Intent) -> Plan {
    for _ in 0..300 * TIMEOUT_FACTOR {
        let plan = services.actions().plan(&admin(), name, intent).await.expect("a plan");
        if plan.blocker().is_none() {
            return plan;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!(
        "still blocked: {:?}",
        services.actions().plan(&admin(), name, intent).await.map(|plan| plan.guards)
    );
}

const MAX_CONFIRM_ATTEMPTS: usize = 5;

/// Plans an intent and confirms the plan.
pub async fn start_operation(
    services: &Services,
    name: &EnsembleName,
    intent: Intent,
) -> Result<OperationId, AppError> {
    let confirm = async |plan: Plan| {
        services
            .operations()
            .request(&admin(), name, intent.clone(), "a test wants it", Some(&plan.fingerprint))
            .await
    };
    confirm_with_retry(async || wait_for_plan(services, name, &intent).await, confirm).await
}

/// Gets a plan and confirms it.
///
/// If the plan has become outdated or is briefly blocked, plans again as a user would, and prints
/// both versions.
pub async fn confirm_with_retry(
    get_plan: impl AsyncFn() -> Plan,
    confirm: impl AsyncFn(Plan) -> menagerie_core::error::Result<Submitted<OperationId>>,
) -> Result<OperationId, AppError> {
    let confirm = async |plan| {
        confirm(plan)
            .await
            .map(|submitted| submitted.started().expect("the change needs no request"))
    };
    let mut plan = get_plan().await;
    for _ in 1..MAX_CONFIRM_ATTEMPTS {
        let previous = fingerprint_json(&plan);
        match confirm(plan).await {
            Err(Error { kind: AppError::PlanOutdated | AppError::Blocked { .. }, .. }) => {
                plan = get_plan().await
            }
            result => return result.map_err(|error| error.kind),
        }
        println!("planned {previous}\nand now {}", fingerprint_json(&plan));
    }
    confirm(plan).await.map_err(|error| error.kind)
}

/// Returns the fingerprinted part of a plan as JSON, to show why a plan was outdated.
pub fn fingerprint_json(plan: &Plan) -> String {
    serde_json::to_string(&plan.fingerprint_input()).expect("JSON")
}

pub async fn get_operation(services: &Services, id: &OperationId) -> Operation {
    services.operations().get_operation(&admin(), id).await.expect("the operation").operation
}

/// Waits for the operation to finish, whatever its result.
pub async fn wait_for_end(services: &Services, id: &OperationId, seconds: u64) -> Operation {
    let operation =
        wait_for_state(services, id, seconds, |operation| !operation.row.state.is_open()).await;
    // Plans and pages read the in-memory state, which is updated a moment later.
    let is_open = || {
        services
            .open_operations
            .borrow()
            .as_ref()
            .is_some_and(|open| open.values().any(|row| row.id == *id))
    };
    wait_until("the operation is no longer cached as open", 20, async || !is_open()).await;
    operation
}

/// Waits until the operation meets the condition. `seconds` is the timeout for an idle machine; the
/// panic message lists the steps.
pub async fn wait_for_state(
    services: &Services,
    id: &OperationId,
    seconds: u64,
    condition: impl Fn(&Operation) -> bool,
) -> Operation {
    let seconds = seconds * TIMEOUT_FACTOR;
    for _ in 0..seconds * 5 {
        let operation = get_operation(services, id).await;
        if condition(&operation) {
            return operation;
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    panic!("gave up after {seconds} s\n{}", describe_operation(&get_operation(services, id).await));
}

/// Scales an ensemble and asserts that its members report the new size.
pub async fn scale_and_wait(services: &Services, name: &EnsembleName, to: u16) {
    let id = start_operation(services, name, Intent::Scale { to })
        .await
        .expect("the request is accepted");
    let operation = wait_for_end(services, &id, 300).await;
    assert_succeeded(&operation);
    let status = services.state.statuses.find(name).expect("the ensemble has a status").status;
    assert_eq!(
        (status.quorum.voters, status.quorum.serving, status.replicas),
        (to, to, to),
        "{}",
        describe_operation(&operation)
    );
}

/// Formats an operation's steps and checks for test output.
pub fn describe_operation(operation: &Operation) -> String {
    let mut lines = vec![format!(
        "{:?} {:?} {:?}, longest without leader {:?} ms, {} elections",
        operation.row.action,
        operation.row.state,
        operation.failure,
        operation.longest_leaderless_ms,
        operation.elections
    )];
    for record in &operation.steps {
        let duration_ms =
            record.started_at.zip(record.ended_at).map(|(from, to)| to.ms() - from.ms());
        lines.push(format!("  {:?} {:?} {duration_ms:?} ms", record.state, record.step));
        lines.extend(record.checks.iter().map(|check| {
            format!(
                "    {} {:?}: {}",
                if check.met { "+" } else { "-" },
                check.condition,
                check.evidence
            )
        }));
    }
    lines.join("\n")
}

/// Asserts that the operation succeeded and that every step is done.
pub fn assert_succeeded(operation: &Operation) {
    let all_done = operation.steps.iter().all(|record| record.state == StepState::Done);
    assert!(
        operation.row.state == OperationState::Succeeded && all_done,
        "{}",
        describe_operation(operation)
    );
    println!("{}", describe_operation(operation));
}
