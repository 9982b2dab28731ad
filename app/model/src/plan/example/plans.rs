//! Shortcuts that plan each action for an example.

use super::{
    super::{
        Plan, RestartBy, configure, delete, pod_template, repair, repair::Before, replace, replace::Remains, restart, scale, start, stop,
        upgrade, upgrade::Target,
    },
    Example,
};
use crate::{
    MyId,
    action::{pod_template::PodChange, setting::SettingChange},
};

impl Example {
    pub fn restart(&self) -> Plan {
        self.restart_by(RestartBy::Panel)
    }

    pub fn restart_by(&self, by: RestartBy) -> Plan {
        restart::plan(&self.situation(), by)
    }

    pub fn repair(&self) -> Plan {
        self.repair_to(&Before { revision: self.served.last_revision(&self.status.members).map(str::to_owned), ..Before::default() })
    }

    pub fn repair_to(&self, before: &Before) -> Plan {
        repair::plan(&self.situation(), before)
    }

    /// Plans the replacement of a member whose claim and pod still exist.
    pub fn replace(&self, myid: MyId) -> Plan {
        replace::plan(&self.situation(), myid, &Remains { claim_uid: Some("claim".into()), ..Remains::default() })
    }

    pub fn scale(&self, to: u16) -> Plan {
        scale::plan(&self.situation(), to)
    }

    pub fn delete(&self, volumes: bool) -> Plan {
        delete::plan(&self.situation(), volumes)
    }

    pub fn stop(&self) -> Plan {
        stop::plan(&self.situation())
    }

    pub fn start(&self) -> Plan {
        start::plan(&self.situation())
    }

    pub fn upgrade(&self, version: &str) -> Plan {
        let image = format!("docker.io/library/zookeeper:{version}");
        upgrade::plan(&self.situation(), &Target { version: version.into(), image: Some(image), image_seen: true })
    }

    pub fn configure(&self, changes: &[SettingChange], later: bool) -> Plan {
        configure::plan(&self.situation(), changes, later)
    }

    pub fn pod_template(&self, changes: &[PodChange]) -> Plan {
        pod_template::plan(&self.situation(), changes, self.nodes.as_deref())
    }
}
