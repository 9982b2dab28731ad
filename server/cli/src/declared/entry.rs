//! One entry of a file: how it differs from the server, and how it is applied.

use std::fmt;

use menagerie_model::access::Scope;
use menagerie_wire::{
    Policy, PolicyPreview, SavePolicy, StoredPolicy,
    declared::{
        Backups, Binding, DeclaredMove, DeclaredSharing, DeclaredTenant, Ensemble, EnsembleAddress,
        Receiver, Schedule,
    },
};
use serde::Serialize;

use super::{File, address, backups, binding, ensemble, moves, receiver, schedule, tenants};
use crate::tenants::full_name;
use crate::{Failure, Output, client::ApiClient};

/// The input and the options of one run.
pub struct Context<'a> {
    pub client: &'a ApiClient,
    pub output: Output,
    pub files: &'a [File],
    pub reason: &'a str,
    pub should_wait: bool,
    pub may_delete_backups: bool,
    pub accepts_losses: bool,
    pub bindings: binding::Cache,
}

impl Context<'_> {
    /// Fails unless the files create this ensemble, which the server doesn't have.
    pub fn require_declared(&self, name: &str) -> Result<()> {
        let is_declared = self.files.iter().any(|file| declares(file, name));
        if is_declared {
            Ok(())
        } else {
            Err(EntryError::new("ensemble", format!("there is no ensemble {name}")))
        }
    }
}

pub struct Entry<'a> {
    file: &'a File,
    /// Such as `policies[2]`.
    path: String,
    item: Item<'a>,
}

#[derive(Clone, Copy)]
enum Item<'a> {
    Policy(&'a Policy),
    Binding(&'a Binding),
    Receiver(&'a Receiver),
    Ensemble(&'a Ensemble),
    Address(&'a EnsembleAddress),
    Sharing(&'a DeclaredSharing),
    Tenant(&'a DeclaredTenant),
    Backups(&'a Backups),
    Schedule(&'a Schedule),
    Move(&'a DeclaredMove),
}

impl<'a> Entry<'a> {
    /// Returns the entries in the order in which they are applied: limits before roles, and
    /// ensembles before their backups.
    pub fn all(files: &'a [File]) -> Vec<Self> {
        let mut entries = Vec::new();
        let mut add = |list: &str, items: fn(&'a File) -> Vec<Item<'a>>| {
            for file in files {
                entries.extend(items(file).into_iter().enumerate().map(|(index, item)| Self {
                    file,
                    path: format!("{list}[{index}]"),
                    item,
                }));
            }
        };
        add("policies", |file| file.content.policies.iter().map(Item::Policy).collect());
        add("bindings", |file| file.content.bindings.iter().map(Item::Binding).collect());
        add("receivers", |file| file.content.receivers.iter().map(Item::Receiver).collect());
        add("ensembles", |file| file.content.ensembles.iter().map(Item::Ensemble).collect());
        add("addresses", |file| file.content.addresses.iter().map(Item::Address).collect());
        add("shared", |file| file.content.shared.iter().map(Item::Sharing).collect());
        add("tenants", |file| file.content.tenants.iter().map(Item::Tenant).collect());
        add("backups", |file| file.content.backups.iter().map(Item::Backups).collect());
        add("schedules", |file| file.content.schedules.iter().map(Item::Schedule).collect());
        add("moves", |file| file.content.moves.iter().map(Item::Move).collect());
        entries
    }

    /// Returns the file, line and path of one of its fields, or of the entry if `field` is empty.
    pub fn locate(&self, field: &str) -> String {
        self.file.locate(format!("{}.{field}", self.path).trim_end_matches('.'))
    }

    pub const fn as_ensemble(&self) -> Option<&'a Ensemble> {
        if let Item::Ensemble(ensemble) = self.item { Some(ensemble) } else { None }
    }

    /// Returns what applying it would change, or fails as that would.
    pub async fn plan(&self, cx: &Context<'_>) -> Result<Vec<Difference>> {
        match self.item {
            Item::Policy(policy) => plan_policy(cx, policy).await,
            Item::Binding(binding) => binding::plan(cx, binding).await,
            Item::Receiver(receiver) => receiver::plan(cx.client, self.file, receiver).await,
            Item::Ensemble(ensemble) => ensemble::plan(cx, ensemble).await,
            Item::Address(address) => address::plan(cx.client, self.file, address).await,
            Item::Sharing(shared) => tenants::plan_sharing(cx, shared).await,
            Item::Tenant(tenant) => tenants::plan(cx, tenant).await,
            Item::Backups(backups) => backups::plan(cx, backups).await,
            Item::Schedule(schedule) => schedule::plan(cx, schedule).await,
            Item::Move(declared) => moves::plan(cx, declared).await,
        }
    }

    pub async fn apply(&self, cx: &Context<'_>, differs: bool) -> Result<Outcome> {
        match self.item {
            // An ensemble can match while the operation of an earlier apply is still running.
            Item::Ensemble(ensemble) if differs || cx.should_wait => {
                ensemble::apply(cx, ensemble).await
            }
            Item::Policy(policy) if differs => apply_policy(cx, policy).await,
            Item::Binding(binding) if differs => binding::apply(cx.client, binding).await,
            Item::Receiver(receiver) if differs => {
                receiver::apply(cx.client, self.file, receiver).await
            }
            Item::Address(address) if differs => {
                address::apply(cx.client, self.file, address).await
            }
            Item::Sharing(shared) if differs => tenants::apply_sharing(cx, shared).await,
            Item::Tenant(tenant) if differs => tenants::apply(cx, tenant).await,
            Item::Backups(backups) if differs => backups::apply(cx, backups).await,
            Item::Schedule(schedule) if differs => schedule::apply(cx, schedule).await,
            Item::Move(declared) if differs => moves::apply(cx, declared).await,
            _ => Ok(Outcome::Unchanged),
        }
    }
}

/// Returns whether the file has an ensemble of any kind with this name.
fn declares(file: &File, name: &str) -> bool {
    let content = &file.content;
    content.tenants.iter().any(|entry| full_name(&entry.name).is_ok_and(|tenant| tenant == name))
        || content.ensembles.iter().any(|entry| entry.name == name)
        || content.addresses.iter().any(|entry| entry.name == name)
}

fn normalize_scope(scope: &str) -> String {
    match scope.parse::<Scope>() {
        Ok(parsed) => String::from(parsed),
        Err(_) => scope.to_owned(),
    }
}

/// Names what the entry declares. Two entries for the same thing have the same name.
impl fmt::Display for Entry<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.item {
            Item::Policy(policy) => write!(f, "policy {}", normalize_scope(&policy.scope)),
            Item::Binding(Binding { account, group, role, scope }) => {
                let group = group.as_ref().map(|group| format!("group:{}", group.trim()));
                let name = group
                    .or_else(|| account.as_ref().map(|account| account.trim().to_lowercase()))
                    .unwrap_or_default();
                write!(f, "binding {name} as {role} of {}", normalize_scope(scope))
            }
            Item::Receiver(receiver) => write!(f, "receiver {}", receiver.name.trim()),
            Item::Ensemble(ensemble) => write!(f, "ensemble {}", ensemble.name),
            Item::Address(address) => write!(f, "address {}", address.name),
            Item::Sharing(shared) => write!(f, "shared {}", shared.ensemble),
            Item::Tenant(tenant) => write!(
                f,
                "tenant {}",
                full_name(&tenant.name).unwrap_or_else(|_| tenant.name.clone())
            ),
            Item::Backups(backups) => write!(f, "backups {}", backups.ensemble),
            Item::Move(declared) => write!(f, "move {}", declared.ensemble),
            Item::Schedule(schedule) => write!(f, "schedule {}", schedule.ensemble),
        }
    }
}

async fn plan_policy(cx: &Context<'_>, policy: &Policy) -> Result<Vec<Difference>> {
    // A team can keep a copy of its policy in its files, although it lacks permission to preview a
    // change. If the read fails, the policy is new or the preview reports the cause.
    let stored = cx.client.get::<StoredPolicy>(&["policy"], &[("scope", &policy.scope)]).await;
    if stored.is_ok_and(|stored| stored.policy == *policy) {
        return Ok(Vec::new());
    }
    let preview: PolicyPreview = cx.client.post(&["policies", "preview"], &[], policy).await?;
    if preview.unchanged {
        return Ok(Vec::new());
    }
    let fields = preview
        .differences
        .into_iter()
        .map(|change| Difference::field(change.field, change.before, change.after));
    Ok(fields.chain(preview.effects.into_iter().map(Difference::note)).collect())
}

async fn apply_policy(cx: &Context<'_>, policy: &Policy) -> Result<Outcome> {
    // The file is the source of truth, so it replaces whatever revision is stored.
    let body = SavePolicy { policy: policy.clone(), revision: None, reason: cx.reason.to_owned() };
    cx.client.put::<StoredPolicy>(&["policy"], &[("scope", &policy.scope)], &body).await?;
    Ok(Outcome::Applied)
}

/// A changed field, or a consequence of the change.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Difference {
    Field { field: String, before: String, after: String },
    Note { note: String },
}

impl Difference {
    /// An empty value stands for an unset one.
    pub fn field(field: impl Into<String>, before: impl ToString, after: impl ToString) -> Self {
        Self::Field { field: field.into(), before: before.to_string(), after: after.to_string() }
    }

    pub fn note(note: impl Into<String>) -> Self {
        Self::Note { note: note.into() }
    }
}

fn one_line(value: &str) -> String {
    if value.is_empty() { "(none)".to_owned() } else { value.replace('\n', ", ") }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Field { field, before, after } => {
                write!(f, "{field}: {} -> {}", one_line(before), one_line(after))
            }
            Self::Note { note } => write!(f, "# {note}"),
        }
    }
}

/// How far an entry got, most complete first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    Unchanged,
    Applied,
    /// Its last operation is running.
    Started,
    /// Changes remain, which can only start after an operation has ended.
    Deferred,
    Requested,
}

impl Outcome {
    pub const fn key(self) -> &'static str {
        match self {
            Self::Unchanged => "unchanged",
            Self::Applied => "applied",
            Self::Started => "started",
            Self::Deferred => "deferred",
            Self::Requested => "requested",
        }
    }
}

pub type Result<T> = std::result::Result<T, EntryError>;

#[derive(Debug)]
pub struct EntryError {
    /// The path within the entry. Empty if no single field is the cause.
    pub field: String,
    pub failure: Failure,
}

impl EntryError {
    pub fn new(field: impl Into<String>, message: impl Into<String>) -> Self {
        Self { field: field.into(), failure: Failure::Blocked(message.into()) }
    }

    /// Returns `false` if the server or the token is the cause, so that every other entry would
    /// fail too.
    pub fn concerns_entry(&self) -> bool {
        match &self.failure {
            Failure::Refused(problem) => !matches!(problem.status, 401 | 429 | 500..),
            failure => matches!(failure, Failure::Blocked(_) | Failure::Usage(_)),
        }
    }

    pub fn message(&self) -> String {
        match &self.failure {
            Failure::Refused(problem) => {
                format!("{}. {}", problem.title.trim_end_matches('.'), problem.detail)
            }
            failure => failure.to_string(),
        }
    }
}

impl From<Failure> for EntryError {
    fn from(failure: Failure) -> Self {
        let field =
            if let Failure::Refused(problem) = &failure { problem.field.clone() } else { None };
        Self { field: field.unwrap_or_default(), failure }
    }
}
