//! The versions that an ensemble can move to: those configured for its driver. An image never comes from a request.

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Verb,
    access::Rights,
    action::{ActionKind, create::VersionOffer, forms::UpgradePage},
    plan::{
        GuardFact, upgrade,
        upgrade::{Target, UpgradeChoice},
    },
};

use crate::Services;

impl Services {
    /// Loads the upgrade page, with the offered versions and the implications of each.
    pub fn get_upgrade(&self, cx: &OpContext, name: &EnsembleName) -> Result<UpgradePage> {
        cx.authorize(Verb::View, name)?;
        let (status, observed) = self.known(name)?;
        let from = upgrade::from(&status, &observed.served);
        Ok(UpgradePage {
            name: name.clone(),
            version: status.version.clone(),
            choices: self.offered(&status).map(|offer| UpgradeChoice::of(&status, from.as_deref(), offer)).collect(),
            blocked_by: self.in_the_way(&status, &cx.rights(), name),
            now: self.clock.now(),
        })
    }

    /// Resolves a version to the image for this ensemble.
    pub(super) fn target(&self, status: &EnsembleStatus, version: &str) -> Target {
        let version = version.trim();
        let image = self.offered(status).find(|offer| offer.version == version).map(|offer| offer.image.clone());
        let image_seen = image.as_ref().is_some_and(|image| self.image_seen(&status.name.cluster, image));
        Target { version: version.to_owned(), image, image_seen }
    }

    fn offered<'a>(&'a self, status: &'a EnsembleStatus) -> impl Iterator<Item = &'a VersionOffer> {
        self.config.versions.iter().filter(|offer| offer.driver == status.driver)
    }

    fn in_the_way(&self, status: &EnsembleStatus, rights: &Rights, name: &EnsembleName) -> Option<GuardFact> {
        if !rights.may(Verb::Upgrade, name) {
            return Some(GuardFact::NotGranted { verb: Verb::Upgrade });
        }
        self.abilities(status).into_iter().find(|ability| ability.action == ActionKind::Upgrade)?.blocked_by
    }
}
