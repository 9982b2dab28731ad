//! Onboards a team: creates its users, grants its roles and saves its policy, all or nothing.
//!
//! It takes the same permissions, and writes the same audit rows, as doing each of these by itself.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{ANY_GROUP, AccountKind, Binding, GroupRule, Role, Scope},
    audit::AuditAction,
    error::AppError,
    form_field::Field,
    self_service::onboarding::OnboardingError,
};
use menagerie_store::{AccessChange, AuditIntent};
use menagerie_view::{
    access::one_time_secret::OneTimeSecret,
    self_service::onboarding::{Grant, Grantee, NewTeam, OnboardedTeam, TeamPreview, TeamWarning},
};
use secrecy::SecretString;
use serde_json::{Value, json};
use uuid::Uuid;

use super::PolicyService;
use crate::{
    access::secret,
    boxed,
    input::{invalid, validate_optional_reason},
};

/// A team's grants without repetitions, with their accounts looked up.
#[derive(Default)]
struct Roster {
    new_users: Vec<Account>,
    accounts: Vec<(Account, Role)>,
    groups: Vec<(String, Role)>,
}

#[derive(Clone, PartialEq)]
struct Account {
    id: Uuid,
    name: String,
}

impl PolicyService {
    /// Returns what [`Self::onboard_team`] would do, or fails as it would.
    #[boxed]
    pub async fn preview_team(&self, cx: &RequestContext, team: &NewTeam) -> Result<TeamPreview> {
        let policy = self.prepare_policy(cx, team.policy.clone())?;
        let roster = self.check_team(cx, team).await?;
        let mut warnings = Vec::new();
        if team.lacks_approver() {
            warnings.push(TeamWarning::NoApprover);
        }
        if !roster.groups.is_empty() && self.accounts.oidc().is_none() {
            warnings.push(TeamWarning::GroupsWithoutOidc);
        }
        if roster.groups.iter().any(|(group, _)| group == ANY_GROUP) {
            warnings.push(TeamWarning::AllOidcUsers);
        }
        let policy = self.preview_policy(cx, policy).await?;
        let accounts = roster
            .accounts
            .into_iter()
            .map(|(account, role)| Grant { grantee: Grantee::Account(account.name), role });
        let groups = roster
            .groups
            .into_iter()
            .map(|(group, role)| Grant { grantee: Grantee::Group(group), role });
        Ok(TeamPreview {
            policy,
            grants: accounts.chain(groups).collect(),
            new_accounts: roster.new_users.into_iter().map(|user| user.name).collect(),
            warnings,
        })
    }

    /// Onboards a team into a scope that has no policy. The passwords of new users are returned
    /// only once.
    #[boxed]
    pub async fn onboard_team(
        &self,
        cx: &RequestContext,
        team: &NewTeam,
        reason: &str,
    ) -> Result<OnboardedTeam> {
        let policy = self.prepare_policy(cx, team.policy.clone())?;
        let roster = self.check_team(cx, team).await?;
        let reason = validate_optional_reason(reason)?;
        let intent =
            self.policy_intent(cx, AuditAction::SetPolicy, &policy.scope).with_reason(reason);

        let mut batch = Batch { scope: &policy.scope, intent: &intent, changes: Vec::new() };
        let mut passwords = Vec::new();
        for user in roster.new_users {
            let password = secret::generate_password();
            let hash = self.accounts.hash_password(SecretString::from(password.clone())).await?;
            passwords.push(OneTimeSecret { name: user.name.clone(), secret: password });
            batch.add_user(user, hash, cx.account());
        }
        for (account, role) in &roster.accounts {
            batch.bind(account, *role);
        }
        let rules =
            if roster.groups.is_empty() { Vec::new() } else { self.store.group_rules().await? };
        for (group, role) in &roster.groups {
            batch.enforce_rule(group, *role, &rules)?;
        }

        let stored = self.store.onboard_team(&batch.changes, &policy, &intent).await?;
        let policy = stored.ok_or_else(|| {
            Error::new(AppError::Changed, "could not onboard a team: a concurrent change conflicts")
        })?;
        self.accounts.refresh_after_commit().await;
        Ok(OnboardedTeam { policy, passwords })
    }

    /// Validates a team for a caller who may set its policy, and so may also grant roles in its
    /// scope.
    async fn check_team(&self, cx: &RequestContext, team: &NewTeam) -> Result<Roster> {
        if let Some(error) = team.errors().into_iter().next() {
            return Err(error.into());
        }
        if self.get_policy(cx, &team.policy.scope).await?.is_some() {
            return Err(invalid(Field::Scope, OnboardingError::PolicyExists.into()));
        }
        let mut roster = Roster::default();
        for grant in &team.grants {
            match &grant.grantee {
                Grantee::Group(name) => push_once(&mut roster.groups, (name.clone(), grant.role)),
                Grantee::Account(name) => {
                    let account = match self.find_grantee(grant, name).await? {
                        Some(account) => account,
                        None if team.create_accounts => roster.new_user(name),
                        None => {
                            return Err(grant
                                .invalid(OnboardingError::UnknownAccount { name: name.clone() })
                                .into());
                        }
                    };
                    push_once(&mut roster.accounts, (account, grant.role));
                }
            }
        }
        if !roster.new_users.is_empty() {
            cx.authorize_grant(&Scope::Everything)?;
        }
        Ok(roster)
    }

    /// Finds an account, and fails if it couldn't use the role.
    async fn find_grantee(&self, grant: &Grant, name: &str) -> Result<Option<Account>> {
        let Some(account) = self.store.account_by_name(name).await? else { return Ok(None) };
        let name = account.name;
        if account.is_disabled {
            return Err(grant.invalid(OnboardingError::DisabledAccount { name }).into());
        }
        if account.is_service && grant.role == Role::Approver {
            return Err(grant.invalid(OnboardingError::ServiceAccountApprover { name }).into());
        }
        Ok(Some(Account { id: account.id, name }))
    }
}

impl Roster {
    /// Returns the user to create for a name. Names that differ only in case are one user.
    fn new_user(&mut self, name: &str) -> Account {
        let listed =
            self.new_users.iter().find(|user| user.name.to_lowercase() == name.to_lowercase());
        let user = listed
            .cloned()
            .unwrap_or_else(|| Account { id: Uuid::now_v7(), name: name.to_owned() });
        push_once(&mut self.new_users, user.clone());
        user
    }
}

fn push_once<T: PartialEq>(items: &mut Vec<T>, item: T) {
    if !items.contains(&item) {
        items.push(item);
    }
}

/// The access changes of one onboarding, each with its audit row.
struct Batch<'a> {
    scope: &'a Scope,
    /// Gives every row its actor, time and reason.
    intent: &'a AuditIntent,
    changes: Vec<(AccessChange, AuditIntent)>,
}

impl Batch<'_> {
    fn add_user(&mut self, Account { id, name }: Account, password_hash: String, creator: Uuid) {
        let kind = AccountKind::User;
        let after = json!({ "account": name, "kind": kind, "binding": null });
        let change = AccessChange::AddAccount {
            id,
            name,
            kind,
            password_hash: Some(password_hash),
            binding: None,
            created_by: Some(creator),
        };
        self.push(change, AuditAction::AddAccount, None, after);
    }

    fn bind(&mut self, account: &Account, role: Role) {
        let after = json!({ "account": account.name, "role": role, "scope": self.scope });
        let binding = Binding { role, scope: self.scope.clone() };
        self.push(
            AccessChange::Bind { id: Uuid::now_v7(), account: account.id, binding },
            AuditAction::BindRole,
            None,
            after,
        );
    }

    /// Enforces the group's rule, after adding it unless it is one of `rules`.
    fn enforce_rule(&mut self, group: &str, role: Role, rules: &[GroupRule]) -> Result<()> {
        let scope = self.scope;
        let binding = Binding { role, scope: scope.clone() };
        let describe = |is_enforced: bool| {
            json!({
                "group": group,
                "role": role,
                "scope": scope,
                "in_force": is_enforced,
            })
        };
        let id = match rules.iter().find(|rule| rule.group == group && rule.binding == binding) {
            Some(rule) if rule.enforced => return Ok(()),
            Some(rule) => Uuid::parse_str(&rule.id.0).map_err(|error| {
                Error::internal("could not read a rule's ID").with_source(error)
            })?,
            None => {
                let id = Uuid::now_v7();
                self.push(
                    AccessChange::AddRule { id, group: group.to_owned(), binding },
                    AuditAction::BindRole,
                    None,
                    describe(false),
                );
                id
            }
        };
        self.push(
            AccessChange::SetRuleEnabled { id, is_enabled: true },
            AuditAction::BindRole,
            Some(describe(false)),
            describe(true),
        );
        Ok(())
    }

    fn push(
        &mut self,
        change: AccessChange,
        action: AuditAction,
        before: Option<Value>,
        after: Value,
    ) {
        let intent = AuditIntent { action, ensemble: None, ..self.intent.clone() };
        self.changes.push((change, intent.with_change(before, Some(after))));
    }
}
