//! The e-mail address of each account, and whether its holder wants mail.

use menagerie_model::Language;
use sqlx::types::Uuid;

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccountEmail {
    pub account: Uuid,
    pub typed: Option<String>,
    /// The address that the OIDC provider reported last, unless it called that unverified.
    pub from_sign_in: Option<String>,
    pub is_wanted: bool,
    pub language: Language,
}

impl AccountEmail {
    pub fn address(&self) -> Option<&str> {
        self.typed.as_deref().or(self.from_sign_in.as_deref())
    }
}

impl Store {
    /// Returns the settings of those accounts that are enabled.
    pub async fn account_emails(&self, accounts: &[Uuid]) -> Result<Vec<AccountEmail>> {
        let rows = sqlx::query!(
            r#"select a.id, a.email, a.wants_email,
                 coalesce(a.email_language, i.claims ->> 'locale') as language,
                      case when i.claims ->> 'email_verified' is distinct from 'false'
                        then i.claims ->> 'email' end as from_sign_in
               from account a
               left join lateral (select claims from identity where account = a.id
                 order by seen_at desc limit 1) i on true
               where a.id = any($1) and a.disabled_at is null order by a.id"#,
            accounts,
        );
        let rows =
            run_query("read e-mail addresses", rows.fetch_all(&self.pool)).await?.into_iter();
        let emails = rows.map(|row| AccountEmail {
            account: row.id,
            typed: row.email,
            from_sign_in: row.from_sign_in,
            is_wanted: row.wants_email,
            language: row.language.as_deref().and_then(Language::from_tag).unwrap_or_default(),
        });
        Ok(emails.collect())
    }

    /// Saves what an account's holder has chosen, and writes its audit rows in the same
    /// transaction.
    pub async fn save_account_email(
        &self,
        email: &AccountEmail,
        intent: &AuditIntent,
    ) -> Result<()> {
        run_query("save an e-mail address", async {
            let mut tx = self.begin().await?;
            let update = sqlx::query!(
                "update account set email = $2, wants_email = $3, email_language = $4
                 where id = $1",
                email.account,
                email.typed,
                email.is_wanted,
                email.language.tag(),
            );
            update.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }
}
