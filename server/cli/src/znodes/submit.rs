//! Submits znode changes that a policy may hold back.

use clap::Args;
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
}
