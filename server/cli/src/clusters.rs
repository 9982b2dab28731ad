//! The `clusters` subcommand: adds, changes and removes Kubernetes clusters.

use std::{
    fs::File,
    io::{Read, read_to_string},
    path::{Path, PathBuf},
};

use clap::Subcommand;
use menagerie_wire::ClusterConnection;
use serde_json::json;

use super::{
    Failure, Output,
    client::ApiClient,
    run::{fetch_all, print_lines, show, show_list},
    table::{or_dash, table},
};
use crate::words::key;

/// More than the server accepts, so that it refuses a file that was cut off here.
const MAX_FILE_BYTES: u64 = 40 * 1024;

/// Manage Kubernetes clusters.
#[derive(Subcommand, Debug)]
pub enum Clusters {
    /// List the clusters of the configuration file and the added ones.
    List,
    /// Print the YAML to apply in a cluster before adding it.
    Manifest {
        /// Leave out the roles that change ensembles.
        #[arg(long)]
        read_only: bool,
        /// Where to bind the role for Secrets: `*`, which is the default, namespaces separated by
        /// commas, or `''` for nowhere.
        #[arg(long, value_name = "NAMESPACES", conflicts_with = "read_only")]
        secrets_in: Option<String>,
        /// The same for the role that creates OpenSaola's MiddlewareActions.
        #[arg(long, value_name = "NAMESPACES", conflicts_with = "read_only")]
        platform_actions_in: Option<String>,
        /// The same for the role that runs commands in pods, for exact backups. By default it is
        /// bound nowhere.
        #[arg(long, value_name = "NAMESPACES", conflicts_with = "read_only")]
        files_in: Option<String>,
    },
    /// Check access to a cluster, then add it or replace its settings.
    Set {
        /// The name to show and to use in URLs.
        name: String,
        /// The API server's https URL.
        address: String,
        /// A file with the cluster's CA certificate. Without it, the system's authorities are
        /// trusted.
        #[arg(long)]
        ca_file: Option<PathBuf>,
        /// A file with the service account's token. Not needed again while address and CA stay the
        /// same.
        #[arg(long)]
        cluster_token_file: Option<PathBuf>,
        /// Watch only this namespace.
        #[arg(long)]
        namespace: Option<String>,
    },
    /// Stop watching an added cluster. Its ensembles keep running.
    Remove {
        /// The cluster's name.
        name: String,
    },
}

pub(super) async fn run(
    client: &ApiClient,
    output: Output,
    command: &Clusters,
) -> Result<(), Failure> {
    match command {
        Clusters::List => show_list(
            output,
            fetch_all(client, &["cluster-connections"], &[]).await?,
            clusters_table,
        ),
        Clusters::Manifest { read_only, secrets_in, platform_actions_in, files_in } => {
            let read_only = read_only.to_string();
            let places = [
                ("secretsIn", secrets_in),
                ("platformActionsIn", platform_actions_in),
                ("filesIn", files_in),
            ];
            let mut query = vec![("readOnly", read_only.as_str())];
            query.extend(
                places.into_iter().filter_map(|(name, place)| Some((name, place.as_deref()?))),
            );
            print_lines(client.get_lines(&["cluster-access.yaml"], &query).await?).await
        }
        Clusters::Set { name, address, ca_file, cluster_token_file, namespace } => {
            let body = json!({
                "server": address,
                "certificateAuthority": read_optional("--ca-file", ca_file.as_deref())?,
                "token": read_optional("--cluster-token-file", cluster_token_file.as_deref())?,
                "namespace": namespace.as_deref().unwrap_or_default(),
            });
            let saved = client.put(&["cluster-connections", name], &[], &body).await?;
            show(output, &saved, |saved| clusters_table(std::slice::from_ref(saved)))
        }
        Clusters::Remove { name } => client.delete(&["cluster-connections", name], &[]).await,
    }
}

/// Refuses an empty file, which the server would take as an option that was left out.
///
/// Errors name the flag instead of the path, which may be a token that was passed by mistake.
fn read_optional(flag: &str, path: Option<&Path>) -> Result<String, Failure> {
    let Some(path) = path else { return Ok(String::new()) };
    match File::open(path).and_then(|file| read_to_string(file.take(MAX_FILE_BYTES))) {
        Ok(text) if text.trim().is_empty() => {
            Err(Failure::Usage(format!("{flag}: the file is empty")))
        }
        Ok(text) => Ok(text),
        Err(error) => Err(Failure::Usage(format!("{flag}: could not read the file: {error}"))),
    }
}

fn clusters_table(clusters: &[ClusterConnection]) -> String {
    let mut table = table(&["NAME", "SOURCE", "SERVER", "NAMESPACE"]);
    for ClusterConnection { name, source, server, namespace, .. } in clusters {
        table.add_row(
            [name, &key(source), server, namespace]
                .map(|text| or_dash(Some(text).filter(|text| !text.is_empty()))),
        );
    }
    table.trim_fmt()
}
