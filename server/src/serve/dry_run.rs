//! `menagerie serve --dry-run`: tries what a start needs, while the replicas of an earlier release
//! still run. It binds no port, starts no task and changes nothing.
//!
//! Unlike `menagerie check` it leaves out the clusters and other servers, because the server starts
//! without them, and an outage of one must not block an upgrade.

use std::{process::ExitCode, time::Duration};

use backon::{ConstantBuilder, Retryable};
use menagerie_core::{config::Config, error::Result};
use menagerie_store::Store;
use tokio_util::sync::CancellationToken;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
const RETRY_DELAY: Duration = Duration::from_secs(2);
const MAX_RETRIES: usize = 5;

/// Prints whether the server would start.
pub async fn dry_run(config: Config) -> ExitCode {
    match try_start(config).await {
        Ok(report) => {
            println!("{report}");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("menagerie: {}", error.chain());
            ExitCode::FAILURE
        }
    }
}

async fn try_start(config: Config) -> Result<String> {
    let (setup, _denials) = crate::set_up(config, &CancellationToken::new())?;
    // A network policy may admit a new pod only after some seconds.
    let backoff = ConstantBuilder::new().with_delay(RETRY_DELAY).with_max_times(MAX_RETRIES);
    let connect = || setup.store.check_connection_within(CONNECT_TIMEOUT);
    let postgres = connect.retry(backoff).when(|error| error.is_unanswered()).await?;
    let found = setup.store.check_schema().await?;
    let known = Store::latest_known_migration();
    if found == known {
        return Ok(format!("the server would start on {postgres}"));
    }
    Ok(format!("the server would start on {postgres}, and migrate schema {found} to {known}"))
}
