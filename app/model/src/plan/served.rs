//! By what members have served: the template and the settings by which some member has shown that a server comes up. What came after that has shown
//! nothing yet: it must not become everybody's at once, and it is what a way back leads away from.

use serde::{Deserialize, Serialize};

use crate::{EnsembleStatus, Member, Timestamp, action::setting::SettingChange, ensemble::driver::Layout};

/// What is newest, and what is known to have served before it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Served {
    /// The newest revision of the template, where all members have one template in common.
    pub newest: Option<String>,
    /// The revision by which members last served, as this panel noted it.
    pub noted: Option<String>,
    /// Settings that were written since members last served by them, each with its value of before.
    pub settings: Vec<SettingChange>,
    /// When settings were last written.
    pub settings_at: Option<Timestamp>,
    /// The image before the upgrade that its operator tells of.
    pub image: Option<String>,
}

/// Something by which members would be started and by which none has served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Untried {
    /// The newest pod template, with its image.
    Template,
    /// The newest settings.
    Settings,
}

/// What is worth noting of how members serve now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct News {
    /// They serve by this revision, and another one is noted.
    pub revision: Option<String>,
    /// They serve by the newest settings, and the values of before are still noted.
    pub settings: bool,
}

impl Served {
    /// What has served on no member although something earlier has.
    pub fn untried(&self, members: &[Member]) -> Vec<Untried> {
        let template = self.is_template_untried(members).then_some(Untried::Template);
        template.into_iter().chain(self.are_settings_untried(members).then_some(Untried::Settings)).collect()
    }

    /// Whether the newest template has served on no member.
    pub fn is_template_untried(&self, members: &[Member]) -> bool {
        let Some(newest) = self.newest.as_deref() else { return false };
        let is_other = |member: &Member| revision(member).is_some_and(|revision| revision != newest);
        self.noted.as_deref() != Some(newest) && !serves_by(members, newest) && (self.noted.is_some() || members.iter().any(is_other))
    }

    /// Whether no member has served by the newest settings.
    pub fn are_settings_untried(&self, members: &[Member]) -> bool {
        let serving = || members.iter().filter(|member| member.state.serves());
        let is_written = self.settings.iter().any(|change| change.before != change.after);
        // What an earlier release wrote it did not note.
        let is_older = |member: &Member| self.has_read(member) == Some(false);
        (is_written || self.settings.is_empty() && serving().any(is_older)) && !serving().any(|member| self.has_read(member) == Some(true))
    }

    /// Whether a member that is out was made by a template by which nobody has served.
    pub fn is_by_untried_template(&self, members: &[Member], member: &Member) -> bool {
        let Some(own) = revision(member) else { return false };
        let has_served = self.noted.as_deref() == Some(own) || serves_by(members, own);
        !has_served && (self.noted.is_some() || members.iter().any(|other| other.state.serves() && revision(other).is_some()))
    }

    /// Whether a member that is out started by settings by which nobody has served.
    pub fn is_by_untried_settings(&self, members: &[Member], member: &Member) -> bool {
        self.are_settings_untried(members) && self.has_read(member) != Some(false)
    }

    /// Whether another template or other settings may bring a member back that is out: it is the one that tried them.
    pub fn may_heal(&self, members: &[Member], member: &Member) -> bool {
        // While a way back is on its way, what it wrote has not served either.
        self.is_by_untried_template(members, member) || self.are_settings_untried(members) || !self.settings.is_empty()
    }

    /// The revision by which members serve: the noted one if any has it, else that of most of them; the noted one where nobody serves.
    pub fn last_revision<'a>(&'a self, members: &'a [Member]) -> Option<&'a str> {
        let noted = self.noted.as_deref();
        let of_serving = || members.iter().filter(|member| member.state.serves()).filter_map(revision);
        if of_serving().next().is_none() || of_serving().any(|revision| Some(revision) == noted) {
            return noted;
        }
        of_serving().max_by_key(|one| of_serving().filter(|other| other == one).count())
    }

    /// What is worth noting; `None` where all is known already. Other ensembles than our own have no templates that are ours to put back.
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

    /// The settings that wait for a member that serves by them, once these are written, too. Of one that was written twice the value by which members
    /// served counts.
    pub fn waiting_with(&self, changes: &[SettingChange]) -> Vec<SettingChange> {
        let before =
            |change: &SettingChange| self.settings.iter().find(|earlier| earlier.key == change.key).map(|earlier| earlier.before.clone());
        let with = changes
            .iter()
            .map(|change| SettingChange { before: before(change).unwrap_or_else(|| change.before.clone()), ..change.clone() });
        let others = self.settings.iter().filter(|earlier| changes.iter().all(|change| change.key != earlier.key));
        others.cloned().chain(with).collect()
    }

    /// Whether a member started after settings were written. Kubernetes tells the start by the second: one within the second of the writing may have
    /// read either.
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
