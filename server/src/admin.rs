//! Admin commands that use the server's configuration without serving: checks, migrations and the
//! first token.

mod check;
mod token;

use std::process::ExitCode;

use clap::Subcommand;
use menagerie_core::{config::Config, error::Error};
use menagerie_i18n::ENGLISH;
use menagerie_model::error::AppError;
use menagerie_store::{ChainState, Result, Store};
pub use token::NewToken;

/// Administration commands.
#[derive(Subcommand, Debug)]
pub enum AdminCommand {
    /// Test the configuration: the database, and each cluster with Menagerie's permissions in it.
    /// Exit code 0: all checks passed; 1: a check failed.
    Check,
    /// Migrate the database, as its owner. The server also does this at startup if it has
    /// permission.
    Migrate,
    /// Create API tokens directly in the database, for scripted installations.
    #[command(subcommand)]
    Token(TokenCommand),
    /// Verify the audit log.
    #[command(subcommand)]
    Audit(AuditCommand),
}

/// API token commands.
#[derive(Subcommand, Debug)]
pub enum TokenCommand {
    /// Create a token, and its service account if needed. Prints only the secret to standard
    /// output.
    Create(NewToken),
}

/// Audit log commands.
#[derive(Subcommand, Debug)]
pub enum AuditCommand {
    /// Check that every row is present, in order and unchanged. Exit code 0: verified; 1: broken;
    /// 2: could not be checked.
    Verify,
}

/// The output and exit code of a command.
#[derive(Debug, PartialEq, Eq)]
pub struct Report {
    /// Printed to standard output on success and for `check`, and to standard error otherwise.
    pub text: String,
    /// 0: success; 1: a check failed; 2: the command could not run.
    pub code: u8,
}

impl Report {
    fn success(text: impl Into<String>) -> Self {
        Self { text: text.into(), code: 0 }
    }

    fn failed(error: impl Into<Error>) -> Self {
        let error = error.into();
        let text = match &error.kind {
            AppError::Invalid { field, error: field_error } => {
                let messages = &ENGLISH.problem;
                format!(
                    "{}: {}",
                    (messages.field)(*field),
                    (messages.field_error)(*field, field_error)
                )
            }
            _ => error.chain(),
        };
        Self { text, code: 2 }
    }
}

impl AdminCommand {
    /// Returns whether the command needs more configuration than the database.
    pub const fn needs_clusters(&self) -> bool {
        matches!(self, Self::Check)
    }

    /// Runs the command and prints its result.
    pub async fn run(&self, config: &Config) -> ExitCode {
        let report = self.report(config).await.unwrap_or_else(Report::failed);
        match report.code {
            0 => println!("{}", report.text),
            1 if matches!(self, Self::Check) => println!("{}", report.text),
            _ => eprintln!("menagerie: {}", report.text),
        }
        ExitCode::from(report.code)
    }

    async fn report(&self, config: &Config) -> Result<Report, Error> {
        let url = &config.database_url;
        match self {
            Self::Check => Ok(check::run(config, &Store::connect_lazy(url)?).await),
            Self::Migrate => Ok(Report::success(migrate(&Store::connect_lazy(url)?).await?)),
            Self::Token(TokenCommand::Create(args)) => {
                let store = Store::for_current_schema(url, config.database_connections)?;
                token::create(&store, args).await
            }
            Self::Audit(AuditCommand::Verify) => Ok(verify_audit(&Store::connect_lazy(url)?).await),
        }
    }
}

/// `menagerie migrate`: lets the schema's owner run migrations when the server's database role
/// lacks permission to.
async fn migrate(store: &Store) -> Result<String> {
    let before = store.latest_applied_migration().await?.unwrap_or_default();
    store.migrate().await?;
    let after = store.latest_applied_migration().await?.unwrap_or_default();
    Ok(match after - before {
        0 => format!("up to date: migration {after} is the newest"),
        1 => format!("applied migration {after}"),
        _ => format!("applied migrations {} to {after}", before + 1),
    })
}

/// `menagerie audit verify`: verifies the audit log's hash chain. Read-only.
pub async fn verify_audit(store: &Store) -> Report {
    match store.verify_chain().await {
        Ok(ChainState::Verified { rows, last_hash }) => Report::success(format!(
            "verified: {rows} rows are present, in order and unchanged; the last hash is \
             {last_hash}"
        )),
        Ok(ChainState::Broken { number }) => {
            let last_valid = number - 1;
            Report {
                text: format!(
                    "broken at row {number}: it is missing or altered; rows up to {last_valid} are \
                     good"
                ),
                code: 1,
            }
        }
        Err(error) => Report::failed(error),
    }
}
