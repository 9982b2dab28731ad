//! The `teams` subcommand: use by team and by ensemble.

use clap::Subcommand;
use menagerie_model::self_service::capacity::Resource;
use menagerie_wire::{EnsembleUsage, ResourceUsage, TeamUsage};

use crate::{
    Failure, Output,
    client::ApiClient,
    run::{fetch_all, print_lines, show_list},
    table::{or_dash, table, yes_no},
    words,
};

/// Show what teams use.
#[derive(Subcommand, Debug)]
pub enum Teams {
    /// List each team's use against its ceilings.
    List {
        /// Filter by part of a name or scope.
        #[arg(short)]
        q: Option<String>,
    },
    /// List what each ensemble of a team uses, including approved ensembles and kept volumes.
    Ensembles {
        /// The team's scope, such as `cluster/namespace`.
        scope: String,
    },
    /// Print the use of all teams as CSV.
    Export,
}

pub(crate) async fn run(
    client: &ApiClient,
    output: Output,
    command: &Teams,
) -> Result<(), Failure> {
    match command {
        Teams::List { q } => show_list(
            output,
            fetch_all(client, &["teams"], &[("q", q.as_deref().unwrap_or_default())]).await?,
            teams_table,
        ),
        Teams::Ensembles { scope } => show_list(
            output,
            fetch_all(client, &["teams", "ensembles"], &[("scope", scope.as_str())]).await?,
            ensembles_table,
        ),
        Teams::Export => print_lines(client.get_lines(&["teams", "export.csv"], &[]).await?).await,
    }
}

fn teams_table(teams: &[TeamUsage]) -> String {
    let mut table =
        table(&["SCOPE", "TEAM", "ENSEMBLES", "MEMBERS", "CPU", "MEMORY", "STORAGE", "CURRENT"]);
    for team in teams {
        table.add_row([
            team.scope.clone(),
            or_dash(Some(&team.team).filter(|name| !name.is_empty())),
            usage_cell(Resource::Ensembles, &team.ensembles),
            usage_cell(Resource::Members, &team.members),
            usage_cell(Resource::Cpu, &team.cpu_millicores),
            usage_cell(Resource::Memory, &team.memory_bytes),
            usage_cell(Resource::Storage, &team.storage_bytes),
            yes_no(team.current),
        ]);
    }
    table.trim_fmt()
}

/// Formats use and ceiling as `kubectl get resourcequota` does: `6Gi/20Gi`.
fn usage_cell(resource: Resource, usage: &ResourceUsage) -> String {
    let ceiling = usage.ceiling.map(|ceiling| format!("/{}", resource.format(ceiling)));
    resource.format(usage.used) + &ceiling.unwrap_or_default()
}

fn ensembles_table(rows: &[EnsembleUsage]) -> String {
    let mut table = table(&["ENSEMBLE", "STATE", "MEMBERS", "CPU", "MEMORY", "STORAGE"]);
    for row in rows {
        table.add_row([
            row.ensemble.clone(),
            words::usage_state(row.state),
            row.members.to_string(),
            Resource::Cpu.format(row.cpu_millicores),
            Resource::Memory.format(row.memory_bytes),
            Resource::Storage.format(row.storage_bytes),
        ]);
    }
    table.trim_fmt()
}
