//! Passes what a new ensemble needs to know about kept volumes from the deletion that leaves them
//! to the creation that takes them over.

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_kubernetes::WriteError;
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
    error::AppError,
    plan::{Guard, GuardFact, Plan, setting_risk},
};
use menagerie_planner::upgrade::current_version;

use super::ActionService;

impl ActionService {
    /// Adds to a deletion that keeps the volumes how the ensemble runs.
    ///
    /// Fails if the API server doesn't answer, because the values go with the ensemble.
    pub(super) async fn add_last_run(&self, cx: &RequestContext, plan: &mut Plan) -> Result<()> {
        let name = &plan.ensemble;
        let (Intent::Delete { volumes: false }, Ok((status, observed))) =
            (&plan.intent, self.lookup.ensemble_state(name))
        else {
            return Ok(());
        };
        let Some(version) =
            current_version(&status, self.plan_context(&status, &observed, None, &[]).last_good)
        else {
            return Ok(());
        };
        let pods = keep_if_readable(self.read_pod_template(cx, name).await)?;
        let settings = keep_if_readable(self.get_settings(cx, name).await)?;
        let field =
            |key| pods.as_ref()?.fields.iter().find(|field| field.key == key)?.value.clone();
        let max_buffer = settings.and_then(|page| {
            page.settings.into_iter().find(|setting| setting.key == SettingKey::MaxBuffer)?.value
        });
        let encoding_option = if status.is_native() {
            self.encoding_option(name, field(PodKey::JvmOptions)).await?
        } else {
            None
        };
        let (cpu, memory, heap_mb) =
            (field(PodKey::Cpu), field(PodKey::Memory), field(PodKey::HeapMb));
        let last_run = LastRun { version, cpu, memory, heap_mb, max_buffer, encoding_option };
        plan.add_guard(Guard::passes(DeleteFact::LastRun(Box::new(last_run))));
        Ok(())
    }

    /// Returns the JVM option that gives other members the encoding of these, or `None` if they
    /// have that of their image.
    async fn encoding_option(
        &self,
        name: &EnsembleName,
        options: Option<String>,
    ) -> Result<Option<String>> {
        if let Some(option) = options.as_deref().and_then(jvm_options::find_encoding) {
            return Ok(Some(option.to_owned()));
        }
        match self
            .lookup
            .cluster(&name.cluster)?
            .defaults_to_utf8(&name.namespace, &self.state.stateful_set(name))
            .await
        {
            Ok(is_utf8) => Ok(is_utf8.then(|| jvm_options::UTF8_OPTION.to_owned())),
            // The deletion has its own check of permissions.
            Err(WriteError::Refused { .. }) => Ok(None),
            Err(error) => {
                let kind = AppError::ClusterUnreachable { cluster: name.cluster.clone() };
                Err(Error::new(kind, format!("could not read the start script of {name}"))
                    .with_source(error))
            }
        }
    }

    /// Checks that the new servers can read the kept data. Gives `spec` the earlier
    /// `jute.maxbuffer` and encoding, unless it has its own.
    pub(super) async fn check_takeover(
        &self,
        name: &EnsembleName,
        spec: &mut CreateSpec,
    ) -> Vec<Guard> {
        if !spec.reuses_volumes {
            return Vec::new();
        }
        let retained = self
            .clusters
            .find(&name.cluster)
            .and_then(|cluster| cluster.retained_volumes_for(name));
        let Some(retained) = retained else { return Vec::new() };
        let last_run = self.objects.last_run(&retained).await;
        let from = last_run.as_ref().map(|last| last.version.clone());
        let change = VersionChange::between(from.as_deref(), &spec.version);
        let fact = GuardFact::Upgrade(UpgradeFact::TargetVersion {
            from,
            to: spec.version.clone(),
            change,
        });
        let mut guards = vec![Guard { outcome: change.outcome(), fact }];
        let (Some(last_run), DriverKind::StatefulSet) = (last_run, spec.driver) else {
            return guards;
        };
        if let Some(before) = last_run.max_buffer {
            guards.extend(keep_max_buffer(spec, before));
        }
        if let Some(option) = last_run.encoding_option {
            keep_encoding(spec, option);
        }
        guards
    }
}

/// Returns `None` if an object is missing or forbidden, which must not prevent the deletion.
fn keep_if_readable<T>(read: Result<T>) -> Result<Option<T>> {
    match read {
        Err(error) if matches!(error.kind, AppError::ClusterUnreachable { .. }) => Err(error),
        read => Ok(read.ok_or_debug("could not read how an ensemble to delete runs")),
    }
}

/// Gives `spec` the earlier `jute.maxbuffer`, or checks its own against that.
fn keep_max_buffer(spec: &mut CreateSpec, before: String) -> Option<Guard> {
    if let Some(chosen) = spec.settings.iter().find(|change| change.key == SettingKey::MaxBuffer) {
        return setting_risk::check(&SettingChange { before: Some(before), ..chosen.clone() });
    }
    spec.settings.push(SettingChange {
        key: SettingKey::MaxBuffer,
        before: None,
        after: Some(before),
    });
    spec.settings.sort_by_key(|change| change.key);
    None
}

/// Adds `option` to the JVM options of `spec`, unless those choose an encoding. In another one,
/// passwords outside ASCII get other digests.
fn keep_encoding(spec: &mut CreateSpec, option: String) {
    match spec.pods.iter_mut().find(|change| change.key == PodKey::JvmOptions) {
        Some(PodChange { after: Some(options), .. })
            if jvm_options::find_encoding(options).is_some() => {}
        Some(PodChange { after: Some(options), .. }) => *options = format!("{options}\n{option}"),
        Some(change) => change.after = Some(option),
        None => {
            spec.pods.push(PodChange { key: PodKey::JvmOptions, before: None, after: Some(option) })
        }
    }
}
