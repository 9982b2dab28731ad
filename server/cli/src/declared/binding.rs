//! Declared roles of accounts and groups.

use menagerie_model::access::{Role, Scope};
use menagerie_view::self_service::onboarding::Grantee;
use menagerie_wire::{
    self as wire, Account, Created, GroupRule, NewBinding, NewGroupRule, declared::Binding,
};
use serde::Deserialize;
use tokio::sync::OnceCell;

use super::entry::{Context, Difference, EntryError, Outcome, Result};
use crate::{client::ApiClient, run::fetch_all};

/// With more bindings than this, all accounts are listed once. Fewer are looked up by name.
const MAX_LOOKUPS: usize = 10;

/// What the plans of all bindings share. Nothing is written while they are made.
#[derive(Default)]
pub struct Cache {
    accounts: OnceCell<Vec<Account>>,
    rules: OnceCell<Vec<GroupRule>>,
    caller: OnceCell<Caller>,
}

/// What a binding lacks on the server.
enum Missing {
    Binding { account_id: String },
    Rule { group: String },
    Enforcement { rule_id: String },
}

/// The part of `getMe` that says where the token can grant roles.
#[derive(Deserialize)]
struct Caller {
    bindings: Vec<wire::Binding>,
    limit: Option<wire::Binding>,
}

pub async fn plan(cx: &Context<'_>, binding: &Binding) -> Result<Vec<Difference>> {
    let (client, cache) = (cx.client, &cx.bindings);
    let declared: usize = cx.files.iter().map(|file| file.content.bindings.len()).sum();
    if binding.account.is_some() && declared > MAX_LOOKUPS {
        cache.accounts.get_or_try_init(|| fetch_all(client, &["people"], &[])).await?;
    }
    let Some(missing) = find_missing(client, cache, binding).await? else { return Ok(Vec::new()) };
    // Granting has no dry run, so this foresees the server's refusal.
    let scope = parse_scope(binding)?;
    let caller = cache.caller.get_or_try_init(|| client.get(&["me"], &[])).await?;
    let is_administrator = caller.bindings.iter().any(|held| administers(held, &scope));
    let is_within_limit = caller.limit.iter().all(|limit| administers(limit, &scope));
    if !is_administrator || !is_within_limit {
        return Err(EntryError::new(
            "scope",
            format!("granting a role takes a permanent administrator of {scope}"),
        ));
    }
    Ok(vec![match missing {
        Missing::Enforcement { .. } => Difference::field("enforced", false, true),
        Missing::Binding { .. } | Missing::Rule { .. } => {
            Difference::field("role", "", &binding.role)
        }
    }])
}

/// Returns whether a binding makes a permanent administrator of the scope.
fn administers(held: &wire::Binding, scope: &Scope) -> bool {
    let Ok(held_scope) = held.scope.parse::<Scope>() else { return false };
    let covers = held_scope.path().is_none() && held_scope.contains(scope);
    covers && held.role == Role::Admin && held.expires_at.is_none()
}

pub async fn apply(client: &ApiClient, binding: &Binding) -> Result<Outcome> {
    let role = binding.role.clone();
    let scope = binding.scope.clone();
    let rule_id = match find_missing(client, &Cache::default(), binding).await? {
        None => return Ok(Outcome::Unchanged),
        Some(Missing::Binding { account_id }) => {
            client
                .post::<wire::Binding>(
                    &["people", &account_id, "bindings"],
                    &[],
                    &NewBinding { role, scope, duration: None },
                )
                .await?;
            return Ok(Outcome::Applied);
        }
        Some(Missing::Rule { group }) => {
            client
                .post::<Created>(&["group-rules"], &[], &NewGroupRule { group, role, scope })
                .await?
                .id
        }
        Some(Missing::Enforcement { rule_id }) => rule_id,
    };
    client.post_empty(&["group-rules", &rule_id, "enforce"]).await?;
    Ok(Outcome::Applied)
}

async fn find_missing(
    client: &ApiClient,
    cache: &Cache,
    binding: &Binding,
) -> Result<Option<Missing>> {
    let Ok(role) = binding.role.parse::<Role>() else {
        return Err(EntryError::new(
            "role",
            format!("`{}` is not one of {}", binding.role, Role::ALL.map(<&str>::from).join(", ")),
        ));
    };
    let scope = parse_scope(binding)?.to_string();
    match (binding.account.as_deref().map(str::trim), binding.group.as_deref().map(str::trim)) {
        (Some(name), None) => {
            let looked_up: Vec<Account>;
            let mut account = cache.accounts.get().and_then(|listed| find_account(listed, name));
            if account.is_none() {
                looked_up = fetch_all(client, &["people"], &[("q", name)]).await?;
                account = find_account(&looked_up, name);
            }
            let account = account.ok_or_else(|| {
                EntryError::new("account", format!("there is no account `{name}`"))
            })?;
            let is_bound = account
                .bindings
                .iter()
                .any(|held| is_declarable(held) && held.role == role && held.scope == scope);
            Ok((!is_bound).then(|| Missing::Binding { account_id: account.id.clone() }))
        }
        (None, Some(group)) if Grantee::Group(group.to_owned()).error().is_some() => {
            Err(EntryError::new("group", "expected one line of 1 to 300 characters"))
        }
        (None, Some(group)) => {
            let rules =
                cache.rules.get_or_try_init(|| fetch_all(client, &["group-rules"], &[])).await?;
            let rule = rules
                .iter()
                .find(|rule| rule.group == group && rule.role == role && rule.scope == scope);
            Ok(match rule {
                Some(rule) if rule.in_force => None,
                Some(rule) => Some(Missing::Enforcement { rule_id: rule.id.clone() }),
                None => Some(Missing::Rule { group: group.to_owned() }),
            })
        }
        _ => Err(EntryError::new("", "give either `account` or `group`")),
    }
}

fn find_account<'a>(accounts: &'a [Account], name: &str) -> Option<&'a Account> {
    let name = name.to_lowercase();
    accounts.iter().find(|account| account.name.to_lowercase() == name)
}

/// Returns whether an account holds a role for good and in its own name.
pub const fn is_declarable(held: &wire::Binding) -> bool {
    held.group.is_none() && held.expires_at.is_none()
}

fn parse_scope(binding: &Binding) -> Result<Scope> {
    binding.scope.parse::<Scope>().map_err(|error| EntryError::new("scope", error.to_string()))
}
