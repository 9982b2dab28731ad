//! Rules for OIDC groups, and the users who have signed in through OIDC.

use menagerie_model::access::{AccountId, GroupRule, GroupRuleId, OidcUser};
use sqlx::types::Uuid;

use super::parse_binding;
use crate::{Result, Store, error::run_query, sanitize_text};

/// The number of most recently seen users to list. Others are found by searching for a name or
/// group.
const PAGE_SIZE: i64 = 50;

impl Store {
    /// Lists all rules, sorted by group.
    pub async fn group_rules(&self) -> Result<Vec<GroupRule>> {
        self.select_group_rules(None).await
    }

    /// Returns one rule, even if others can't be read.
    pub async fn group_rule(&self, id: Uuid) -> Result<Option<GroupRule>> {
        Ok(self.select_group_rules(Some(id)).await?.pop())
    }

    async fn select_group_rules(&self, only_id: Option<Uuid>) -> Result<Vec<GroupRule>> {
        let rows = sqlx::query!(
            "select id, group_name, role, cluster, namespace, ensemble, path, in_force
             from group_rule
             where $1::uuid is null or id = $1 order by lower(group_name), id",
            only_id,
        );
        let rows = run_query("read the group rules", rows.fetch_all(&self.pool)).await?;
        let rules = rows.into_iter().map(|row| {
            let binding =
                parse_binding(row.role, [row.cluster, row.namespace, row.ensemble], row.path);
            Ok(GroupRule {
                id: GroupRuleId(row.id.to_string()),
                group: row.group_name,
                binding: self.unreadable.check("group_rule", row.id, binding)?,
                enforced: row.in_force,
                removable: false,
            })
        });
        rules.collect()
    }

    /// Lists the OIDC users whose name or groups match `search`, most recently seen first. Also
    /// returns the number of matches.
    pub async fn oidc_users(&self, search: &str) -> Result<(Vec<OidcUser>, u32)> {
        let rows = sqlx::query!(
            r#"select a.id, a.name, i.groups, i.claims, i.seen_at, count(*) over () as "matched!"
               from identity i join account a on a.id = i.account
               where position($1 in lower(a.name)) > 0 or exists (select from unnest(i.groups) as g
                 where position($1 in lower(g)) > 0)
               order by i.seen_at desc limit $2"#,
            sanitize_text(&search.trim().to_lowercase(), 100),
            PAGE_SIZE,
        );
        let rows = run_query("read the OIDC users", rows.fetch_all(&self.pool)).await?;
        let matched = rows.first().map_or(0, |row| row.matched as u32);
        let pretty_json =
            |claims: serde_json::Value| serde_json::to_string_pretty(&claims).unwrap_or_default();
        let users = rows.into_iter().map(|row| OidcUser {
            account: AccountId(row.id.to_string()),
            name: row.name,
            groups: row.groups,
            claims: pretty_json(row.claims),
            seen_at: row.seen_at.into(),
        });
        Ok((users.collect(), matched))
    }
}
