//! What an owner does on a terminal beside the panel, with its configuration: checks, migrations, the first token. Nothing here serves anybody.

mod audit;
mod check;
mod schema;
mod token;

use std::process::ExitCode;

pub use audit::check as verify_audit;
use clap::Subcommand;
use menagerie_core::{config::Config, error::Error};
use menagerie_i18n::ENGLISH;
use menagerie_model::error::AppError;
use menagerie_store::{Result, Store};
pub use token::NewToken;

/// What can be done.
#[derive(Subcommand, Debug)]
pub enum Maintain {
    /// Try the configuration: the database, and every cluster with what the panel may do there. Exit code 0: all of it works; 1: something does not.
    Check,
    /// Bring the database up to date, as its owner. The panel does the same at its start where it may.
    Migrate,
    /// API tokens, made beside the database: for installations by script.
    #[command(subcommand)]
    Token(Token),
    /// The audit history.
    #[command(subcommand)]
    Audit(Audit),
}

/// API tokens.
#[derive(Subcommand, Debug)]
pub enum Token {
    /// Make one for a program, and its account where there is none. The secret alone goes to standard output.
    Create(NewToken),
}

/// The audit history.
#[derive(Subcommand, Debug)]
pub enum Audit {
    /// Check that every row is present, in order and unchanged. Exit code 0: verified; 1: broken; 2: could not be checked.
    Verify,
}

/// What to print, and how to leave.
#[derive(Debug, PartialEq, Eq)]
pub struct Report {
    /// To standard output where the code is 0, else to standard error.
    pub text: String,
    /// 0: well; 1: not; 2: could not be done.
    pub code: u8,
}

impl Report {
    fn well(text: impl Into<String>) -> Self {
        Self { text: text.into(), code: 0 }
    }

    fn failed(error: impl Into<Error>) -> Self {
        let error = error.into();
        let text = match &error.kind {
            AppError::Invalid { field, fault } => {
                let words = &ENGLISH.problem;
                format!("{}: {}", (words.field)(*field), (words.fault)(*field, fault))
            }
            _ => error.chain(),
        };
        Self { text, code: 2 }
    }
}

impl Maintain {
    /// Whether it needs more of the configuration than the database.
    pub const fn needs_clusters(&self) -> bool {
        matches!(self, Self::Check)
    }

    /// Runs the command and prints its result.
    pub async fn run(&self, config: &Config) -> ExitCode {
        let report = match (Store::connect_lazy(&config.database_url), self) {
            (Err(error), _) => Report::failed(error),
            (Ok(store), Self::Check) => check::all(config, &store).await,
            (Ok(store), Self::Migrate) => answered(schema::migrate(&store).await),
            (Ok(store), Self::Token(Token::Create(new))) => token::create(&store, new).await.unwrap_or_else(Report::failed),
            (Ok(store), Self::Audit(Audit::Verify)) => audit::check(&store).await,
        };
        match report.code {
            0 => println!("{}", report.text),
            1 if matches!(self, Self::Check) => println!("{}", report.text),
            _ => eprintln!("menagerie: {}", report.text),
        }
        ExitCode::from(report.code)
    }
}

fn answered(answer: Result<String>) -> Report {
    answer.map_or_else(Report::failed, Report::well)
}
