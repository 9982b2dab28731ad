//! Sends a change to znodes, and follows its operation to the result.

use std::{io::IsTerminal, time::Instant};

use menagerie_model::operations::OperationState;
use menagerie_wire::Operation;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;

use super::{SubmitArgs, TargetArgs};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    interrupt::Interrupt,
    progress,
    requests::report,
    run::ensemble_path,
    wait::{PAUSE_GRACE, progress_line, status_detail},
};

/// Has the server respond after a second, so that progress and Ctrl C are seen.
const WAIT: (&str, &str) = ("wait", "1");
/// The position of the step that writes. The one before it only reads.
const WRITE_STEP: usize = 1;

pub struct Change<'a> {
    pub client: &'a ApiClient,
    pub output: Output,
    pub ensemble: &'a str,
    /// The last part of the endpoint's path.
    pub action: &'a str,
    pub submit: &'a SubmitArgs,
}

/// A flag that accepts a loss, with the edit that it makes to a request's body.
pub struct LossFlag<'a, B> {
    pub name: &'a str,
    pub accept: fn(&mut B),
}

impl<'a> Change<'a> {
    pub fn new(
        client: &'a ApiClient,
        output: Output,
        target: &'a TargetArgs,
        action: &'a str,
    ) -> Self {
        let TargetArgs { ensemble, submit, .. } = target;
        Self { client, output, ensemble, action, submit }
    }

    /// Returns the result, or `None` if the change was made through a request, which has then been
    /// printed. Ctrl C aborts its operation.
    pub async fn post<T: DeserializeOwned>(
        &self,
        body: &impl Serialize,
    ) -> Result<Option<Reply<T>>, Failure> {
        let endpoint = ensemble_path(self.ensemble, &["znode", self.action])?;
        let mut query = self.submit.schedule.to_query();
        query.push(WAIT);
        let interrupt = Interrupt::catch();
        let response: Value = self.client.post(&endpoint, &query, body).await?;
        if response["kind"] == "request" {
            let should_wait = self.submit.wait && !interrupt.is_caught();
            drop(interrupt);
            report(self.client, self.output, &Reply::decode(response)?, should_wait).await?;
            return Ok(None);
        }
        Reply::decode(self.follow(response, &interrupt).await?).map(Some)
    }

    /// Like [`Self::post`]. If the change is refused for a loss that `flag` accepts, asks the user,
    /// has `accept` edit the body, and posts it again.
    pub async fn post_or_ask<T: DeserializeOwned, B: Serialize>(
        &self,
        body: B,
        flag: &str,
        accept: fn(&mut B),
    ) -> Result<Option<Reply<T>>, Failure> {
        self.post_or_ask_each(body, vec![LossFlag { name: flag, accept }]).await
    }

    /// Like [`Self::post_or_ask`], for a change with several possible losses. Each refusal names
    /// its flag, and an answer accepts only that loss.
    pub async fn post_or_ask_each<T: DeserializeOwned, B: Serialize>(
        &self,
        mut body: B,
        mut flags: Vec<LossFlag<'_, B>>,
    ) -> Result<Option<Reply<T>>, Failure> {
        loop {
            let problem = match self.post(&body).await {
                Err(Failure::Refused(problem)) if problem.confirmable => problem,
                result => return result,
            };
            let Some(index) = flags.iter().position(|flag| problem.detail.contains(flag.name))
            else {
                return Err(Failure::Refused(problem));
            };
            let LossFlag { name, accept } = flags.remove(index);
            confirm(&problem.title, name)?;
            accept(&mut body);
        }
    }

    /// Asks for the result for as long as the response is an operation.
    async fn follow(&self, mut response: Value, interrupt: &Interrupt) -> Result<Value, Failure> {
        let client = self.client;
        let endpoint = match self.action {
            "import" => ensemble_path(self.ensemble, &["znode", "import", "result"])?,
            _ => ensemble_path(self.ensemble, &["znode", "result"])?,
        };
        let timeout = client.timeouts.completion.filter(|_| self.submit.wait);
        let start = Instant::now();
        let mut unpaused_at = start;
        let mut has_aborted = false;
        while response["progress"].is_array() {
            let operation = Reply::<Operation>::decode(response)?.body;
            let id = operation.row.id.as_str();
            progress::set(progress_line(&operation));
            if operation.row.state != OperationState::Paused {
                unpaused_at = Instant::now();
            }
            if interrupt.is_caught() {
                if !has_aborted {
                    self.abort(id).await.map_err(|failure| lost(id, failure))?;
                    has_aborted = true;
                }
            } else if unpaused_at.elapsed() >= PAUSE_GRACE {
                return Err(Failure::Unfinished(format!(
                    "operation {id} is paused. Continue with: menagerie operations continue {id}"
                )));
            } else if timeout.is_some_and(|timeout| start.elapsed() >= timeout) {
                return Err(Failure::Unfinished(format!(
                    "operation {id} goes on. Follow it with: menagerie operations wait {id}"
                )));
            }
            let query = [("operation", id), WAIT];
            response = match client.with_retries(async || client.get(&endpoint, &query).await).await
            {
                Ok(response) => response,
                Err(Failure::Refused(problem)) if problem.kind == "operation_stopped" => {
                    return Err(Failure::Failed(self.describe_stop(id).await?));
                }
                Err(failure) => return Err(lost(id, failure)),
            };
        }
        Ok(response)
    }

    async fn abort(&self, id: &str) -> Result<(), Failure> {
        let endpoint = ["operations", id, "abort"];
        match self.client.with_retries(async || self.client.post_empty(&endpoint).await).await {
            // It has ended meanwhile.
            Err(Failure::Refused(problem)) if problem.status == 409 => Ok(()),
            result => result,
        }
    }

    /// Says how far an operation got, and how to take that back.
    async fn describe_stop(&self, id: &str) -> Result<String, Failure> {
        let client = self.client;
        let operation: Operation =
            client.with_retries(async || client.get(&["operations", id], &[]).await).await?;
        let head = format!(
            "operation {id} has stopped{}",
            status_detail(&operation.headline, operation.why.as_deref())
        );
        if operation.row.state.is_open() {
            return Ok(format!("{head}. Continue with: menagerie operations continue {id}"));
        }
        let Some(step) =
            operation.progress.get(WRITE_STEP).filter(|step| step.started_at.is_some())
        else {
            return Ok(format!("{head}. Nothing was changed"));
        };
        let count = match (step.done, step.total) {
            (Some(done), Some(total)) => format!(" It has made {done} of {total} writes."),
            _ => String::new(),
        };
        let ensemble = self.ensemble;
        let undo = match operation.undo_number {
            Some(number) => format!("Undo it with: menagerie znodes undo {ensemble} {number}"),
            None => {
                format!("For its number and undo, see: menagerie znodes changes {ensemble}")
            }
        };
        Ok(format!("{head}.{count} {undo}"))
    }
}

/// Adds to the loss of the server that the operation doesn't depend on this command.
fn lost(id: &str, failure: Failure) -> Failure {
    let note = format!("Operation {id} goes on. Follow it with: menagerie operations wait {id}");
    match failure {
        Failure::Unreachable(text) => Failure::Unreachable(format!("{text}. {note}")),
        Failure::Gateway(text) => Failure::Gateway(format!("{text}. {note}")),
        other => other,
    }
}

/// Prints a warning, and asks whether to go ahead. Without a terminal it fails, and names `flag`.
pub fn confirm(warning: &str, flag: &str) -> Result<(), Failure> {
    progress::note(&format!("warning: {warning}"));
    let refusal = Failure::Blocked(format!("nothing was changed. To go ahead anyway, add {flag}"));
    if !std::io::stdin().is_terminal() || !std::io::stderr().is_terminal() {
        return Err(refusal);
    }
    let mut answer = String::new();
    let prompt = || {
        eprint!("Continue? [y/N] ");
        std::io::stdin().read_line(&mut answer)
    };
    progress::suspend(prompt)
        .map_err(|error| Failure::Usage(format!("could not read the answer: {error}")))?;
    if matches!(answer.trim(), "y" | "Y" | "yes") { Ok(()) } else { Err(refusal) }
}
