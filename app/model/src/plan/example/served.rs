//! By which template, image and settings it served, and what was tried since.

use super::{AT, Example};
use crate::{Member, MyId, Timestamp, action::setting::SettingChange};

impl Example {
    pub fn on(mut self, version: &str) -> Self {
        self.status.version = Some(version.into());
        self.status.image = Some(format!("docker.io/library/zookeeper:{version}"));
        self
    }

    /// All pods are of this revision, which is the newest.
    pub fn by_template(mut self, revision: &str) -> Self {
        self.served.newest = Some(revision.into());
        let by = |m: &mut Member| {
            if let Some(facts) = &mut m.facts {
                (facts.revision, facts.image) = (Some(revision.into()), Some(format!("docker.io/library/zookeeper:{revision}")));
            }
        };
        self.each(|_| true, by)
    }

    /// A newer template was written, and this member was made by it and does not come up.
    pub fn tried(self, myid: MyId, revision: &str) -> Self {
        let was = self.served.newest.clone();
        let mut this = self.down(myid);
        this.served.newest = Some(revision.into());
        this.status.image = Some(format!("docker.io/library/zookeeper:{revision}"));
        // One member alone leaves only the note of what it served by.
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

    /// The template is again the one by which all but those that are out run.
    pub fn by_template_of_others(mut self, revision: &str) -> Self {
        self.served.newest = Some(revision.into());
        self
    }

    /// The same of settings: written after all others had started.
    pub fn tried_settings(self, myid: MyId, changes: Vec<SettingChange>) -> Self {
        let mut this = self.down(myid).started(|_| true, AT).started(|m| m.myid == myid, AT.plus_ms(9_000));
        (this.served.settings, this.served.settings_at) = (changes, Some(AT.plus_ms(5_000)));
        this
    }

    /// The image before an upgrade, as its operator's object tells it.
    pub fn before(mut self, image: &str) -> Self {
        self.served.image = Some(image.into());
        self
    }

    /// What its members served by, as it was noted.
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
