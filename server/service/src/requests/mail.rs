//! Finds who gets an e-mail about a request: those who can decide it when it is filed, and its
//! requester when it is decided or ends.

use menagerie_core::{config::ReceiverConfig, error::Result};
use menagerie_model::{
    IntoEnumIterator, Language,
    alerts::notice::{Notice, NoticeKind},
};
use menagerie_store::StoredRequest;
use uuid::Uuid;

use super::{RequestService, unverified_caller, waiting::can_decide};
use crate::boxed;

/// Stands for the accounts in subscriptions and deliveries. No receiver can have this name.
pub const ACCOUNTS_RECEIVER: &str = "(accounts)";
/// Mail servers must take 100 recipients in one message, and many take no more.
const RECIPIENTS_PER_MESSAGE: usize = 50;

impl RequestService {
    /// Returns the receivers that carry a notice to accounts, each in one language. Roles count as
    /// they are now.
    #[boxed]
    pub async fn account_receivers(&self, notice: &Notice) -> Result<Vec<ReceiverConfig>> {
        let id = notice.request.as_deref().and_then(|id| Uuid::parse_str(id).ok());
        let (Some(mail), Some(id)) = (&self.config.mail, id) else { return Ok(Vec::new()) };
        let Some(stored) = self.store.find_request(id).await? else { return Ok(Vec::new()) };
        // A replica that has just started knows no account yet.
        self.accounts.refresh().await?;
        let emails = self.store.account_emails(&self.concerned_accounts(notice, &stored)).await?;
        let mut receivers = Vec::new();
        for language in Language::iter() {
            let wanted =
                emails.iter().filter(|email| email.is_wanted && email.language == language);
            let mut addresses: Vec<String> =
                wanted.filter_map(|email| mail.check_recipient(email.address()?).ok()).collect();
            addresses.sort();
            addresses.dedup();
            receivers.extend(addresses.chunks(RECIPIENTS_PER_MESSAGE).map(|to| ReceiverConfig {
                language: Some(language.tag().into()),
                ..mail.receiver(ACCOUNTS_RECEIVER.into(), to.to_vec())
            }));
        }
        Ok(receivers)
    }

    fn concerned_accounts(&self, notice: &Notice, stored: &StoredRequest) -> Vec<Uuid> {
        let is_for_requester = match notice.kind {
            NoticeKind::Requested => {
                let approvers = self
                    .accounts
                    .deferred_contexts()
                    .filter(|cx| can_decide(cx, &cx.rights(), stored));
                return approvers.map(|cx| cx.account()).collect();
            }
            NoticeKind::Approved
            | NoticeKind::Declined
            | NoticeKind::Expired
            | NoticeKind::Outdated
            | NoticeKind::Failed => true,
            NoticeKind::Withdrawn => notice.actor != stored.request.requested_by,
            NoticeKind::Scheduled
            | NoticeKind::Started
            | NoticeKind::Done
            | NoticeKind::Overridden
            | NoticeKind::SharedEnsembleChanges => false,
        };
        match self.accounts.deferred_context(stored.requester.account, None) {
            Some(cx)
                if is_for_requester && unverified_caller(&cx, stored).may_view(&stored.request) =>
            {
                vec![cx.account()]
            }
            _ => Vec::new(),
        }
    }
}
