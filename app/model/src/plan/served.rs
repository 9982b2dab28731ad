//! The last pod template and settings known to start a server.
//!
//! Anything newer is unverified. It must not reach all members at once, and it is what a rollback reverts.

use serde::{Deserialize, Serialize};

use crate::{EnsembleStatus, Member, Timestamp, action::setting::SettingChange, ensemble::driver::Layout};

/// The newest configuration, and the last one with which members served.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Served {
    /// The newest template revision, if all members share one template.
    pub newest: Option<String>,
    /// The revision with which members last served, as recorded by Menagerie.
    pub noted: Option<String>,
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
pub enum Untried {
    /// The newest pod template, with its image.
    Template,
    /// The newest settings.
    Settings,
}

/// A change to record because members have verified a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct News {
    /// The revision that members serve with, if it differs from the recorded one.
    pub revision: Option<String>,
    /// Whether members serve with the newest settings while the previous values are still recorded.
    pub settings: bool,
}

impl Served {
    /// Returns the parts with which no member has served, although members served with an earlier version.
    pub fn untried(&self, members: &[Member]) -> Vec<Untried> {
        let template = self.is_template_untried(members).then_some(Untried::Template);
        template.into_iter().chain(self.are_settings_untried(members).then_some(Untried::Settings)).collect()
    }

    /// Returns whether no member has served with the newest template.
    pub fn is_template_untried(&self, members: &[Member]) -> bool {
        let Some(newest) = self.newest.as_deref() else { return false };
        let is_other = |member: &Member| revision(member).is_some_and(|revision| revision != newest);
        self.noted.as_deref() != Some(newest) && !serves_by(members, newest) && (self.noted.is_some() || members.iter().any(is_other))
    }

    /// Returns whether no member has served with the newest settings.
    pub fn are_settings_untried(&self, members: &[Member]) -> bool {
        let serving = || members.iter().filter(|member| member.state.serves());
        let is_written = self.settings.iter().any(|change| change.before != change.after);
        // Earlier releases didn't record which settings they wrote.
        let is_older = |member: &Member| self.has_read(member) == Some(false);
        (is_written || self.settings.is_empty() && serving().any(is_older)) && !serving().any(|member| self.has_read(member) == Some(true))
    }

    /// Returns whether a down member was created from a template with which no member has served.
    pub fn is_by_untried_template(&self, members: &[Member], member: &Member) -> bool {
        let Some(own) = revision(member) else { return false };
        let has_served = self.noted.as_deref() == Some(own) || serves_by(members, own);
        !has_served && (self.noted.is_some() || members.iter().any(|other| other.state.serves() && revision(other).is_some()))
    }

    /// Returns whether a down member started with settings with which no member has served.
    pub fn is_by_untried_settings(&self, members: &[Member], member: &Member) -> bool {
        self.are_settings_untried(members) && self.has_read(member) != Some(false)
    }

    /// Returns whether a different template or different settings may fix a down member, because it was the one to try the current ones.
    pub fn may_heal(&self, members: &[Member], member: &Member) -> bool {
        // During a rollback, the restored settings are unverified too.
        self.is_by_untried_template(members, member) || self.are_settings_untried(members) || !self.settings.is_empty()
    }

    /// Returns the last known good revision.
    ///
    /// This is the recorded one if a serving member has it or if none serves. Otherwise it is the most common one among serving members.
    pub fn last_revision<'a>(&'a self, members: &'a [Member]) -> Option<&'a str> {
        let noted = self.noted.as_deref();
        let of_serving = || members.iter().filter(|member| member.state.serves()).filter_map(revision);
        if of_serving().next().is_none() || of_serving().any(|revision| Some(revision) == noted) {
            return noted;
        }
        of_serving().max_by_key(|one| of_serving().filter(|other| other == one).count())
    }

    /// Returns the update to record, or `None` if the record is current.
    ///
    /// Revisions are only recorded for Menagerie's own StatefulSets, because it doesn't roll back other templates.
    pub fn news(&self, status: &EnsembleStatus) -> Option<News> {
        let members = &status.members;
        let mut serving = members.iter().filter(|member| member.state.serves());
        let by_newest = self.newest.as_deref().filter(|newest| serves_by(members, newest));
        let revision = by_newest.or_else(|| {
            let first = serving.clone().find_map(revision)?;
            serving.clone().all(|member| revision(member) == Some(first)).then_some(first)
        });
        let revision = revision.filter(|revision| status.layout == Layout::Menagerie && self.noted.as_deref() != Some(*revision));
        let settings = !self.settings.is_empty() && serving.any(|member| self.has_read(member) == Some(true));
        (revision.is_some() || settings).then(|| News { revision: revision.map(str::to_owned), settings })
    }

    /// Returns the unverified settings after `changes` are written too. A setting written twice keeps its last known good value as
    /// `before`.
    pub fn waiting_with(&self, changes: &[SettingChange]) -> Vec<SettingChange> {
        let before =
            |change: &SettingChange| self.settings.iter().find(|earlier| earlier.key == change.key).map(|earlier| earlier.before.clone());
        let with = changes
            .iter()
            .map(|change| SettingChange { before: before(change).unwrap_or_else(|| change.before.clone()), ..change.clone() });
        let others = self.settings.iter().filter(|earlier| changes.iter().all(|change| change.key != earlier.key));
        others.cloned().chain(with).collect()
    }

    /// Returns whether the member started after the settings were written.
    ///
    /// Kubernetes reports start times in whole seconds, so the result is `None` for a start within the same second.
    fn has_read(&self, member: &Member) -> Option<bool> {
        let (written, started) = (self.settings_at?.whole_second(), member.facts.as_ref()?.started_at?);
        (started != written).then_some(started > written)
    }
}

fn revision(member: &Member) -> Option<&str> {
    member.facts.as_ref()?.revision.as_deref()
}

fn serves_by(members: &[Member], wanted: &str) -> bool {
    members.iter().any(|member| member.state.serves() && revision(member) == Some(wanted))
}

#[cfg(test)]
mod tests;
