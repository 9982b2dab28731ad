//! Formats API responses for the terminal. Missing values are shown as a dash.

use comfy_table::{Table, presets::NOTHING};
use menagerie_model::{
    ensemble::explanation::ClueSource, plan::PlanVerdict, znodes::escape_invisible,
};
use menagerie_wire::{
    Clue, Ensemble, EnsembleRow, Member, Operation, OperationRow, Plan, PolicyDecision,
    SessionClient, Time, language::messages,
};

use crate::words::{self, ago, key, label};

pub(super) fn table(header: &[&str]) -> Table {
    let mut table = Table::new();
    table.load_style(NOTHING).set_header(header);
    table
}

pub(super) fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".into(), |value| value.to_string())
}

pub(super) fn connected_clients(connected: &menagerie_wire::ConnectedClients) -> String {
    match (connected.names.is_empty(), connected.complete) {
        (true, true) => "nobody".to_owned(),
        (true, false) => "unknown".to_owned(),
        (false, true) => connected.names.join(", "),
        (false, false) => format!("{}, and maybe others", connected.names.join(", ")),
    }
}

/// Names the client behind a session, with its user.
pub(super) fn client_name(client: Option<&SessionClient>) -> String {
    let Some(SessionClient { name, user, .. }) = client else { return "(never seen)".to_owned() };
    match user {
        Some(user) if user != name => escape_invisible(&format!("{name} (user {user})")),
        _ => escape_invisible(name),
    }
}

pub(super) fn yes_no(flag: bool) -> String {
    if flag { "yes" } else { "no" }.into()
}

pub(super) fn full_name(cluster: &str, namespace: &str, name: &str) -> String {
    format!("{cluster}/{namespace}/{name}")
}

pub fn ensembles(items: &[EnsembleRow]) -> String {
    let mut table =
        table(&["ENSEMBLE", "HEALTH", "VOTERS", "SURVIVES", "VERSION", "ZNODES", "SINCE"]);
    for item in items {
        table.add_row(ensemble_cells(item, ago));
    }
    table.trim_fmt()
}

pub fn ensemble_cells(row: &EnsembleRow, format_time: fn(Time) -> String) -> [String; 7] {
    [
        full_name(&row.cluster, &row.namespace, &row.name),
        label(row.health, messages().health.label),
        row.voters.to_string(),
        or_dash(row.survives),
        or_dash(row.version.as_ref()),
        or_dash(row.znodes),
        format_time(row.since),
    ]
}

pub fn ensemble(ensemble: &Ensemble, members: &[Member], origin: &str) -> String {
    let mut table = table(&["MYID", "POD", "STATE", "VOTES", "ZXID", "BEHIND", "CLIENTS", "NODE"]);
    for member in members {
        table.add_row([
            member.myid.to_string(),
            member.pod.clone(),
            label(member.state, messages().health.member),
            yes_no(member.votes),
            or_dash(member.zxid.as_ref()),
            or_dash(member.behind),
            or_dash(member.connections),
            or_dash(member.node.as_ref()),
        ]);
    }
    let Ensemble { cluster, namespace, name, health, serving, voters, needed, since, .. } =
        ensemble;
    let health = label(*health, messages().health.label);
    let since = ago(*since);
    let head = format!(
        "{cluster}/{namespace}/{name}: {health}, {serving} of {voters} voters serving, {needed} \
         needed, since {since}"
    );
    format!(
        "{head}\n\n{}\n{}",
        table.trim_fmt(),
        ensemble.findings.iter().map(|item| finding(item, origin)).collect::<String>()
    )
}

fn finding(
    menagerie_wire::Finding { fact, advice, runbook, diagnosis, .. }: &menagerie_wire::Finding,
    origin: &str,
) -> String {
    let text = &messages().finding.explanation;
    let mut lines = vec![format!("\n{fact} {advice}")];
    lines.extend(diagnosis.evidence.iter().map(clue));
    lines.extend(diagnosis.cause_unknown.clone());
    lines.extend(diagnosis.consequences.iter().map(|fact| format!("{} {fact}", text.consequences)));
    lines.push(format!("{}: {origin}{runbook}", messages().shell.runbook));
    lines.join("\n    ")
}

fn clue(clue: &Clue) -> String {
    let hidden = messages().finding.explanation.hidden;
    let quote = match (&clue.text, clue.source) {
        (Some(text), _) => escape_invisible(text),
        (None, ClueSource::Znode | ClueSource::Client) => hidden(clue.source).to_owned(),
        (None, _) => hidden(ClueSource::Log).to_owned(),
    };
    let member = (messages().timeline.member)(clue.member);
    format!("{} {member}, {}: {quote}", clue.at, clue.source.into_str())
}

pub fn plan(plan: &Plan) -> String {
    if plan.verdict == PlanVerdict::Blocked {
        return plan_review(plan);
    }
    let values = plan
        .values_to_deploy
        .as_ref()
        .map(|values| format!("Values to commit:\n\n{values}\n"))
        .unwrap_or_default();
    format!("{}\n\n{values}To confirm exactly this: --plan {}", plan_review(plan), plan.fingerprint)
}

/// Formats a plan's verdict, checks and steps.
pub fn plan_review(plan: &Plan) -> String {
    // A data operation has no quorum and no estimates.
    let columns = if plan.action.is_data() { 2 } else { 4 };
    let mut steps = table(&["STEP", "WHAT", "QUORUM DURING", "ABOUT"][..columns]);
    for (number, step) in plan.steps.iter().enumerate() {
        let cells = [
            (number + 1).to_string(),
            step.says.clone(),
            step.quorum.clone(),
            format!("{} s", step.about_s),
        ];
        steps.add_row(cells[..columns].to_vec());
    }
    let mut guards: Vec<String> = plan
        .guards
        .iter()
        .map(|guard| format!("{:7} {} {}", key(guard.outcome), guard.fact, guard.note))
        .collect();
    if let Some(policy) = &plan.policy {
        // Refusals are among the guards, unless the policies couldn't be loaded.
        let checks = policy
            .checks
            .iter()
            .filter(|check| plan.guards.iter().all(|guard| guard.fact != check.fact));
        guards.extend(
            checks.map(|check| format!("{:7} {} {}", key(check.result), check.fact, check.note)),
        );
        guards.extend(
            policy
                .opens_at
                .as_ref()
                .map(|at| format!("{:7} The earliest start is {at}.", key(policy.timing))),
        );
    }
    let head = format!(
        "{} {}: {}",
        plan.action.into_str(),
        full_name(&plan.cluster, &plan.namespace, &plan.ensemble),
        key(plan.verdict)
    );
    format!("{head}\n\n{}\n\n{}", guards.join("\n"), steps.trim_fmt())
}

/// Formats what the policies say about a change that isn't an operation. Each check starts a new
/// line.
pub(super) fn policy_checks(policy: Option<&PolicyDecision>) -> String {
    let Some(policy) = policy else { return String::new() };
    let checks = policy
        .checks
        .iter()
        .map(|check| format!("\n{:7} {} {}", key(check.result), check.fact, check.note));
    checks
        .chain(
            policy
                .opens_at
                .as_ref()
                .map(|at| format!("\n{:7} The earliest start is {at}.", key(policy.timing))),
        )
        .collect()
}

pub fn operations(items: &[OperationRow]) -> String {
    let mut table = table(&["ID", "WHAT", "ENSEMBLE", "STATE", "STEPS", "BY", "ASKED"]);
    for item in items {
        let name = full_name(&item.cluster, &item.namespace, &item.ensemble);
        let steps = format!("{}/{}", item.steps_done, item.steps);
        let action = label(item.action, messages().plan.action_title);
        let state = label(item.state, messages().operation.state);
        table.add_row([
            &item.id,
            &action,
            &name,
            &state,
            &steps,
            &item.asked_by,
            &ago(item.asked_at),
        ]);
    }
    table.trim_fmt()
}

pub fn operation(operation: &Operation) -> String {
    let row = &operation.row;
    let columns = if row.action.is_data() { 5 } else { 4 };
    let mut steps = table(&["STEP", "WHAT", "STATE", "ENDED", "PROGRESS"][..columns]);
    for (number, step) in operation.progress.iter().enumerate() {
        let cells = [
            (number + 1).to_string(),
            step.says.clone(),
            words::step_state(step.state),
            or_dash(step.ended_at.map(ago)),
            or_dash(step.describe_count()),
        ];
        steps.add_row(cells[..columns].to_vec());
    }
    let action = label(row.action, messages().plan.action_title);
    let state = label(row.state, messages().operation.state);
    let head = format!(
        "{} {action} {}: {state}",
        row.id,
        full_name(&row.cluster, &row.namespace, &row.ensemble)
    );
    let stall = operation.progress.iter().find_map(|step| step.waiting_for.as_ref());
    let reason =
        operation.why.as_ref().or(stall).map(|reason| format!("\n{reason}")).unwrap_or_default();
    let pending = operation
        .wish
        .map(|request| format!("\n{}", (messages().operation.control_pending)(row.action, request)))
        .unwrap_or_default();
    format!("{head}\n{}{reason}{pending}\n\n{}", operation.headline, steps.trim_fmt())
}
