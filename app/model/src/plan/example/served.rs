//! Builder methods for the last known good template, image and settings, and for later changes that failed.

use super::{AT, Example};
use crate::{Member, MyId, Timestamp, action::setting::SettingChange};

impl Example {
    pub fn on(mut self, version: &str) -> Self {
        self.status.version = Some(version.into());
        self.status.image = Some(format!("docker.io/library/zookeeper:{version}"));
        self
    }

    /// Puts all pods on this revision and makes it the newest.
    pub fn by_template(mut self, revision: &str) -> Self {
        self.served.newest = Some(revision.into());
        let by = |m: &mut Member| {
            if let Some(facts) = &mut m.facts {
                (facts.revision, facts.image) = (Some(revision.into()), Some(format!("docker.io/library/zookeeper:{revision}")));
            }
        };
        self.each(|_| true, by)
    }

    /// Adds a newer revision on which this member was recreated and fails to start.
    pub fn tried(self, myid: MyId, revision: &str) -> Self {
        let was = self.served.newest.clone();
        let mut this = self.down(myid);
        this.served.newest = Some(revision.into());
        this.status.image = Some(format!("docker.io/library/zookeeper:{revision}"));
        // With a single member, only the recorded revision shows what worked before.
        if this.status.members.len() == 1 {
            this.served.noted = was;
        }
        this.each(
            |m| m.myid == myid,
            |m| {
                if let Some(facts) = &mut m.facts {
                    facts.revision = Some(revision.into());
                    (facts.image, facts.reason) =
                        (Some(format!("docker.io/library/zookeeper:{revision}")), Some("ImagePullBackOff".into()));
                }
            },
        )
    }

    /// Sets the template's newest revision, without changing any pod.
    pub fn by_template_of_others(mut self, revision: &str) -> Self {
        self.served.newest = Some(revision.into());
        self
    }

    /// Adds settings with which this member fails to start. They were written after all other members had started.
    pub fn tried_settings(self, myid: MyId, changes: Vec<SettingChange>) -> Self {
        let mut this = self.down(myid).started(|_| true, AT).started(|m| m.myid == myid, AT.plus_ms(9_000));
        (this.served.settings, this.served.settings_at) = (changes, Some(AT.plus_ms(5_000)));
        this
    }

    /// Sets the image before an upgrade, as reported by the operator's object.
    pub fn before(mut self, image: &str) -> Self {
        self.served.image = Some(image.into());
        self
    }

    /// Sets the revision recorded as last known good.
    pub fn noted(mut self, revision: &str) -> Self {
        self.served.noted = Some(revision.into());
        self
    }

    fn started(self, which: impl Fn(&Member) -> bool, at: Timestamp) -> Self {
        self.each(which, |m| {
            if let Some(facts) = &mut m.facts {
                facts.started_at = Some(at);
            }
        })
    }
}
