//! A fake of OpenSaola's operator, which isn't available from any package registry.
//!
//! It serves the same kinds and reproduces the real operator's observed behaviour, including its
//! misleading statuses. A `Middleware` is rendered into a `ZookeeperCluster` for the real pravega
//! operator.
//!
//! Each kind has its own controller, and all share one `Platform`. This crate must not depend on
//! Menagerie's crates.

mod action;
mod api;
mod install;
mod merge;
mod middleware;
mod objects;
mod operator;
mod package;
mod platform;
mod queue;
mod status;
mod template;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
    time::Duration,
};

use clap::Parser;
use kube::{
    Client, Config,
    config::{KubeConfigOptions, Kubeconfig},
};

use crate::platform::{OperatorError, Platform};

/// A fake OpenSaola operator.
#[derive(Debug, Parser)]
enum Command {
    /// Runs the controllers until the process is stopped.
    Run {
        #[arg(long)]
        kubeconfig: PathBuf,
        /// The namespace of the package Secrets.
        #[arg(long, default_value = "middleware-operator")]
        data_namespace: String,
        /// The interval at which finished actions are garbage-collected, counted from startup.
        #[arg(long, default_value_t = 600)]
        collect_every_seconds: u64,
        /// The age at which an action is garbage-collected.
        #[arg(long, default_value_t = 1800)]
        collect_after_seconds: i64,
    },
    /// Prints the Secret that publishes a package: `pack FOLDER --version V | kubectl create -f -`.
    Pack {
        folder: PathBuf,
        /// Overrides the version in the folder's metadata.
        #[arg(long)]
        version: Option<String>,
        /// The pravega operator's CRD, to include in the package with OpenSaola's additional
        /// fields.
        #[arg(long)]
        crd: Option<PathBuf>,
        #[arg(long, default_value = "middleware-operator")]
        data_namespace: String,
    },
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let result = match Command::parse() {
        Command::Pack { folder, version, crd, data_namespace } => {
            pack(&folder, version, crd, &data_namespace)
        }
        Command::Run {
            kubeconfig,
            data_namespace,
            collect_every_seconds,
            collect_after_seconds,
        } => {
            run(
                &kubeconfig,
                data_namespace,
                Duration::from_secs(collect_every_seconds),
                collect_after_seconds,
            )
            .await
        }
    };
    if let Err(error) = result {
        eprintln!("{error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn pack(
    folder: &Path,
    version: Option<String>,
    crd: Option<PathBuf>,
    namespace: &str,
) -> Result<(), OperatorError> {
    let secret = package::pack(folder, version.as_deref(), crd.as_deref(), namespace)?;
    println!("{secret:#}");
    Ok(())
}

async fn client(kubeconfig: &Path) -> Result<Client, OperatorError> {
    let to_error = |error: &dyn std::fmt::Display| {
        OperatorError::Message(format!("could not read the kubeconfig: {error}"))
    };
    let file = Kubeconfig::read_from(kubeconfig).map_err(|error| to_error(&error))?;
    let config = Config::from_custom_kubeconfig(file, &KubeConfigOptions::default())
        .await
        .map_err(|error| to_error(&error))?;
    Ok(Client::try_from(config)?)
}

/// Runs one worker per kind, as the real operator does by default.
async fn run(
    kubeconfig: &Path,
    namespace: String,
    collect_every: Duration,
    collect_after_seconds: i64,
) -> Result<(), OperatorError> {
    let platform = Platform::new(client(kubeconfig).await?, namespace).await;
    println!("the fake OpenSaola operator is serving {}", platform.data_namespace);
    tokio::join!(
        install::run(&platform),
        middleware::run(&platform),
        operator::run(&platform),
        action::run(&platform),
        action::collect_garbage(&platform, collect_every, collect_after_seconds),
    );
    Ok(())
}
