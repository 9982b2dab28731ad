//! Passes what a new ensemble needs to know about kept volumes from the deletion that leaves them to the creation that takes them over.

use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_model::{
    EnsembleName,
    actions::{
        create::CreateSpec,
        delete::{DeleteFact, LastRun},
        intent::Intent,
        pod_template::{PodChange, PodKey, jvm_options},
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
        let pods = self.read_pod_template(cx, name).await.ok_or_debug("could not read the pod template of an ensemble to delete");
        let settings = self.get_settings(cx, name).await.ok_or_debug("could not read the settings of an ensemble to delete");
        let field = |key| pods.as_ref()?.fields.iter().find(|field| field.key == key)?.value.clone();
        let max_buffer = settings.and_then(|page| page.settings.into_iter().find(|setting| setting.key == SettingKey::MaxBuffer)?.value);
        let encoding_option = if status.is_native() { self.encoding_option(name, field(PodKey::JvmOptions)).await } else { None };
        let (cpu, memory, heap_mb) = (field(PodKey::Cpu), field(PodKey::Memory), field(PodKey::HeapMb));
        let last_run = LastRun { version, cpu, memory, heap_mb, max_buffer, encoding_option };
        plan.add_guard(Guard::passes(DeleteFact::LastRun(Box::new(last_run))));
    }

    /// Returns the JVM option that gives other members the encoding of these, or `None` if they have that of their image.
    async fn encoding_option(&self, name: &EnsembleName, options: Option<String>) -> Option<String> {
        if let Some(option) = options.as_deref().and_then(jvm_options::find_encoding) {
            return Some(option.to_owned());
        }
        let is_utf8 = self.clusters.find(&name.cluster)?.defaults_to_utf8(&name.namespace, &self.state.stateful_set(name)).await;
        is_utf8.ok_or_debug("could not read the encoding of an ensemble to delete")?.then(|| jvm_options::UTF8_OPTION.to_owned())
    }

    /// Checks that the new servers can read the kept data. Gives `spec` the earlier `jute.maxbuffer` and encoding, unless it has its own.
    pub(super) async fn check_takeover(&self, name: &EnsembleName, spec: &mut CreateSpec) -> Vec<Guard> {
        if !spec.reuses_volumes {
            return Vec::new();
        }
        let retained = self.clusters.find(&name.cluster).and_then(|cluster| cluster.retained_volumes_for(name));
        let Some(retained) = retained else { return Vec::new() };
        let last_run = self.fleet().last_run(&retained).await;
        let from = last_run.as_ref().map(|last| last.version.clone());
        let change = VersionChange::between(from.as_deref(), &spec.version);
        let fact = GuardFact::Upgrade(UpgradeFact::TargetVersion { from, to: spec.version.clone(), change });
        let mut guards = vec![Guard { outcome: change.outcome(), fact }];
        let (Some(last_run), DriverKind::StatefulSet) = (last_run, spec.driver) else { return guards };
        if let Some(before) = last_run.max_buffer {
            guards.extend(keep_max_buffer(spec, before));
        }
        if let Some(option) = last_run.encoding_option {
            keep_encoding(spec, option);
        }
        guards
    }
}

/// Gives `spec` the earlier `jute.maxbuffer`, or checks its own against that.
fn keep_max_buffer(spec: &mut CreateSpec, before: String) -> Option<Guard> {
    if let Some(chosen) = spec.settings.iter().find(|change| change.key == SettingKey::MaxBuffer) {
        return setting_risk::check(&SettingChange { before: Some(before), ..chosen.clone() });
    }
    spec.settings.push(SettingChange { key: SettingKey::MaxBuffer, before: None, after: Some(before) });
    spec.settings.sort_by_key(|change| change.key);
    None
}

/// Adds `option` to the JVM options of `spec`, unless those choose an encoding. In another one, passwords outside ASCII get other digests.
fn keep_encoding(spec: &mut CreateSpec, option: String) {
    match spec.pods.iter_mut().find(|change| change.key == PodKey::JvmOptions) {
        Some(PodChange { after: Some(options), .. }) if jvm_options::find_encoding(options).is_some() => {}
        Some(PodChange { after: Some(options), .. }) => *options = format!("{options}\n{option}"),
        Some(change) => change.after = Some(option),
        None => spec.pods.push(PodChange { key: PodKey::JvmOptions, before: None, after: Some(option) }),
    }
}
