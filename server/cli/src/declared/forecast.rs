//! Checks ensembles against the policies and the use that the entries before them will leave, which
//! no dry run sees.
//!
//! What the token can't see counts as absent. The server still decides on each write.

use std::collections::BTreeMap;

use menagerie_model::{
    EnsembleName,
    actions::{
        ActionKind,
        create::{CreateSpec, VolumePolicy},
        intent::Intent,
        pod_template::{PodChange, PodKey},
    },
    ensemble::driver::DriverKind,
    self_service::{
        capacity::{Allocation, CeilingCheck, CeilingResult, Footprint, Resource},
        policy::{CheckResult, EnsembleSize, Policy, PolicyCheck, PolicyFact, ProposedChange},
    },
};
use menagerie_view::self_service::policy_check::parse_amount;
use menagerie_wire::{
    EnsembleUsage, NewEnsemble, StoredPolicy, UsageState, declared::Ensemble, language::messages,
};

use super::{
    ensemble::observe,
    ensemble_steps::{Current, Step, steps},
    entry::{Context, Difference, Entry, EntryError, Result},
    none_if,
};
use crate::{
    Failure,
    run::{fetch_all, split_name},
};

/// Returns an error for each changed ensemble that a policy will refuse. All entries must have
/// passed their dry runs.
pub async fn check(
    cx: &Context<'_>,
    planned: &[(Entry<'_>, Vec<Difference>)],
) -> std::result::Result<Vec<String>, Failure> {
    let changed = planned.iter().filter(|(_, differences)| !differences.is_empty());
    let ensembles: Vec<_> =
        changed.filter_map(|(entry, _)| Some((entry, entry.as_ensemble()?))).collect();
    let mut errors = Vec::new();
    if ensembles.is_empty() {
        return Ok(errors);
    }
    let mut forecast = Forecast::load(cx).await?;
    for (entry, declared) in ensembles {
        let current = observe(cx.client, declared).await.map_err(|error| error.failure)?;
        if let Err(error) = forecast.add(declared, current.as_ref()) {
            errors.push(format!("{}: {}", entry.locate(&error.field), error.message()));
        }
    }
    Ok(errors)
}

struct Forecast {
    /// The policies of the files.
    declared: Vec<Policy>,
    /// The policies that the files don't replace.
    stored: Vec<Policy>,
    usage: BTreeMap<EnsembleName, Footprint>,
}

impl Forecast {
    async fn load(cx: &Context<'_>) -> std::result::Result<Self, Failure> {
        let declared: Vec<_> = cx
            .files
            .iter()
            .flat_map(|file| &file.content.policies)
            .filter_map(|policy| policy.clone().parse().ok())
            .collect();
        let listed =
            none_if("forbidden", fetch_all::<StoredPolicy>(cx.client, &["policies"], &[]).await)?;
        let mut stored: Vec<_> =
            listed.into_iter().flatten().filter_map(|stored| stored.policy.parse().ok()).collect();
        stored.retain(|stored| declared.iter().all(|policy| policy.scope != stored.scope));
        let mut usage = BTreeMap::new();
        if declared.iter().chain(&stored).any(|policy| !policy.ceilings.is_empty()) {
            for row in
                fetch_all::<EnsembleUsage>(cx.client, &["teams", "ensembles"], &[("limit", "200")])
                    .await?
            {
                let EnsembleUsage {
                    ensemble,
                    state,
                    members,
                    cpu_millicores: cpu_milli,
                    memory_bytes,
                    storage_bytes,
                } = row;
                let ensembles = u64::from(state != UsageState::KeptVolumes);
                usage.insert(
                    parse_name(&ensemble)?,
                    Footprint { ensembles, members, cpu_milli, memory_bytes, storage_bytes },
                );
            }
        }
        Ok(Self { declared, stored, usage })
    }

    /// Checks an ensemble's steps, and counts its new size for the ensembles after it.
    fn add(&mut self, declared: &Ensemble, current: Option<&Current>) -> Result<()> {
        // The differences may be those that the operation is already applying.
        if current.is_some_and(|current| current.operation.is_some()) {
            return Ok(());
        }
        let name = parse_name(&declared.name)?;
        let mut size = current.map(to_size).unwrap_or_default();
        let before = self.usage.get(&name).copied().unwrap_or_default();
        let mut after = before;
        // A new ensemble may start with the declared settings and log level, so only its creation
        // is certain to run.
        for step in steps(declared, current)?
            .into_iter()
            .filter(|step| current.is_some() || step.action == ActionKind::Create)
        {
            let Some(intent) =
                to_intent(declared, &step, current.map_or(0, |current| current.observers))
            else {
                continue;
            };
            let change = ProposedChange::from_intent(&intent, size);
            let mut checks = self
                .declared
                .iter()
                .filter(|policy| policy.scope.covers(&name))
                .flat_map(|policy| policy.evaluate(&change));
            if let Some(check) = checks.find(|check| check.result == CheckResult::Refuses) {
                return Err(refusal(step.field, &check));
            }
            if let Intent::PodTemplate { changes } = &intent {
                size = size.with_changes(changes);
            }
            after = resize(after, &intent);
        }
        self.check_ceilings(&name, after.saturating_sub(before))?;
        self.usage.insert(name, after);
        Ok(())
    }

    fn check_ceilings(&self, name: &EnsembleName, growth: Footprint) -> Result<()> {
        for policy in
            self.declared.iter().chain(&self.stored).filter(|policy| policy.scope.covers(name))
        {
            let used: Footprint = self
                .usage
                .iter()
                .filter(|(name, _)| policy.scope.covers(name))
                .map(|(_, used)| *used)
                .sum();
            for (resource, limit) in policy.ceilings.limits() {
                let needed = growth.get(resource);
                let available = limit.saturating_sub(used.get(resource));
                if needed > available {
                    let result = CeilingResult::Exceeded { needed, available };
                    let ceiling =
                        CeilingCheck { scope: policy.scope.clone(), resource, limit, result };
                    return Err(refusal(
                        "",
                        &policy.check(CheckResult::Refuses, PolicyFact::Ceiling(ceiling)),
                    ));
                }
            }
        }
        Ok(())
    }
}

fn parse_name(text: &str) -> std::result::Result<EnsembleName, Failure> {
    let [cluster, namespace, name] = split_name(text, "cluster/namespace/name")?;
    Ok(EnsembleName::new(cluster, namespace, name))
}

/// Memory can be `request/limit`, of which policies read the request.
fn to_size(current: &Current) -> EnsembleSize {
    let memory = current.pods.memory.as_deref().and_then(|text| text.split('/').next());
    EnsembleSize::new(current.members + current.observers, current.pods.cpu.as_deref(), memory)
}

fn refusal(field: &str, check: &PolicyCheck) -> EntryError {
    let text = &messages().policy;
    EntryError::new(
        field,
        format!(
            "with the entries before it applied: {} {}",
            (text.check)(check),
            (text.check_note)(check).unwrap_or_default()
        )
        .trim_end(),
    )
}

/// Returns the use after a change. Storage grows only by a creation, because added members may find
/// kept volumes.
fn resize(mut used: Footprint, intent: &Intent) -> Footprint {
    match intent {
        Intent::Create(spec) => Allocation::of_spec(spec).footprint(),
        Intent::ScaleWithObservers { to, observers } => {
            resize(used, &Intent::Scale { to: to.saturating_add(*observers) })
        }
        Intent::Scale { to } => {
            let members = u64::from(*to);
            let scale = |total: u64| (total / used.members.max(1)).saturating_mul(members);
            Footprint {
                members,
                cpu_milli: scale(used.cpu_milli),
                memory_bytes: scale(used.memory_bytes),
                ..used
            }
        }
        Intent::PodTemplate { changes } => {
            for change in changes {
                let (resource, total) = match change.key {
                    PodKey::Cpu => (Resource::Cpu, &mut used.cpu_milli),
                    PodKey::Memory => (Resource::Memory, &mut used.memory_bytes),
                    _ => continue,
                };
                *total = change
                    .after
                    .as_deref()
                    .and_then(|text| parse_amount(resource, text).ok())
                    .unwrap_or(0)
                    .saturating_mul(used.members);
            }
            used
        }
        _ => used,
    }
}

/// Returns a step's intent, with only the values that policies read, trimmed as the server trims
/// them.
fn to_intent(declared: &Ensemble, step: &Step, observers: u16) -> Option<Intent> {
    let changes = step.differences.iter().filter_map(to_pod_change).collect();
    Some(match step.action {
        ActionKind::Create => Intent::Create(Box::new(to_spec(
            &serde_json::from_value(step.body.clone()).ok()?,
            changes,
        ))),
        ActionKind::Upgrade => Intent::Upgrade {
            version: declared.version.as_deref()?.trim().into(),
            image: String::new(),
        },
        ActionKind::PodTemplate => Intent::PodTemplate { changes },
        ActionKind::Configure => Intent::Configure { changes: Vec::new(), later: false },
        ActionKind::Scale => Intent::scale(declared.members?, (observers > 0).then_some(observers)),
        _ => return None,
    })
}

fn to_pod_change(difference: &Difference) -> Option<PodChange> {
    let Difference::Field { field, before, after } = difference else { return None };
    let value = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
    Some(PodChange {
        key: field.strip_prefix("pods.")?.parse::<PodKey>().ok()?,
        before: value(before),
        after: value(after),
    })
}

fn to_spec(new: &NewEnsemble, pods: Vec<PodChange>) -> CreateSpec {
    let form = new.to_form();
    CreateSpec {
        members: new.members,
        version: form.version.trim().into(),
        cpu: form.cpu.trim().into(),
        memory: form.memory.trim().into(),
        storage: form.storage.trim().into(),
        volumes: if form.volumes.trim() == VolumePolicy::Ephemeral.into_str() {
            VolumePolicy::Ephemeral
        } else {
            VolumePolicy::default()
        },
        pods,
        driver: DriverKind::default(),
        image: String::new(),
        heap_mb: 0,
        storage_class: None,
        package: None,
        network_policy: false,
        reuses_volumes: false,
        observers: 0,
        settings: Vec::new(),
        security: Default::default(),
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::declared::file::File;

    #[test]
    fn oversized_members_may_shrink_under_a_ban_on_custom_sizes() {
        for (memory, entry, is_allowed) in [
            ("8Gi", "members: 3, pods: {memory: 4Gi}", true),
            ("8Gi", "members: 3, pods: {memory: 6Gi}", false),
            ("8Gi/16Gi", "pods: {memory: 6Gi}", true),
            ("8Gi/16Gi", "pods: {memory: 12Gi}", false),
        ] {
            let mut current = Current { members: 1, ..Current::default() };
            current.pods.memory = Some(memory.into());
            let text = format!(
                "policies: [{{scope: a/b, rules: {{custom_size: forbidden}}}}]\nensembles: \
                 [{{name: a/b/old, {entry}}}]"
            );
            let file = File::parse(Path::new("team.yaml"), &text).unwrap();
            let declared = vec![file.content.policies[0].clone().parse().unwrap()];
            let mut forecast = Forecast { declared, stored: Vec::new(), usage: BTreeMap::new() };
            assert_eq!(
                forecast.add(&file.content.ensembles[0], Some(&current)).is_ok(),
                is_allowed,
                "{memory}: {entry}"
            );
        }
    }

    #[test]
    fn kept_observers_count_towards_a_ceiling() {
        let text = "policies: [{scope: a/b, ceilings: {members: 6}}]\nensembles: [{name: a/b/old, \
            members: 5}]";
        let file = File::parse(Path::new("team.yaml"), text).unwrap();
        for (observers, is_allowed) in [(1, true), (2, false)] {
            let used = Footprint {
                ensembles: 1,
                members: 3 + u64::from(observers),
                ..Footprint::default()
            };
            let declared = vec![file.content.policies[0].clone().parse().unwrap()];
            let mut forecast = Forecast {
                declared,
                stored: Vec::new(),
                usage: [(EnsembleName::new("a", "b", "old"), used)].into(),
            };
            let current = Current { members: 3, observers, ..Current::default() };
            assert_eq!(
                forecast.add(&file.content.ensembles[0], Some(&current)).is_ok(),
                is_allowed,
                "{observers}"
            );
        }
    }

    #[test]
    fn declared_policy_decides_on_declared_ensemble() {
        let current = Current { members: 3, version: "3.8.4".into(), ..Current::default() };
        let used = Footprint { ensembles: 1, members: 3, cpu_milli: 750, ..Footprint::default() };
        for (rules, entry, refused_field) in [
            ("versions: [3.8]", "a/b/old, version: 3.9.4", Some("version")),
            ("versions: [3.8]", "a/other/new, version: 3.9.4", None),
            (
                "presets: [production]",
                "a/b/new, version: 3.9.4, onCreate: {preset: development}",
                Some(""),
            ),
            (
                "presets: [production]",
                "a/b/new, version: 3.9.4, onCreate: {preset: production}",
                None,
            ),
            ("versions: [3.9]", "a/b/new, version: ' 3.9.4'", None),
            ("rules: {custom_size: forbidden}", "a/b/old, pods: {cpu: '100m '}", None),
            ("pods: {labels: []}", "a/b/old, pods: {labels: {team: shop}}", Some("pods")),
            (
                "rules: {configure: forbidden}",
                "a/b/new, version: 3.9.4, settings: {maxClientCnxns: 200}",
                None,
            ),
            (
                "rules: {configure: forbidden}",
                "a/b/old, settings: {maxClientCnxns: 77}",
                Some("settings"),
            ),
            ("rules: {scale: forbidden}", "a/b/old, members: 5", Some("members")),
            ("rules: {scale: needs_approval}", "a/b/old, members: 5", None),
            ("ceilings: {members: 5}", "a/b/new, version: 3.9.4", Some("")),
            ("ceilings: {members: 6}", "a/b/new, version: 3.9.4", None),
            ("ceilings: {members: 1}", "a/b/old, version: 3.9.4", None),
            ("ceilings: {cpu: 2}", "a/b/old, members: 5, pods: {cpu: 400m}", None),
            ("ceilings: {cpu: 2}", "a/b/old, members: 5, pods: {cpu: 500m}", Some("")),
        ] {
            let text =
                format!("policies: [{{scope: a/b, {rules}}}]\nensembles: [{{name: {entry}}}]");
            let file = File::parse(Path::new("team.yaml"), &text).unwrap();
            let declared = vec![file.content.policies[0].clone().parse().unwrap()];
            let mut forecast = Forecast {
                declared,
                stored: Vec::new(),
                usage: [(EnsembleName::new("a", "b", "old"), used)].into(),
            };
            let result = forecast
                .add(&file.content.ensembles[0], entry.starts_with("a/b/old").then_some(&current));
            assert_eq!(result.err().map(|error| error.field).as_deref(), refused_field, "{text}");
        }
    }
}
