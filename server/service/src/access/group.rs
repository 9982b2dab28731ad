//! Rules that grant roles to OIDC groups. As with role bindings, administrators manage them within
//! their own scopes.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{Binding, GroupRule, GroupRuleId, Verb},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AccessChange;
use menagerie_view::access::oidc::{GroupRuleForm, OidcPage, OidcQuery, Provider};
use serde_json::{Value, json};
use uuid::Uuid;

use super::{AccessService, validate};
use crate::boxed;

impl AccessService {
    /// Loads the OIDC page: the provider's status, the group rules and the users who signed in
    /// through it.
    #[boxed]
    pub async fn get_oidc(&self, cx: &RequestContext, query: &OidcQuery) -> Result<OidcPage> {
        cx.authorize_somewhere(Verb::Admin)?;
        let can_manage = cx.rights().may_everywhere(Verb::Admin);
        let provider = self.accounts.oidc().map(|oidc| Provider {
            issuer: oidc.config().issuer.clone(),
            groups_claim: oidc.config().groups_claim.clone(),
            failure: oidc.last_failure(),
        });
        let (users, matched) =
            if can_manage { self.store.oidc_users(&query.q).await? } else { Default::default() };
        Ok(OidcPage {
            provider,
            rules: self.list_group_rules(cx).await?,
            users,
            matched,
            scopes: self.scopes_for(cx, Verb::View),
            can_manage,
            now: self.clock.now(),
        })
    }

    /// Lists the rules within the scopes that the caller administers.
    #[boxed]
    pub async fn list_group_rules(&self, cx: &RequestContext) -> Result<Vec<GroupRule>> {
        cx.authorize_somewhere(Verb::Admin)?;
        let rights = cx.rights();
        let rules = self
            .store
            .group_rules()
            .await?
            .into_iter()
            .filter(|rule| rights.may_within(Verb::Admin, &rule.binding.scope));
        Ok(rules.map(|rule| GroupRule { removable: true, ..rule }).collect())
    }

    /// Adds a rule. It grants nothing until it is enabled.
    #[boxed]
    pub async fn add_group_rule(
        &self,
        cx: &RequestContext,
        form: &GroupRuleForm,
    ) -> Result<GroupRuleId> {
        cx.authorize_somewhere(Verb::Admin)?;
        let group = validate::group(&form.group)?;
        let binding = validate::binding(&form.role, &form.scope)?;
        cx.authorize_grant(&binding.scope)?;
        let id = Uuid::now_v7();
        let after = audit_json(&group, &binding, false);
        let change = AccessChange::AddRule { id, group, binding };
        self.change_access(cx, AuditAction::BindRole, &change, None, Some(after)).await?;
        Ok(GroupRuleId(id.to_string()))
    }

    /// Enables or disables a rule. Writes and audits nothing if the rule is already in that state.
    #[boxed]
    pub async fn set_group_rule_enabled(
        &self,
        cx: &RequestContext,
        id: &GroupRuleId,
        is_enabled: bool,
    ) -> Result<()> {
        let (id, rule) = self.find_group_rule(cx, id).await?;
        if is_enabled {
            cx.authorize_grant(&rule.binding.scope)?;
        }
        if rule.enforced == is_enabled {
            return Ok(());
        }
        let action = if is_enabled { AuditAction::BindRole } else { AuditAction::UnbindRole };
        let before = audit_json(&rule.group, &rule.binding, rule.enforced);
        let after = audit_json(&rule.group, &rule.binding, is_enabled);
        let change = AccessChange::SetRuleEnabled { id, is_enabled };
        self.change_access(cx, action, &change, Some(before), Some(after)).await
    }

    #[boxed]
    pub async fn remove_group_rule(&self, cx: &RequestContext, id: &GroupRuleId) -> Result<()> {
        let (id, rule) = self.find_group_rule(cx, id).await?;
        self.change_access(
            cx,
            AuditAction::UnbindRole,
            &AccessChange::RemoveRule { id },
            Some(audit_json(&rule.group, &rule.binding, rule.enforced)),
            None,
        )
        .await
    }

    async fn find_group_rule(
        &self,
        cx: &RequestContext,
        id: &GroupRuleId,
    ) -> Result<(Uuid, GroupRule)> {
        cx.authorize_somewhere(Verb::Admin)?;
        let id = validate::id(&id.0, AppError::NoSuchGrant)?;
        let rule = self
            .store
            .group_rule(id)
            .await?
            .ok_or_else(|| Error::new(AppError::NoSuchGrant, "could not find a rule"))?;
        cx.authorize_within(Verb::Admin, &rule.binding.scope)?;
        Ok((id, rule))
    }
}

fn audit_json(group: &str, binding: &Binding, is_enabled: bool) -> Value {
    json!({ "group": group, "role": binding.role, "scope": binding.scope, "in_force": is_enabled })
}
