//! Passes what a new ensemble needs to know about kept volumes from the deletion that leaves them to the creation that takes them over.

use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_model::{
    EnsembleName,
    actions::{
        create::CreateSpec,
        delete::{DeleteFact, LastRun},
        intent::Intent,
        pod_template::PodKey,
        settings::{SettingChange, SettingKey},
        upgrade::{UpgradeFact, VersionChange},
    },
    ensemble::driver::DriverKind,
    plan::{Guard, GuardFact, Plan, setting_risk},
};
use menagerie_planner::upgrade::current_version;

use super::ActionService;

impl ActionService {
    /// Adds to a deletion that keeps the volumes how the ensemble runs. What can't be read is left out.
    pub(super) async fn add_last_run(&self, cx: &RequestContext, plan: &mut Plan) {
        let name = &plan.ensemble;
        let (Intent::Delete { volumes: false }, Ok((status, observed))) = (&plan.intent, self.ensemble_state(name)) else { return };
        let Some(version) = current_version(&status, self.plan_context(&status, &observed, None, &[]).last_good) else { return };
        let pods = self.read_pod_template(cx, name).await.ok_or_debug("could not read the sizes of an ensemble to delete");
        let settings = self.get_settings(cx, name).await.ok_or_debug("could not read the settings of an ensemble to delete");
        let size = |key| pods.as_ref()?.fields.iter().find(|field| field.key == key)?.value.clone();
        let max_buffer = settings.and_then(|page| page.settings.into_iter().find(|setting| setting.key == SettingKey::MaxBuffer)?.value);
        let last_run = LastRun { version, cpu: size(PodKey::Cpu), memory: size(PodKey::Memory), heap_mb: size(PodKey::HeapMb), max_buffer };
        plan.add_guard(Guard::passes(DeleteFact::LastRun(Box::new(last_run))));
    }

    /// Checks that the new servers can read the kept data. Gives `spec` the earlier `jute.maxbuffer`, unless it has one of its own.
    pub(super) async fn check_takeover(&self, name: &EnsembleName, spec: &mut CreateSpec) -> Vec<Guard> {
        let cluster = self.clusters.find(&name.cluster).filter(|_| spec.reuses_volumes);
        let Some(retained) = cluster.and_then(|cluster| cluster.retained_volumes_for(name)) else { return Vec::new() };
        let (from, max_buffer) = self.fleet().last_run(&retained).await.map(|last| (last.version, last.max_buffer)).unzip();
        let change = VersionChange::between(from.as_deref(), &spec.version);
        let fact = GuardFact::Upgrade(UpgradeFact::TargetVersion { from, to: spec.version.clone(), change });
        let mut guards = vec![Guard { outcome: change.outcome(), fact }];
        let Some(before) = max_buffer.flatten().filter(|_| spec.driver == DriverKind::StatefulSet) else { return guards };
        match spec.settings.iter().find(|change| change.key == SettingKey::MaxBuffer) {
            Some(chosen) => guards.extend(setting_risk::check(&SettingChange { before: Some(before), ..chosen.clone() })),
            None => {
                spec.settings.push(SettingChange { key: SettingKey::MaxBuffer, before: None, after: Some(before) });
                spec.settings.sort_by_key(|change| change.key);
            }
        }
        guards
    }
}
