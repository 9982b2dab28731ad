//! Rules that grant roles to OIDC groups. As with role bindings, administrators manage them within their own scopes.

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{Binding, CompanyPage, CompanyQuery, GroupRule, GroupRuleForm, GroupRuleId, Provider, Verb},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AccessChange;
use serde_json::{Value, json};
use uuid::Uuid;

use super::{Services, check};

impl Services {
    /// Loads the OIDC page: the provider's status, the group rules and the users who signed in through it.
    pub async fn get_company(&self, cx: &OpContext, query: &CompanyQuery) -> Result<CompanyPage> {
        cx.authorize_somewhere(Verb::Admin)?;
        let can_manage = cx.rights().may_everywhere(Verb::Admin);
        let provider = self.accounts.company().map(|company| Provider {
            issuer: company.config().issuer.clone(),
            groups_claim: company.config().groups_claim.clone(),
            trouble: company.trouble(),
        });
        let (people, matched) = if can_manage { self.store.company_people(&query.q).await? } else { Default::default() };
        Ok(CompanyPage {
            provider,
            rules: self.list_group_rules(cx).await?,
            people,
            matched,
            scopes: self.scopes_for(cx, Verb::View),
            can_manage,
            now: self.clock.now(),
        })
    }

    /// Lists the rules within the scopes that the caller administers.
    pub async fn list_group_rules(&self, cx: &OpContext) -> Result<Vec<GroupRule>> {
        cx.authorize_somewhere(Verb::Admin)?;
        let rights = cx.rights();
        let rules = self.store.group_rules().await?.into_iter().filter(|rule| rights.may_within(Verb::Admin, &rule.binding.scope));
        Ok(rules.map(|rule| GroupRule { removable: true, ..rule }).collect())
    }

    /// Adds a rule. It grants nothing until it is enabled.
    pub async fn add_group_rule(&self, cx: &OpContext, form: &GroupRuleForm) -> Result<GroupRuleId> {
        cx.authorize_somewhere(Verb::Admin)?;
        let group = check::group(&form.group)?;
        let binding = check::binding(&form.role, &form.scope)?;
        cx.authorize_within(Verb::Admin, &binding.scope)?;
        let id = Uuid::now_v7();
        let after = told(&group, &binding, false);
        let change = AccessChange::AddRule { id, group, binding };
        self.change_access(cx, AuditAction::BindRole, &change, (None, Some(after))).await?;
        Ok(GroupRuleId(id.to_string()))
    }

    /// Enables or disables a rule. Writes and audits nothing if the rule is already in that state.
    pub async fn enforce_group_rule(&self, cx: &OpContext, id: &GroupRuleId, in_force: bool) -> Result<()> {
        let (id, rule) = self.group_rule(cx, id).await?;
        if rule.in_force == in_force {
            return Ok(());
        }
        let action = if in_force { AuditAction::BindRole } else { AuditAction::UnbindRole };
        let told = |in_force| Some(told(&rule.group, &rule.binding, in_force));
        self.change_access(cx, action, &AccessChange::EnforceRule { id, in_force }, (told(rule.in_force), told(in_force))).await
    }

    pub async fn remove_group_rule(&self, cx: &OpContext, id: &GroupRuleId) -> Result<()> {
        let (id, rule) = self.group_rule(cx, id).await?;
        self.change_access(
            cx,
            AuditAction::UnbindRole,
            &AccessChange::RemoveRule { id },
            (Some(told(&rule.group, &rule.binding, rule.in_force)), None),
        )
        .await
    }

    async fn group_rule(&self, cx: &OpContext, id: &GroupRuleId) -> Result<(Uuid, GroupRule)> {
        cx.authorize_somewhere(Verb::Admin)?;
        let id = check::id(&id.0, AppError::NoSuchGrant)?;
        let rule = self.store.group_rule(id).await?.ok_or_else(|| Error::new(AppError::NoSuchGrant, "could not find a rule"))?;
        cx.authorize_within(Verb::Admin, &rule.binding.scope)?;
        Ok((id, rule))
    }
}

fn told(group: &str, binding: &Binding, in_force: bool) -> Value {
    json!({ "group": group, "role": binding.role, "scope": binding.scope, "in_force": in_force })
}
