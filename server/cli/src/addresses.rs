//! The `addresses` subcommand: adds, changes and removes ensembles outside Kubernetes.

use clap::Subcommand;
use menagerie_model::addresses::BY_ADDRESS;
use menagerie_wire::{Address, AllowedAddress, SaveAddress};

use super::{
    Failure, Output,
    client::{ApiClient, Reply},
    run::{fetch_all, show, show_list},
    table::{or_dash, table},
};

/// Manage ensembles outside Kubernetes, which are known by their address.
#[derive(Subcommand, Debug)]
pub enum Addresses {
    /// List them.
    List,
    /// Add an ensemble, or change its address. Other commands then take it as
    /// `by_address/GROUP/NAME`.
    Set {
        /// The ensemble, as `GROUP/NAME`.
        name: String,
        /// Its connect string, such as `zk1:2181,zk2:2181`.
        connect_string: String,
        /// The ports speak TLS.
        #[arg(long)]
        tls: bool,
        /// The port of every member's AdminServer, usually 8080.
        #[arg(long)]
        admin_port: Option<u16>,
        /// Confirm that a changed address leads to the same tree, so that undo, backups, bookmarks
        /// and credentials follow without a proof.
        #[arg(long)]
        same_tree: bool,
        /// Confirm that a changed address leads to another tree, which starts without them.
        #[arg(long, conflicts_with = "same_tree")]
        new_tree: bool,
    },
    /// Forget an ensemble. Its servers aren't touched.
    Remove {
        /// The ensemble, as `GROUP/NAME`.
        name: String,
    },
    /// List the addresses at which such ensembles may be.
    Allowed,
    /// Add to that list.
    Allow {
        /// A name, `*.` and a domain, or an IP address, each with an optional port; or a subnet.
        pattern: String,
    },
    /// Remove from that list.
    Disallow {
        /// The entry, as it is listed.
        pattern: String,
    },
}

impl Addresses {
    pub(super) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        match self {
            Self::List => {
                show_list(output, fetch_all(client, &["addresses"], &[]).await?, addresses_table)
            }
            Self::Set { name, connect_string, tls, admin_port, same_tree, new_tree } => {
                let same_tree = (*same_tree || *new_tree).then_some(*same_tree);
                let body = SaveAddress {
                    connect_string: connect_string.clone(),
                    tls: *tls,
                    admin_port: *admin_port,
                    same_tree,
                };
                let saved: Reply<Address> = client.put(&address_path(name)?, &[], &body).await?;
                if saved.body.new_tree {
                    eprintln!(
                        "This counts as a new tree. The undo, backups, bookmarks and credentials \
                         stay with the earlier one."
                    );
                }
                show(output, &saved, |saved| addresses_table(std::slice::from_ref(saved)))
            }
            Self::Remove { name } => client.delete(&address_path(name)?, &[]).await,
            Self::Allowed => show_list(
                output,
                fetch_all(client, &["allowed-addresses"], &[]).await?,
                allowed_table,
            ),
            Self::Allow { pattern } => {
                let saved = client
                    .post(&["allowed-addresses"], &[], &AllowedAddress { pattern: pattern.clone() })
                    .await?;
                show(output, &saved, |saved| allowed_table(std::slice::from_ref(saved)))
            }
            Self::Disallow { pattern } => {
                client.delete(&["allowed-addresses"], &[("pattern", pattern)]).await
            }
        }
    }
}

/// Accepts `GROUP/NAME` and the full name.
pub(crate) fn address_path(name: &str) -> Result<[&str; 3], Failure> {
    match name.split('/').collect::<Vec<_>>()[..] {
        [group, name] | [BY_ADDRESS, group, name]
            if ![group, name].iter().any(|part| part.trim_matches('.').is_empty()) =>
        {
            Ok(["addresses", group, name])
        }
        _ => Err(Failure::Usage(format!("`{name}` is not GROUP/NAME"))),
    }
}

fn addresses_table(addresses: &[Address]) -> String {
    let mut table = table(&["ENSEMBLE", "CONNECT STRING", "TLS", "ADMIN PORT"]);
    for address in addresses {
        let tls = if address.tls { "yes" } else { "no" };
        table.add_row([
            address.ensemble.clone(),
            address.connect_string.clone(),
            tls.to_owned(),
            or_dash(address.admin_port),
        ]);
    }
    table.trim_fmt()
}

fn allowed_table(entries: &[AllowedAddress]) -> String {
    let mut table = table(&["ALLOWED"]);
    for entry in entries {
        table.add_row([&entry.pattern]);
    }
    table.trim_fmt()
}
