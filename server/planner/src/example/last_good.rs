//! Builder methods for the last known good template, image and settings, and for later changes that
//! failed.

use menagerie_model::{Member, MyId, Timestamp, actions::settings::SettingChange};

use super::{Example, NOW};

impl Example {
    pub fn with_version(mut self, version: &str) -> Self {
        self.status.version = Some(version.into());
        self.status.image = Some(format!("docker.io/library/zookeeper:{version}"));
        self
    }

    /// Puts all pods on this revision and makes it the newest.
    pub fn with_revision(mut self, revision: &str) -> Self {
        self.last_good.newest = Some(revision.into());
        let set_revision = |m: &mut Member| {
            if let Some(facts) = m.facts_mut() {
                facts.revision = Some(revision.into());
                facts.image = Some(format!("docker.io/library/zookeeper:{revision}"));
            }
        };
        self.update_members(|_| true, set_revision)
    }

    /// Adds a newer revision on which this member was recreated and fails to start.
    pub fn failing_on_revision(self, myid: MyId, revision: &str) -> Self {
        let previous = self.last_good.newest.clone();
        let mut this = self.down(myid);
        this.last_good.newest = Some(revision.into());
        this.status.image = Some(format!("docker.io/library/zookeeper:{revision}"));
        // With a single member, only the recorded revision shows what worked before.
        if this.status.members.len() == 1 {
            this.last_good.recorded = previous;
        }
        this.update_members(
            |m| m.myid == myid,
            |m| {
                if let Some(facts) = m.facts_mut() {
                    facts.revision = Some(revision.into());
                    facts.image = Some(format!("docker.io/library/zookeeper:{revision}"));
                    facts.reason = Some("ImagePullBackOff".into());
                }
            },
        )
    }

    /// Sets the template's newest revision, without changing any pod.
    pub fn with_newest_revision(mut self, revision: &str) -> Self {
        self.last_good.newest = Some(revision.into());
        self
    }

    /// Adds settings with which this member fails to start. They were written after all other
    /// members had started.
    pub fn failing_on_settings(self, myid: MyId, changes: Vec<SettingChange>) -> Self {
        let mut this =
            self.down(myid).started(|_| true, NOW).started(|m| m.myid == myid, NOW.plus_ms(9_000));
        this.last_good.settings = changes;
        this.last_good.settings_at = Some(NOW.plus_ms(5_000));
        this
    }

    /// Sets the image before an upgrade, as reported by the operator's object.
    pub fn with_previous_image(mut self, image: &str) -> Self {
        self.last_good.image = Some(image.into());
        self
    }

    /// Sets the revision recorded as last known good.
    pub fn with_recorded_revision(mut self, revision: &str) -> Self {
        self.last_good.recorded = Some(revision.into());
        self
    }

    fn started(self, filter: impl Fn(&Member) -> bool, at: Timestamp) -> Self {
        self.update_members(filter, |m| {
            if let Some(facts) = m.facts_mut() {
                facts.started_at = Some(at);
            }
        })
    }
}
