//! Shortcuts that plan each action for an example.

use menagerie_model::{
    MyId,
    actions::{pod_template::PodChange, restart::RestartBy, settings::SettingChange},
    plan::Plan,
};

use super::{
    super::{
        configure, delete, pod_template,
        repair::{self, RollbackTarget},
        replace::{self, MemberResources},
        restart, scale, start, stop,
        upgrade::{self, Target},
    },
    Example,
};

impl Example {
    pub fn restart(&self) -> Plan {
        self.restart_by(RestartBy::Menagerie)
    }

    pub fn restart_by(&self, by: RestartBy) -> Plan {
        restart::plan(&self.context(), by)
    }

    pub fn repair(&self) -> Plan {
        self.repair_to(&RollbackTarget {
            revision: self.last_good.last_revision(&self.status.members).map(str::to_owned),
            ..RollbackTarget::default()
        })
    }

    pub fn repair_to(&self, target: &RollbackTarget) -> Plan {
        repair::plan(&self.context(), target)
    }

    /// Plans the replacement of a member whose claim and pod still exist.
    pub fn replace(&self, myid: MyId) -> Plan {
        let resources = MemberResources {
            claim_uid: Some("claim".into()),
            can_export: true,
            ..MemberResources::default()
        };
        replace::plan(&self.context(), myid, &resources)
    }

    pub fn scale(&self, to: u16) -> Plan {
        scale::plan(&self.context(), to)
    }

    pub fn delete(&self, volumes: bool) -> Plan {
        delete::plan(&self.context(), volumes)
    }

    pub fn stop(&self) -> Plan {
        stop::plan(&self.context())
    }

    pub fn start(&self) -> Plan {
        start::plan(&self.context(), &[])
    }

    pub fn upgrade(&self, version: &str) -> Plan {
        let image = format!("docker.io/library/zookeeper:{version}");
        upgrade::plan(
            &self.context(),
            &Target {
                version: version.into(),
                image: Some(image),
                image_seen: true,
                has_sasl_in_fips_mode: false,
            },
        )
    }

    pub fn configure(&self, changes: &[SettingChange], later: bool) -> Plan {
        configure::plan(&self.context(), changes, later)
    }

    pub fn pod_template(&self, changes: &[PodChange]) -> Plan {
        pod_template::plan(&self.context(), changes, self.nodes.as_deref())
    }
}
