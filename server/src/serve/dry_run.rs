//! `menagerie serve --dry-run`: tries what a start needs, while the replicas of an earlier release
//! still run. It binds no port, starts no task and changes nothing.
//!
//! Unlike `menagerie check` it leaves out the clusters and other servers, because the server starts
//! without them, and an outage of one must not block an upgrade.

use std::{process::ExitCode, time::Duration};

use menagerie_core::{
    config::Config,
    error::{Error, Result},
};
use menagerie_store::Store;
use tokio_util::sync::CancellationToken;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);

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
    let postgres = match setup.store.check_connection_within(CONNECT_TIMEOUT).await {
        Ok(postgres) => postgres,
        // A network policy or a mesh may keep out this process, and still admit the replicas.
        Err(error) if error.is_unanswered() => {
            let cause = Error::from(error).chain();
            return Ok(format!("the server would start, but its database is unchecked: {cause}"));
        }
        Err(error) => return Err(error.into()),
    };
    let found = setup.store.check_schema().await?;
    let known = Store::latest_known_migration();
    if found == known {
        return Ok(format!("the server would start on {postgres}"));
    }
    Ok(format!("the server would start on {postgres}, and migrate schema {found} to {known}"))
}
