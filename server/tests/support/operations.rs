//! Asking a panel's services for operations as its administrator, and following them to their end.

use std::time::Duration;

use menagerie_core::{context::OpContext, error::Error};
use menagerie_model::{
    EnsembleName, Health, Operation, OperationId,
    error::AppError,
    operation::{OperationState, StepState},
    plan::{Intent, Plan},
};
use menagerie_service::Services;

use super::actor;

/// How many times as long is waited as things take on a machine that does little else. Here whole ensembles start beside each other on few cores,
/// and what hangs is found all the same.
const PATIENCE: u64 = 2;

/// The administrator.
pub fn admin() -> OpContext {
    actor::admin("admin")
}

/// Looks ten times a second for what takes at most this many seconds on a machine that does little else.
pub async fn until(what: &str, seconds: u64, mut holds: impl AsyncFnMut() -> bool) {
    let seconds = seconds * PATIENCE;
    for _ in 0..seconds * 10 {
        if holds().await {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("gave up waiting until {what} after {seconds} s");
}

/// Waits until the ensemble is known and every voter serves.
pub async fn serves(services: &Services, name: &EnsembleName) {
    let health = || services.present.board.find(name).map(|row| row.status.health);
    until(&format!("{name} serves"), 90, async || health() == Some(Health::Serves)).await;
}

/// The plan of an intent, waited for until nothing blocks it.
pub async fn planned(services: &Services, name: &EnsembleName, intent: &Intent) -> Plan {
    for _ in 0..300 * PATIENCE {
        let plan = services.plan(&admin(), name, intent).await.expect("a plan");
        if plan.obstacle().is_none() {
            return plan;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("still blocked: {:?}", services.plan(&admin(), name, intent).await.map(|plan| plan.guards));
}

/// How often somebody reads a plan again that changed before it was confirmed.
const READINGS: usize = 5;

/// Plans and confirms.
pub async fn ask(services: &Services, name: &EnsembleName, intent: Intent) -> Result<OperationId, AppError> {
    let confirm = async |plan: Plan| services.request(&admin(), name, intent.clone(), "a test wants it", Some(&plan.fingerprint)).await;
    confirmed(async || planned(services, name, &intent).await, confirm).await
}

/// Reads a plan and confirms it. Where something changed in between, or speaks against it for a moment, it is read again, as people do, and what that was is
/// shown.
pub async fn confirmed(
    read: impl AsyncFn() -> Plan,
    confirm: impl AsyncFn(Plan) -> menagerie_core::error::Result<OperationId>,
) -> Result<OperationId, AppError> {
    let mut plan = read().await;
    for _ in 1..READINGS {
        let seen = essence(&plan);
        match confirm(plan).await {
            Err(Error { kind: AppError::PlanOutdated | AppError::Blocked { .. }, .. }) => plan = read().await,
            answer => return answer.map_err(|error| error.kind),
        }
        println!("planned {seen}\nand now {}", essence(&plan));
    }
    confirm(plan).await.map_err(|error| error.kind)
}

/// What was confirmed of a plan, for a test whose plan was outdated.
pub fn essence(plan: &Plan) -> String {
    serde_json::to_string(&plan.essence()).expect("JSON")
}

/// The operation as recorded.
pub async fn read(services: &Services, id: &OperationId) -> Operation {
    services.get_operation(&admin(), id).await.expect("the operation").operation
}

/// Waits for the operation's end, and shows its story when it is not the expected one.
pub async fn ended(services: &Services, id: &OperationId, seconds: u64) -> Operation {
    let operation = until_state(services, id, seconds, |operation| !operation.row.state.open()).await;
    // Plans and pages look into memory, which hears of the end a moment later.
    let is_open = || services.open_operations.borrow().as_ref().is_some_and(|open| open.values().any(|row| row.id == *id));
    until("the end is known in memory", 20, async || !is_open()).await;
    operation
}

/// Waits for a state: for the seconds that it takes at most on a machine that does little else.
pub async fn until_state(services: &Services, id: &OperationId, seconds: u64, holds: impl Fn(&Operation) -> bool) -> Operation {
    let seconds = seconds * PATIENCE;
    for _ in 0..seconds * 5 {
        let operation = read(services, id).await;
        if holds(&operation) {
            return operation;
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    panic!("gave up after {seconds} s\n{}", story(&read(services, id).await));
}

/// Changes the size of an ensemble and waits until its members say so.
pub async fn scaled(services: &Services, name: &EnsembleName, to: u16) {
    let id = ask(services, name, Intent::Scale { to }).await.expect("nothing speaks against it");
    let operation = ended(services, &id, 300).await;
    succeeded(&operation);
    let status = services.present.board.find(name).expect("it is known").status;
    assert_eq!((status.quorum.voters, status.quorum.serving, status.replicas), (to, to, to), "{}", story(&operation));
}

/// What happened, step by step, for a failing test and for the closing note.
pub fn story(operation: &Operation) -> String {
    let mut lines = vec![format!(
        "{:?} {:?} {:?}, longest without leader {:?} ms, {} elections",
        operation.row.action, operation.row.state, operation.trouble, operation.longest_leaderless_ms, operation.elections
    )];
    for record in &operation.steps {
        let took = record.started_at.zip(record.ended_at).map(|(from, to)| to.ms() - from.ms());
        lines.push(format!("  {:?} {:?} {took:?} ms", record.state, record.step));
        lines.extend(
            record
                .checks
                .iter()
                .map(|check| format!("    {} {:?}: {}", if check.met { "+" } else { "-" }, check.condition, check.evidence)),
        );
    }
    lines.join("\n")
}

/// Asserts that it succeeded, every step done.
pub fn succeeded(operation: &Operation) {
    let all_done = operation.steps.iter().all(|record| record.state == StepState::Done);
    assert!(operation.row.state == OperationState::Succeeded && all_done, "{}", story(operation));
    println!("{}", story(operation));
}
