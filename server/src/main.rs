//! The `menagerie` binary: parses the command line, then runs the server, an admin command or a
//! REST client command.

#[cfg(test)]
mod reference;

use std::{net::SocketAddr, path::PathBuf, process::ExitCode};

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand, parser::ValueSource};
use menagerie_core::config::{CargoLeptos, Config, ConfigError};
use server::{admin::AdminCommand, local::Local};

#[cfg(target_os = "linux")]
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// A control panel for ZooKeeper ensembles on Kubernetes.
#[derive(Parser)]
#[command(version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Configuration file (TOML).
    #[arg(long, global = true, env = "MENAGERIE_CONFIG")]
    config: Option<PathBuf>,
    #[command(flatten)]
    server: menagerie_cli::ClientArgs,
}

#[derive(Subcommand)]
enum Command {
    /// Run the server.
    Serve {
        /// Address to listen on, instead of the configured one.
        #[arg(long)]
        listen: Option<SocketAddr>,
        /// Only check that the server would start with this configuration and this database.
        /// Changes nothing.
        #[arg(long)]
        dry_run: bool,
    },
    /// Run Menagerie on this machine for the clusters in your kubeconfig, with a private Postgres,
    /// and open a signed-in browser.
    Local(Local),
    #[command(flatten)]
    Admin(AdminCommand),
    #[command(flatten)]
    Client(menagerie_cli::ClientCommand),
    /// Print a shell completion script.
    Completion {
        /// The shell to generate the script for.
        shell: clap_complete::Shell,
    },
    /// Write a manual page for each command, for packaging.
    #[command(hide = true)]
    Manual {
        /// The output directory, which must exist.
        folder: PathBuf,
    },
}

#[tokio::main]
async fn main() -> ExitCode {
    // `cargo leptos watch` starts the program without arguments.
    if std::env::args_os().len() == 1
        && let Some(leptos) = CargoLeptos::from_environment()
    {
        return Local::run_for_cargo_leptos(leptos).await;
    }
    let matches = Cli::command().get_matches();
    let mut cli = Cli::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
    cli.server.is_output_chosen = matches.value_source("output") == Some(ValueSource::CommandLine);
    match &cli.command {
        Command::Serve { listen, dry_run } => {
            match report_config_error(Config::load(cli.config.as_deref(), *listen)) {
                Ok(config) if *dry_run => server::serve::dry_run(config).await,
                Ok(config) => server::serve::run(config).await,
                Err(code) => code,
            }
        }
        Command::Local(args) => args.run().await,
        Command::Admin(command) => {
            let load = if command.needs_clusters() {
                |file| Config::load(file, None)
            } else {
                Config::load_for_database
            };
            match report_config_error(load(cli.config.as_deref())) {
                Ok(config) => command.run(&config).await,
                Err(code) => code,
            }
        }
        Command::Client(command) => command.main(&cli.server, menagerie_api::document_json).await,
        Command::Completion { shell } => {
            clap_complete::generate(
                *shell,
                &mut Cli::command(),
                "menagerie",
                &mut std::io::stdout(),
            );
            ExitCode::SUCCESS
        }
        Command::Manual { folder } => match clap_mangen::generate_to(Cli::command(), folder) {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => {
                eprintln!("menagerie: could not write to {}: {error}", folder.display());
                ExitCode::FAILURE
            }
        },
    }
}

/// Prints a configuration error and maps it to exit code 2. REST client commands need no
/// configuration.
fn report_config_error(config: Result<Config, ConfigError>) -> Result<Config, ExitCode> {
    config.map_err(|error| {
        eprintln!("menagerie: {error}");
        ExitCode::from(2)
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// Describes a command and its subcommands, one line per command and argument. Omits help
    /// texts, which may change.
    fn describe(path: &str, command: &clap::Command, lines: &mut BTreeSet<String>) {
        lines.insert(path.to_owned());
        lines.extend(command.get_all_aliases().map(|alias| format!("{path} alias={alias}")));
        for (index, argument) in
            command.get_arguments().filter(|argument| argument.is_positional()).enumerate()
        {
            describe_argument(&format!("{path} #{}", index + 1), argument, lines);
        }
        for argument in command.get_arguments() {
            let names = argument
                .get_long()
                .map(|long| format!("--{long}"))
                .into_iter()
                .chain(argument.get_short().map(|short| format!("-{short}")));
            names.for_each(|name| describe_argument(&format!("{path} {name}"), argument, lines));
        }
        for subcommand in command.get_subcommands() {
            describe(&format!("{path} {}", subcommand.get_name()), subcommand, lines);
        }
    }

    fn describe_argument(name: &str, argument: &clap::Arg, lines: &mut BTreeSet<String>) {
        let required = if argument.is_required_set() { " required" } else { "" };
        let global = if argument.is_global_set() { " global" } else { "" };
        lines.insert(format!("{name} {:?}{required}{global}", argument.get_action()));
        lines.extend(
            argument.get_env().map(|variable| format!("{name} env={}", variable.display())),
        );
        lines.extend(
            argument
                .get_default_values()
                .iter()
                .map(|value| format!("{name} default={}", value.display())),
        );
        if argument.get_action().takes_values() {
            lines.extend(
                argument
                    .get_possible_values()
                    .iter()
                    .map(|value| format!("{name} value={}", value.get_name())),
            );
        }
    }

    #[test]
    fn commands_and_flags_match_release() {
        let mut current = BTreeSet::new();
        describe("menagerie", &Cli::command(), &mut current);
        let golden: BTreeSet<_> = std::fs::read_to_string("tests/golden/flags.txt")
            .unwrap()
            .lines()
            .map(str::to_owned)
            .collect();
        assert_eq!(
            golden.difference(&current).collect::<Vec<_>>(),
            [""; 0],
            "released flags were removed or changed"
        );
        assert_eq!(
            current.difference(&golden).collect::<Vec<_>>(),
            [""; 0],
            "new: add them to tests/golden/flags.txt"
        );
    }
}
