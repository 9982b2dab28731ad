//! Submits znode changes that a policy may hold back.
//!
//! A command that sends several batches can't become a request, because each batch depends on the
//! one before.

use clap::Args;
use menagerie_model::error::AppError;
use serde::{Serialize, de::DeserializeOwned};

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    requests::{Schedule, submit},
};

/// Options for a change that may become a request.
#[derive(Args, Debug)]
pub struct SubmitArgs {
    #[command(flatten)]
    pub schedule: Schedule,
    /// If the change needs approval or starts later, wait until it has been made.
    #[arg(long)]
    pub wait: bool,
}

impl SubmitArgs {
    /// Posts a change. Returns `None` if it was made through a request, which has then been
    /// printed.
    pub(super) async fn post<T: DeserializeOwned>(
        &self,
        client: &ApiClient,
        output: Output,
        path: &[&str],
        body: &impl Serialize,
    ) -> Result<Option<Reply<T>>, Failure> {
        submit(client, output, path, &[], body, &self.schedule, self.wait).await
    }

    /// Posts one batch. Returns `None`, with nothing changed, if it would have to wait as a
    /// request.
    pub(super) async fn post_batch<T: DeserializeOwned>(
        &self,
        client: &ApiClient,
        path: &[&str],
        body: &impl Serialize,
    ) -> Result<Option<T>, Failure> {
        if self.schedule.at.is_some() {
            return Ok(None);
        }
        let query: Vec<_> =
            self.schedule.emergency.iter().map(|reason| ("emergency", reason.as_str())).collect();
        match client.post(path, &query, body).await {
            Err(Failure::Refused(problem))
                if matches!(problem.kind.as_str(), "approval_required" | "outside_window") =>
            {
                Ok(None)
            }
            response => response.map(Some),
        }
    }
}

/// Builds the failure of a change in several batches that can't run now.
pub(super) fn too_many_batches(changed: u64, way_out: &str) -> Failure {
    let progress = if changed == 0 {
        "nothing was changed".to_owned()
    } else {
        format!("stopped after {changed} znodes")
    };
    Failure::Blocked(format!(
        "{progress}: this change has to wait for an approval, the end of a freeze or --at, and is \
         too large for one request. {way_out}, or ask an administrator to relax the policy \
         meanwhile"
    ))
}

/// Adds to the failure of a later batch what the earlier ones have done, such as
/// `after 1000 znodes`.
pub(super) fn interrupted(failure: Failure, progress: &str) -> Failure {
    let prefix = format!("stopped {progress}; run the command again to continue. The cause");
    match failure {
        Failure::Refused(mut problem) => {
            problem.title = format!("{prefix}: {}", problem.title);
            // Its detail says that nothing was changed, which is true only of the last batch.
            if problem.kind == AppError::CannotRecord.into_str() {
                problem.detail.clear();
            }
            Failure::Refused(problem)
        }
        Failure::Usage(text) => Failure::Usage(format!("{prefix}: {text}")),
        Failure::Failed(text) => Failure::Failed(format!("{prefix}: {text}")),
        Failure::Gateway(text) => Failure::Gateway(format!("{prefix}: {text}")),
        Failure::Unreachable(text) => Failure::Unreachable(format!("{prefix}: {text}")),
        other => other,
    }
}
