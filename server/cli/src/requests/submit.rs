//! Submits a change that the server may file as a request, and follows that request into its
//! operation.

use std::time::{Duration, Instant};

use clap::Args;
use menagerie_model::requests::RequestState;
use menagerie_wire::ChangeRequest;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;

use super::table;
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::show,
    wait::{PAUSE_GRACE, POLL_INTERVAL, wait_since},
};

/// A request can wait for days, so polling slows down to this interval.
const MAX_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Options for when a change starts.
#[derive(Args, Debug, Default)]
pub struct Schedule {
    /// Start at this RFC 3339 time, such as 2027-01-09T22:00:00+01:00, or in the next maintenance
    /// `window`.
    #[arg(long, value_name = "TIME")]
    pub at: Option<String>,
    /// Skip maintenance windows and freezes for this reason. The owners are notified, and approval
    /// still applies.
    #[arg(long, value_name = "REASON")]
    pub emergency: Option<String>,
}

impl Schedule {
    /// Returns the parameters of a change that may become a request.
    pub(crate) fn to_query(&self) -> Vec<(&str, &str)> {
        let mut query = Vec::new();
        query.extend(self.at.as_deref().map(|at| ("startAt", at)));
        query.extend(self.emergency.as_deref().map(|reason| ("emergency", reason)));
        query.push(("request", "true"));
        query
    }
}

/// Posts a change, and returns the response if it started at once.
///
/// Otherwise the change became a request, which is handled by [`report`]. `None` then means that it
/// has been carried out.
pub(crate) async fn submit<T: DeserializeOwned>(
    client: &ApiClient,
    output: Output,
    path: &[&str],
    query: &[(&str, &str)],
    body: &impl Serialize,
    schedule: &Schedule,
    should_wait: bool,
) -> Result<Option<Reply<T>>, Failure> {
    let query = [query, &schedule.to_query()[..]].concat();
    let response: Value = client.post(path, &query, body).await?;
    if response["kind"] != "request" {
        return Reply::decode(response).map(Some);
    }
    report(client, output, &Reply::decode(response)?, should_wait).await?;
    Ok(None)
}

/// Follows a request that was just filed. Without `should_wait`, prints it and fails with
/// [`Failure::Requested`].
pub(crate) async fn report(
    client: &ApiClient,
    output: Output,
    request: &Reply<ChangeRequest>,
    should_wait: bool,
) -> Result<(), Failure> {
    let id = &request.body.id;
    if should_wait {
        return follow(client, output, id).await;
    }
    show_request(output, request)?;
    Err(Failure::Requested(format!(
        "{}. Follow it with: menagerie requests wait {id}",
        table::status(&request.body)
    )))
}

/// Polls a request, and then its operation, under one timeout. Progress goes to stderr, so that
/// stdout has only the result.
pub(super) async fn follow(client: &ApiClient, output: Output, id: &str) -> Result<(), Failure> {
    let start = Instant::now();
    let mut last_status = String::new();
    let mut paused_since = None::<Instant>;
    loop {
        let reply: Reply<ChangeRequest> =
            client.with_retries(async || client.get(&["requests", id], &[]).await).await?;
        if let Some(operation) = &reply.body.operation {
            progress::note(&format!("request {id} started operation {operation}"));
            return wait_since(client, output, operation, start).await;
        }
        let status = table::status(&reply.body);
        if let Some(outcome) = outcome(reply.body.state, status.clone()) {
            show_request(output, &reply)?;
            return outcome;
        }
        let is_paused = reply.body.bulk.as_ref().and_then(table::pause).is_some();
        paused_since = is_paused.then(|| paused_since.unwrap_or_else(Instant::now));
        let stays_paused = paused_since.is_some_and(|since| since.elapsed() >= PAUSE_GRACE);
        if stays_paused
            || client.timeouts.completion.is_some_and(|completion| start.elapsed() >= completion)
        {
            show_request(output, &reply)?;
            let seconds = start.elapsed().as_secs();
            return Err(Failure::Unfinished(format!(
                "{status}. Stopped waiting after {seconds} s; the request stays open"
            )));
        }
        progress::set("Waiting. Ctrl C leaves the request open");
        if status != last_status {
            progress::note(&status);
            last_status = status;
        }
        tokio::time::sleep((start.elapsed() / 60).clamp(POLL_INTERVAL, MAX_POLL_INTERVAL)).await;
    }
}

/// Returns how the command ends for a request without an operation, or `None` while that can still
/// change.
fn outcome(state: RequestState, status: String) -> Option<Result<(), Failure>> {
    match state {
        RequestState::Pending | RequestState::Approved | RequestState::Started => None,
        RequestState::Done => Some(Ok(())),
        RequestState::Failed => Some(Err(Failure::Failed(status))),
        RequestState::Declined | RequestState::Withdrawn => Some(Err(Failure::Declined(status))),
        RequestState::Expired | RequestState::Outdated => Some(Err(Failure::Outdated(status))),
    }
}

/// Prints a request. A closed pipe is ignored, because it would end the command with success
/// whatever became of the request.
fn show_request(output: Output, request: &Reply<ChangeRequest>) -> Result<(), Failure> {
    show(output, request, table::request).or_else(Failure::ignore_closed_output)
}

#[cfg(test)]
mod tests {
    use std::process::ExitCode;

    use super::*;

    #[test]
    fn request_state_determines_exit_code() {
        for (state, expected) in [
            (RequestState::Pending, None),
            (RequestState::Approved, None),
            (RequestState::Started, None),
            (RequestState::Done, Some(0)),
            (RequestState::Failed, Some(1)),
            (RequestState::Declined, Some(3)),
            (RequestState::Withdrawn, Some(3)),
            (RequestState::Expired, Some(5)),
            (RequestState::Outdated, Some(5)),
        ] {
            let code = outcome(state, String::new()).map(|result| {
                result.err().map_or(ExitCode::SUCCESS, |failure| failure.exit_code())
            });
            assert_eq!(code, expected.map(ExitCode::from), "{state:?}");
        }
    }
}
