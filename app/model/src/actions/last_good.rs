//! The last pod template and settings known to start a server.
//!
//! Anything newer is unverified. It must not reach all members at once, and it is what a rollback
//! reverts.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleStatus, Member, Timestamp, actions::settings::SettingChange,
    ensemble::driver::ScalingMethod,
};

/// The newest configuration, and the last one with which members served.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LastKnownGood {
    /// The newest template revision, if all members share one template.
    pub newest: Option<String>,
    /// The revision with which members last served, as recorded by Menagerie.
    pub recorded: Option<String>,
    /// The settings written since the last verified ones, each with its previous value.
    pub settings: Vec<SettingChange>,
    /// When settings were last written.
    pub settings_at: Option<Timestamp>,
    /// The image before the upgrade that the operator reports.
    pub image: Option<String>,
}

/// A part of the configuration that members would start with, but that none has served with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Unverified {
    /// The newest pod template, with its image.
    Template,
    /// The newest settings.
    Settings,
}

/// A change to record because members have verified a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LastGoodUpdate {
    /// The revision that members serve with, if it differs from the recorded one.
    pub revision: Option<String>,
    /// Whether members serve with the newest settings while the previous values are still recorded.
    pub settings: bool,
}

impl LastKnownGood {
    /// Returns the parts with which no member has served, although members served with an earlier
    /// version.
    pub fn unverified(&self, members: &[Member]) -> Vec<Unverified> {
        let mut parts = Vec::new();
        if self.is_template_unverified(members) {
            parts.push(Unverified::Template);
        }
        if self.are_settings_unverified(members) {
            parts.push(Unverified::Settings);
        }
        parts
    }

    /// Returns whether no member has served with the newest template.
    pub fn is_template_unverified(&self, members: &[Member]) -> bool {
        let Some(newest) = self.newest.as_deref() else { return false };
        if self.recorded.as_deref() == Some(newest) || any_serves_revision(members, newest) {
            return false;
        }
        self.recorded.is_some() || members.iter().filter_map(revision).any(|other| other != newest)
    }

    /// Returns whether no member has served with the newest settings.
    pub fn are_settings_unverified(&self, members: &[Member]) -> bool {
        if serving(members).any(|member| self.has_loaded_settings(member) == Some(true)) {
            return false;
        }
        if self.settings.is_empty() {
            // Earlier releases didn't record which settings they wrote.
            return serving(members).any(|member| self.has_loaded_settings(member) == Some(false));
        }
        self.settings.iter().any(|change| change.before != change.after)
    }

    /// Returns whether a down member was created from a template with which no member has served.
    pub fn has_unverified_template(&self, members: &[Member], member: &Member) -> bool {
        let Some(current) = revision(member) else { return false };
        let has_served =
            self.recorded.as_deref() == Some(current) || any_serves_revision(members, current);
        if has_served {
            return false;
        }
        self.recorded.is_some() || serving(members).any(|other| revision(other).is_some())
    }

    /// Returns whether a down member started with settings with which no member has served.
    pub fn has_unverified_settings(&self, members: &[Member], member: &Member) -> bool {
        self.are_settings_unverified(members) && self.has_loaded_settings(member) != Some(false)
    }

    /// Returns whether a member has the newest template, and didn't start before the newest
    /// settings.
    pub fn is_newest_in(&self, member: &Member) -> bool {
        revision(member) == self.newest.as_deref()
            && self.has_loaded_settings(member) != Some(false)
    }

    /// Returns whether a rollback may fix a down member, because it was the first to start with the
    /// current template or settings.
    pub fn rollback_may_fix(&self, members: &[Member], member: &Member) -> bool {
        // During a rollback, the restored settings are unverified too.
        self.has_unverified_template(members, member)
            || self.are_settings_unverified(members)
            || !self.settings.is_empty()
    }

    /// Returns the last known good revision.
    ///
    /// This is the recorded one if a serving member has it or if none serves. Otherwise it is the
    /// most common one among serving members.
    pub fn last_revision<'a>(&'a self, members: &'a [Member]) -> Option<&'a str> {
        let recorded = self.recorded.as_deref();
        let revisions: Vec<&str> = serving(members).filter_map(revision).collect();
        if revisions.is_empty() || recorded.is_some_and(|recorded| revisions.contains(&recorded)) {
            return recorded;
        }
        revisions
            .iter()
            .copied()
            .max_by_key(|candidate| revisions.iter().filter(|other| *other == candidate).count())
    }

    /// Returns the update to record, or `None` if the record is current.
    ///
    /// Revisions are only recorded for Menagerie's own StatefulSets, because it doesn't roll back
    /// other templates.
    pub fn pending_update(&self, status: &EnsembleStatus) -> Option<LastGoodUpdate> {
        let members = &status.members;
        let verified_newest =
            self.newest.as_deref().filter(|newest| any_serves_revision(members, newest));
        let revision = verified_newest.or_else(|| {
            let first = serving(members).find_map(revision)?;
            serving(members).all(|member| revision(member) == Some(first)).then_some(first)
        });
        let revision = revision.filter(|revision| {
            status.scaling == ScalingMethod::Menagerie
                && self.recorded.as_deref() != Some(*revision)
        });
        let settings = !self.settings.is_empty()
            && serving(members).any(|member| self.has_loaded_settings(member) == Some(true));
        if revision.is_none() && !settings {
            return None;
        }
        Some(LastGoodUpdate { revision: revision.map(str::to_owned), settings })
    }

    /// Returns the unverified settings after `changes` are written too. A setting written twice
    /// keeps its last known good value as `before`.
    pub fn merge_settings(&self, changes: &[SettingChange]) -> Vec<SettingChange> {
        let merged = changes.iter().map(|change| {
            let earlier = self.settings.iter().find(|earlier| earlier.key == change.key);
            SettingChange { before: earlier.unwrap_or(change).before.clone(), ..change.clone() }
        });
        let others = self
            .settings
            .iter()
            .filter(|earlier| changes.iter().all(|change| change.key != earlier.key));
        others.cloned().chain(merged).collect()
    }

    /// Returns whether the member started after the settings were written.
    ///
    /// Kubernetes reports start times in whole seconds, so the result is `None` for a start within
    /// the same second.
    fn has_loaded_settings(&self, member: &Member) -> Option<bool> {
        let written = self.settings_at?.floor_to_second();
        let started = member.facts.as_ref()?.started_at?;
        (started != written).then_some(started > written)
    }
}

fn serving(members: &[Member]) -> impl Iterator<Item = &Member> {
    members.iter().filter(|member| member.state.is_serving())
}

fn revision(member: &Member) -> Option<&str> {
    member.facts.as_ref()?.revision.as_deref()
}

fn any_serves_revision(members: &[Member], target: &str) -> bool {
    members.iter().any(|member| member.state.is_serving() && revision(member) == Some(target))
}
