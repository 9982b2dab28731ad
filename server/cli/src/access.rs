//! `menagerie roles`: lists, binds, removes and requests roles.

use clap::{Args, Subcommand};
use menagerie_wire::{Account, Binding, Me, NewBinding, NewRoleRequest};

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    requests,
    run::{fetch_all, show},
    table::{or_dash, table},
};

/// List, bind, remove and request roles.
#[derive(Subcommand, Debug)]
pub enum Roles {
    /// List an account's roles, and when they expire.
    List {
        /// The account's name, for administrators. Defaults to your own account.
        account: Option<String>,
    },
    /// Bind a role to an account.
    Bind {
        /// The account's name.
        account: String,
        #[command(flatten)]
        binding: BindingArgs,
        /// How long the role lasts, such as `30m`, `2h` or `7d`. By default it is permanent.
        #[arg(long)]
        duration: Option<String>,
    },
    /// Remove a role binding.
    Remove {
        /// The binding's ID, as shown by `roles list ACCOUNT`.
        id: String,
    },
    /// Ask the administrators of a scope for a temporary role.
    Request {
        #[command(flatten)]
        binding: BindingArgs,
        /// How long the role lasts after its approval, such as `30m`, `2h` or `7d`.
        #[arg(long)]
        duration: String,
        /// Why you need the role.
        #[arg(long)]
        reason: String,
        /// Wait until the request is decided.
        #[arg(long)]
        wait: bool,
    },
}

#[derive(Args, Clone, Debug)]
pub struct BindingArgs {
    /// `viewer`, `editor`, `operator`, `approver`, `admin` or `auditor`.
    role: String,
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`, optionally followed by
    /// `:/path`.
    scope: String,
}

impl Roles {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        match self {
            Self::List { account: None } => {
                show(output, &client.get(&["me"], &[]).await?, |me: &Me| bindings(&me.bindings))
            }
            Self::List { account: Some(name) } => {
                show(output, &find_account(client, name).await?, |account| {
                    bindings(&account.bindings)
                })
            }
            Self::Bind { account, binding, duration } => {
                let account = find_account(client, account).await?.body;
                let BindingArgs { role, scope } = binding.clone();
                let body = NewBinding { role, scope, duration: duration.clone() };
                let bound: Reply<Binding> =
                    client.post(&["people", &account.id, "bindings"], &[], &body).await?;
                show(output, &bound, |binding| bindings(std::slice::from_ref(binding)))
            }
            Self::Remove { id } => client.delete(&["bindings", id], &[]).await,
            Self::Request { binding, duration, reason, wait } => {
                let BindingArgs { role, scope } = binding.clone();
                let body = NewRoleRequest {
                    role,
                    scope,
                    duration: duration.clone(),
                    reason: reason.clone(),
                };
                requests::report(
                    client,
                    output,
                    &client.post(&["role-requests"], &[], &body).await?,
                    *wait,
                )
                .await
            }
        }
    }
}

/// Finds an account by its whole name, ignoring case. The server's filter also matches parts of
/// names.
async fn find_account(client: &ApiClient, name: &str) -> Result<Reply<Account>, Failure> {
    let accounts: Vec<Reply<Account>> = fetch_all(client, &["people"], &[("q", name)]).await?;
    let found = accounts
        .into_iter()
        .find(|account| account.body.name.to_lowercase() == name.to_lowercase());
    found.ok_or_else(|| Failure::Usage(format!("there is no account named `{name}`")))
}

fn bindings(items: &[Binding]) -> String {
    let mut table = table(&["ROLE", "SCOPE", "EXPIRES", "GROUP", "ID"]);
    for item in items {
        table.add_row([
            item.role.into_str().to_owned(),
            item.scope.clone(),
            or_dash(item.expires_at.as_ref()),
            or_dash(item.group.as_ref()),
            or_dash(item.id.as_ref()),
        ]);
    }
    table.trim_fmt()
}
