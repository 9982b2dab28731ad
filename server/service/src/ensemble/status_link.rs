//! Status pages. The link is the reader's only credential, and it reveals only one ensemble's
//! current and past availability.

pub mod availability;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb, access::Scope, audit::AuditAction, ensemble::status_link::StatusLink,
    error::AppError, timestamp::DAY,
};
use menagerie_routes as routes;
use menagerie_store::{AuditIntent, LinkTarget};
use menagerie_view::{
    access::one_time_secret::OneTimeSecret,
    ensemble::status_link::{Availability, StatusLinkForm, StatusPage},
};
use serde_json::json;
use uuid::Uuid;

use super::EnsembleService;
use crate::{
    access::{secret, validate},
    boxed,
};

impl EnsembleService {
    #[boxed]
    pub async fn list_status_links(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Vec<StatusLink>> {
        cx.authorize(Verb::Configure, name)?;
        let uid = self.lookup.status_of(name).ok().map(|status| status.uid.clone());
        Ok(self.store.status_links(name, uid.as_ref(), self.clock.now()).await?)
    }

    /// Creates a link and returns its URL. Only the hash of its secret is stored.
    #[boxed]
    pub async fn create_status_link(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &StatusLinkForm,
    ) -> Result<(StatusLink, OneTimeSecret)> {
        cx.authorize(Verb::Configure, name)?;
        let uid = self.lookup.status_of(name)?.uid.clone();
        let now = self.clock.now();
        let key = secret::generate_url_safe();
        let label = validate::name(&form.name)?;
        let until = now.plus_ms(i64::from(validate::days(&form.days)?) * DAY);
        let link =
            StatusLink { id: Uuid::now_v7().to_string(), name: label, by: cx.actor.clone(), until };
        let after = json!({ "link": link.name, "until": until.rfc3339() });
        let intent = AuditIntent::new(cx, AuditAction::CreateStatusLink, now)
            .with_ensemble(name)
            .with_change(None, Some(after));
        self.store.add_status_link(name, &uid, &link, &secret::sha256(&key), &intent).await?;
        let url = OneTimeSecret {
            name: link.name.clone(),
            secret: format!("{}{}", self.config.origin(), routes::status(&key)),
        };
        Ok((link, url))
    }

    #[boxed]
    pub async fn revoke_status_link(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        id: &str,
    ) -> Result<()> {
        let link = self.list_status_links(cx, name).await?.into_iter().find(|link| link.id == id);
        let link =
            link.ok_or_else(|| Error::new(AppError::NoSuchGrant, "could not find a status link"))?;
        let intent = AuditIntent::new(cx, AuditAction::RevokeStatusLink, self.clock.now())
            .with_ensemble(name)
            .with_change(Some(json!({ "link": link.name })), None);
        Ok(self.store.remove_status_link(id, &intent).await?)
    }

    /// Loads the status page for a link's secret.
    #[boxed]
    pub async fn get_status_page(&self, key: &str) -> Result<StatusPage> {
        let now = self.clock.now();
        let is_name_reused = |link: &LinkTarget| match &link.uid {
            Some(uid) => {
                self.lookup.status_of(&link.ensemble).is_ok_and(|status| status.uid != *uid)
            }
            None => self
                .lookup
                .predates_ensemble(&Scope::Ensemble(link.ensemble.clone()), link.written_at),
        };
        let link = self
            .store
            .linked_ensemble(&secret::sha256(key), now)
            .await?
            .filter(|link| !is_name_reused(link));
        let ensemble = link
            .ok_or_else(|| Error::new(AppError::NoPage, "could not find a status link"))?
            .ensemble;
        let from = availability::first_day(now);
        let (verdicts, recorded) = tokio::try_join!(
            self.store.verdicts_since(&ensemble, from),
            self.store.recorded_days(&ensemble, from)
        )?;
        let states: Vec<_> = verdicts
            .into_iter()
            .map(|(at, health, maintenance)| (at, availability::from_health(health, maintenance)))
            .collect();
        let state = self.lookup.status_of(&ensemble).map_or(Availability::Unknown, |status| {
            availability::from_health(status.health, status.maintenance)
        });
        Ok(StatusPage { ensemble, state, days: availability::days(&states, &recorded, now), now })
    }
}
