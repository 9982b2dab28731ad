//! Plans the creation of a validated ensemble, with a dry run of its objects.

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_kubernetes::{MANAGE_NETWORK_POLICY, initial_settings};
use menagerie_model::{
    EnsembleName,
    actions::{
        ActionKind,
        create::CreateSpec,
        intent::Intent,
        settings::{SettingChange, SettingsSource},
    },
    ensemble::driver::DriverKind,
    plan::{
        Guard, GuardOutcome, Plan, PlanVerdict, setting_risk::check as check_risk,
        setting_timing::check_timing,
    },
};
use menagerie_planner::create::{self, CreateContext};

use crate::actions::{ActionService, plan::dry_run_guard};
use crate::admission::operation::with_fingerprint;

impl ActionService {
    pub(crate) async fn plan_create(
        &self,
        cx: &RequestContext,
        name: EnsembleName,
        mut spec: CreateSpec,
    ) -> Result<Plan> {
        self.authorize_intent(cx, &name, &Intent::Create(Box::new(spec.clone())))?;
        let takeover_guards = Box::pin(self.check_takeover(&name, &mut spec)).await;
        let cluster = self.lookup.cluster(&name.cluster)?;
        let mut options = cluster.offer();
        if spec.package.is_some() {
            options.operators = cluster.active_operators().await;
        }
        let retained = if spec.reuses_volumes { cluster.retained_volumes_for(&name) } else { None };
        // If the lookup fails, assume that the volumes belong to something else.
        let owns_volumes = match spec.driver {
            DriverKind::StatefulSet if retained.is_some() => cluster
                .owns_volumes(&name)
                .await
                .ok_or_debug("could not find out who owns the retained volumes")
                .unwrap_or(false),
            _ => true,
        };
        let retained = retained.map(|retained| {
            let mounted = retained.volumes.into_iter().take(spec.replicas().into());
            (mounted.map(|volume| volume.claim).collect(), owns_volumes)
        });
        let context = CreateContext {
            taken_by: if spec.reuses_volumes {
                cluster.name_conflict_ignoring_volumes(&name)
            } else {
                cluster.name_conflict(&name)
            },
            adopted_claims: retained,
            namespace_exists: options.namespaces.contains(&name.namespace),
            watched_elsewhere: if spec.package.is_some() {
                options.watched_elsewhere(&name.namespace)
            } else {
                None
            },
            is_restricted: cluster.is_restricted(&name.namespace).await,
            image_seen: self.is_image_in_use(&name.cluster, &spec.image),
            nodes: self.lookup.nodes(&name.cluster),
            running: self.lookup.running_operation(&name),
            missing: self.missing_permissions(&name, ActionKind::Create, spec.driver),
            policy_refused: !cluster
                .missing_permissions(MANAGE_NETWORK_POLICY, &name.namespace)
                .is_empty(),
            objects: cluster.render_bundle(&name, &spec, self.clock.now()).await,
            pace: self.pace(),
            now: self.clock.now(),
        };
        // The API server rejects every dry run in a namespace that doesn't exist yet.
        let can_dry_run = context.namespace_exists;
        let mut plan = create::plan(name, spec.clone(), context);
        for guard in check_new_settings(&spec).into_iter().chain(takeover_guards) {
            plan.add_guard(guard);
        }
        if let Some(source) = spec.security.certificate_source()
            && let Some(guard) = self
                .check_certificate_source(
                    &cluster,
                    &plan.ensemble,
                    &format!("{}-headless", plan.ensemble.name),
                    source,
                )
                .await
        {
            plan.add_guard(guard);
        }
        let dry_run = async {
            if plan.verdict == PlanVerdict::Blocked {
                return Vec::new();
            }
            if !can_dry_run {
                return self.admission_guards(&plan).await;
            }
            let (applied, mut guards) = tokio::join!(
                cluster.apply_bundle(&plan.ensemble, &spec, plan.planned_at, true),
                self.admission_guards(&plan)
            );
            guards.insert(0, dry_run_guard(applied.map(drop)));
            guards
        };
        // Ceilings take a second query and a sum over their scope, which fit into the wait for
        // Kubernetes.
        let (guards, decision) =
            tokio::join!(Box::pin(dry_run), Box::pin(self.policies.decide_plan(&plan)));
        for guard in guards {
            plan.add_guard(guard);
        }
        if let Some(decision) = decision? {
            plan.set_policy(decision);
        }
        Ok(with_fingerprint(plan))
    }

    /// Returns whether an ensemble in the cluster runs the image, in which case some node has it.
    pub(crate) fn is_image_in_use(&self, cluster: &str, image: &str) -> bool {
        self.state.all_observed().iter().any(|observed| {
            observed.name.cluster == cluster && observed.image.as_deref() == Some(image)
        })
    }
}

/// Blocks settings with which no member would start, or that would cost retained volumes their TTL
/// znodes.
fn check_new_settings(spec: &CreateSpec) -> Vec<Guard> {
    if spec.settings.is_empty() {
        return Vec::new();
    }
    let initial = initial_settings(spec.reuses_volumes);
    let changes: Vec<SettingChange> = spec
        .settings
        .iter()
        .map(|change| SettingChange { before: initial.get(&change.key).cloned(), ..change.clone() })
        .collect();
    let guards = check_timing(SettingsSource::ConfigMap, &initial, &changes, None)
        .into_iter()
        .chain(changes.iter().filter_map(check_risk));
    guards.filter(|guard| guard.outcome == GuardOutcome::Blocks).collect()
}
