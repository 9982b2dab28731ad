//! The versions that an ensemble can move to: those configured for its driver. An image never comes
//! from a request.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Verb,
    access::Rights,
    actions::{ActionKind, create::VersionOffer, settings::SettingsObject},
    plan::GuardFact,
};
use menagerie_planner::{
    remedy,
    upgrade::{self, Target, deployed},
};
use menagerie_view::actions::pages::UpgradePage;

use super::inputs::ignore_refusal;
use crate::actions::ActionService;

impl ActionService {
    /// Loads the upgrade page, with the offered versions and the implications of each.
    pub fn get_upgrade(&self, cx: &RequestContext, name: &EnsembleName) -> Result<UpgradePage> {
        cx.authorize(Verb::View, name)?;
        crate::lookup::require_pods(name)?;
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let from = upgrade::current_version(&status, &observed.last_known_good);
        let running = self.lookup.running_operation(name);
        Ok(UpgradePage {
            name: name.clone(),
            version: status.version.clone(),
            choices: self
                .offered_versions(&status)
                .map(|offer| upgrade::choice(&status, from.as_deref(), offer))
                .collect(),
            blocked_by: self.upgrade_blocker(&status, &cx.rights(), name),
            command: remedy::manual_upgrade(
                &self.plan_context(&status, &observed, running.as_ref(), &[]),
                &self.config.versions,
            ),
            now: self.clock.now(),
        })
    }

    /// Resolves a version to the image for this ensemble.
    pub(super) fn upgrade_target(
        &self,
        status: &EnsembleStatus,
        version: &str,
        has_sasl_in_fips_mode: bool,
    ) -> Target {
        let version = version.trim();
        let image =
            self.offered_versions(status).find(|offer| offer.version == version).map(|offer| {
                deployed::image_for(status, version).unwrap_or_else(|| offer.image.clone())
            });
        let image_seen =
            image.as_ref().is_some_and(|image| self.is_image_in_use(&status.name.cluster, image));
        Target { version: version.to_owned(), image, image_seen, has_sasl_in_fips_mode }
    }

    /// Returns whether the members have SASL logins, and neither their template nor a `zoo.cfg`
    /// that can be read turns FIPS mode off.
    pub(super) async fn has_sasl_in_fips_mode(&self, name: &EnsembleName) -> Result<bool> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        if !observed.startup.has_sasl_in_fips_mode {
            return Ok(false);
        }
        let Some(object) = SettingsObject::for_ensemble(&status, &self.state.stateful_set(name))
        else {
            return Ok(true);
        };
        let is_off =
            self.lookup.cluster(&name.cluster)?.is_fips_mode_off(&name.namespace, &object).await;
        Ok(ignore_refusal(name, is_off)? != Some(true))
    }

    pub(super) fn offered_versions<'a>(
        &'a self,
        status: &'a EnsembleStatus,
    ) -> impl Iterator<Item = &'a VersionOffer> {
        self.config.versions.iter().filter(|offer| offer.driver == status.driver)
    }

    pub(super) fn upgrade_blocker(
        &self,
        status: &EnsembleStatus,
        rights: &Rights,
        name: &EnsembleName,
    ) -> Option<GuardFact> {
        if !rights.may(Verb::Upgrade, name) {
            return Some(GuardFact::NotGranted { verb: Verb::Upgrade });
        }
        self.ability(status, ActionKind::Upgrade)?.blocked_by
    }
}
