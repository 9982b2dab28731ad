//! Tells which tokens will lose permissions when their owner's OIDC groups expire.

use menagerie_core::error::Result;
use menagerie_model::{
    Timestamp,
    access::{Rights, TokenRow},
    timestamp::HOUR,
};
use menagerie_store::GroupMember;
use uuid::Uuid;

use super::Accounts;
use crate::boxed;

impl Accounts {
    /// Returns how long groups count after the provider has confirmed them, which outlasts one
    /// missed renewal. `None` without OIDC.
    pub(super) fn groups_valid_ms(&self) -> Option<i64> {
        let config = self.oidc()?.config();
        let configured_ms = i64::from(config.groups_valid_hours) * HOUR;
        let renewal_ms = i64::from(config.renew_s) * 1_000;
        Some(configured_ms.max(2 * renewal_ms))
    }

    /// Lists the tokens of one account or of all, each with the time at which it loses roles from
    /// groups.
    pub(crate) async fn list_tokens(&self, account: Option<Uuid>) -> Result<Vec<TokenRow>> {
        let now = self.clock.now();
        let mut tokens = self.store.list_tokens(account, now).await?;
        let Some(valid_ms) = self.groups_valid_ms() else { return Ok(tokens) };
        for member in self.store.group_members_with_tokens(account, now).await? {
            let owner = member.account.to_string();
            let end = member.confirmed_at.plus_ms(valid_ms);
            for token in tokens
                .iter_mut()
                .filter(|token| token.account.0 == owner && loses_roles_at(token, &member, end))
            {
                token.group_roles_end_at = Some(end);
            }
        }
        Ok(tokens)
    }

    /// Lists the tokens that still have roles from groups only because their validity counts from
    /// the upgrade.
    #[boxed]
    pub async fn tokens_expiring_after_upgrade(&self) -> Result<Vec<TokenRow>> {
        let members = self.store.group_members_with_tokens(None, self.clock.now()).await?;
        let mut tokens = Vec::new();
        for member in members
            .iter()
            .filter(|member| member.is_absent_since_upgrade && !member.group_roles.is_empty())
        {
            tokens.extend(
                self.list_tokens(Some(member.account))
                    .await?
                    .into_iter()
                    .filter(|token| token.group_roles_end_at.is_some()),
            );
        }
        Ok(tokens)
    }
}

fn loses_roles_at(token: &TokenRow, owner: &GroupMember, at: Timestamp) -> bool {
    let from_groups = Rights::new(owner.group_roles.clone()).with_limit(Some(token.limit.clone()));
    token.revoked_at.is_none()
        && token.expires_at > at
        && from_groups.exceeds(&Rights::new(owner.own_roles.clone()))
}
