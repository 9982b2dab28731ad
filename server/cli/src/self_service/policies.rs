//! The commands that manage policies and onboard a team.

use std::collections::BTreeMap;

use clap::{Args, Subcommand};
use menagerie_model::{
    IntoEnumIterator,
    actions::create::Preset,
    form_field::{FieldError, InvalidField},
    self_service::policy::{self, PolicyField},
};
use menagerie_view::self_service::policy_form::{PolicyForm, parse_rule};
use menagerie_wire::{
    NewTeam, OnboardedTeam, Policy, PolicyPreview, SavePolicy, StoredPolicy, TeamPreview,
    language::messages,
};

use crate::{
    Failure, Output,
    client::ApiClient,
    declared::{none_if, to_yaml},
    run::{fetch_all, show, show_list},
    table::{or_dash, table},
    words,
};

/// List, show, change or delete policies.
#[derive(Subcommand, Debug)]
pub enum Policies {
    /// List the policies that the token can see.
    List,
    /// Show the policy of a scope.
    Get {
        /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`.
        scope: String,
    },
    /// Change fields of a policy, or create it. The other fields keep their values.
    Set(PolicyEdit),
    /// Delete the policy of a scope.
    Delete {
        /// The policy's scope.
        scope: String,
        /// Recorded in the audit.
        #[arg(long, default_value = "")]
        reason: String,
    },
}

#[derive(Args, Debug)]
pub struct PolicyEdit {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`.
    scope: String,
    /// Such as `team=Checkout`, `ceilings.memory=36Gi`, `rules.restart=needs_approval` or
    /// `windows="Sat 02:00-06:00"`.
    ///
    /// Repeat a field for each entry of its list. An empty value clears a field.
    #[arg(value_name = "FIELD=VALUE", value_parser = parse_pair, required = true)]
    fields: Vec<(String, String)>,
    /// Recorded in the audit.
    #[arg(long, default_value = "")]
    reason: String,
    /// Show what would change, without changing it.
    #[arg(long)]
    dry_run: bool,
}

#[derive(Args, Debug)]
pub struct Onboard {
    #[command(flatten)]
    policy: PolicyEdit,
    /// A role in the scope, such as `approver=mei` or `operator=group:checkout`. Can be repeated.
    #[arg(long = "role", value_name = "ROLE=NAME", value_parser = parse_pair, required = true)]
    roles: Vec<(String, String)>,
    /// Create a user for each name that has no account, and print the passwords.
    #[arg(long)]
    create_accounts: bool,
}

fn parse_pair(text: &str) -> Result<(String, String), &'static str> {
    text.split_once('=')
        .map(|(key, value)| (key.to_owned(), value.to_owned()))
        .ok_or("`=` is missing")
}

fn group_by_key(pairs: &[(String, String)]) -> BTreeMap<String, Vec<String>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for (key, value) in pairs {
        groups.entry(key.clone()).or_default().push(value.clone());
    }
    groups
}

impl Policies {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        match self {
            Self::List => {
                show_list(output, fetch_all(client, &["policies"], &[]).await?, list_table)
            }
            Self::Get { scope } => {
                show(output, &client.get(&["policy"], &[("scope", scope)]).await?, policy_table)
            }
            Self::Set(edit) => edit.save(client, output).await,
            Self::Delete { scope, reason } => {
                client.delete(&["policy"], &[("scope", scope), ("reason", reason)]).await
            }
        }
    }
}

impl Onboard {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let team = NewTeam {
            policy: self.policy.apply_to(None)?,
            roles: group_by_key(&self.roles),
            create_accounts: self.create_accounts,
            reason: self.policy.reason.clone(),
        };
        if self.policy.dry_run {
            return show(
                output,
                &client.post(&["teams", "preview"], &[], &team).await?,
                team_preview,
            );
        }
        show(output, &client.post(&["teams"], &[], &team).await?, onboarded)
    }
}

impl PolicyEdit {
    async fn save(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let query = [("scope", self.scope.as_str())];
        let stored: Option<StoredPolicy> =
            none_if("no_policy", client.get(&["policy"], &query).await)?;
        let revision =
            stored.as_ref().map_or(policy::StoredPolicy::ABSENT, |stored| stored.revision);
        let policy = self.apply_to(stored.map(|stored| stored.policy))?;
        if self.dry_run {
            return show(
                output,
                &client.post(&["policies", "preview"], &[], &policy).await?,
                preview_table,
            );
        }
        let body = SavePolicy { policy, revision: Some(revision), reason: self.reason.clone() };
        show(output, &client.put(&["policy"], &query, &body).await?, policy_table)
    }

    /// Enters the fields into the editor's form, so that values are written as on the page.
    fn apply_to(&self, current: Option<Policy>) -> Result<Policy, Failure> {
        let current = current
            .unwrap_or_else(|| Policy { scope: self.scope.clone(), ..Policy::default() })
            .parse()
            .map_err(usage_error)?;
        let mut form = PolicyForm::new(&current, policy::StoredPolicy::ABSENT);
        for (path, values) in group_by_key(&self.fields) {
            enter(&mut form, &path, &values.join("\n"))?;
        }
        let (policy, errors) = form.parse(current.scope);
        match errors.into_iter().next() {
            Some(error) => Err(usage_error(error)),
            None => Ok(policy.into()),
        }
    }
}

fn enter(form: &mut PolicyForm, path: &str, text: &str) -> Result<(), Failure> {
    if let Some(action) = path.strip_prefix("rules.") {
        let rule = if text.is_empty() { "free" } else { text };
        let (action, rule) = parse_rule(action, rule).map_err(usage_error)?;
        form.set(action.into_str(), rule.into_str());
        return Ok(());
    }
    match plain_fields().find(|field| Policy::path_of(*field) == path) {
        Some(PolicyField::Presets) => {
            let keys: Vec<&str> =
                text.split([',', '\n']).map(str::trim).filter(|key| !key.is_empty()).collect();
            if let Some(&unknown) =
                keys.iter().find(|key| !Preset::iter().any(|preset| preset.into_str() == **key))
            {
                return Err(usage_error(
                    PolicyField::Presets
                        .invalid(FieldError::NotOffered { value: unknown.to_owned() }),
                ));
            }
            for preset in Preset::iter() {
                form.set(
                    preset.into_str(),
                    if keys.contains(&preset.into_str()) { "yes" } else { "" },
                );
            }
        }
        Some(field) => form.set(field.into_str(), text),
        None => {
            let known: Vec<&str> = plain_fields().map(Policy::path_of).collect();
            return Err(Failure::Usage(format!(
                "a policy has no field `{path}`: use {} or rules.ACTION",
                known.join(", ")
            )));
        }
    }
    Ok(())
}

fn plain_fields() -> impl Iterator<Item = PolicyField> {
    PolicyField::iter().filter(|field| *field != PolicyField::Rules)
}

fn usage_error(InvalidField { field, error }: InvalidField) -> Failure {
    Failure::Usage(format!(
        "{}: {}",
        (messages().problem.field)(field),
        (messages().problem.field_error)(field, &error)
    ))
}

fn list_table(items: &[StoredPolicy]) -> String {
    let mut table = table(&["SCOPE", "TEAM", "CONTACT", "CHANGED", "BY"]);
    let optional = |text: &str| or_dash((!text.is_empty()).then_some(text));
    for StoredPolicy { policy, updated_at, updated_by, .. } in items {
        table.add_row([
            &policy.scope,
            &optional(&policy.team),
            &optional(&policy.contact),
            &words::ago(*updated_at),
            updated_by,
        ]);
    }
    table.trim_fmt()
}

fn policy_table(
    StoredPolicy { policy, revision, updated_by, updated_at }: &StoredPolicy,
) -> String {
    let fields = to_yaml(policy);
    format!("# revision {revision}, saved by {updated_by} at {updated_at}\n{fields}")
}

fn preview_table(preview: &PolicyPreview) -> String {
    if preview.unchanged {
        return messages().policy_editor.unchanged.to_owned();
    }
    let mut table = table(&["FIELD", "BEFORE", "AFTER"]);
    for difference in &preview.differences {
        table.add_row([&difference.field, &difference.before, &difference.after]);
    }
    format!("{}\n\n{}", table.trim_fmt(), preview.effects.join("\n"))
}

fn team_preview(team: &TeamPreview) -> String {
    let mut lines = vec![preview_table(&team.preview)];
    lines.extend(team.new_accounts.iter().map(|name| format!("new user: {name}")));
    lines.extend(team.warnings.iter().map(|warning| format!("warning: {warning}")));
    lines.join("\n")
}

fn onboarded(team: &OnboardedTeam) -> String {
    let mut lines = vec![(messages().onboarding.done)(&team.stored.policy.team)];
    lines.extend(
        team.passwords
            .iter()
            .flatten()
            .map(|(name, password)| format!("password of {name}, shown only once: {password}")),
    );
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn edit(current: Option<Policy>, fields: &[&str]) -> Result<Policy, Failure> {
        let fields = fields.iter().map(|field| parse_pair(field).unwrap()).collect();
        PolicyEdit { scope: "alpha".into(), fields, reason: String::new(), dry_run: false }
            .apply_to(current)
    }

    #[test]
    fn set_changes_only_the_named_fields() {
        let first = edit(
            None,
            &[
                "presets=production",
                "pods.labels=a=b",
                "pods.labels=c",
                "ceilings.cpu=4",
                "rules.stop=forbidden",
            ],
        )
        .unwrap();
        let second =
            edit(Some(first), &["ceilings.cpu=", "rules.stop=", "pods.tolerations=-"]).unwrap();
        let pods = json!({"labels": ["a=b", "c"], "tolerations": []});
        assert_eq!(
            json!(second),
            json!({"scope": "alpha", "presets": ["production"], "pods": pods, "timeZone": "UTC"})
        );
    }

    #[test]
    fn set_rejects_mistyped_fields_and_values() {
        for field in [
            "memory=1Gi",
            "rules=stop",
            "rules.team=free",
            "rules.stop=no",
            "presets=prod",
            "ceilings.members=many",
        ] {
            assert!(matches!(edit(None, &[field]), Err(Failure::Usage(_))), "{field}");
        }
    }
}
