//! Reads what an adoption needs: the whole StatefulSet, and what its members report.

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::{
    Cluster, WriteError,
    adoption::{Conversion, LiveSet, Running},
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, Zxid,
    actions::{
        adoption::{AdoptionFact, AdoptionStage, Refusal},
        intent::Intent,
        upgrade::VersionChange,
    },
    error::AppError,
};
use menagerie_planner::adopt::{self, AdoptionInputs};
use menagerie_zookeeper::config::read_committed;

use super::dry_run_guard;
use crate::{actions::ActionService, boxed};

impl ActionService {
    pub(super) async fn adoption_inputs(
        &self,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<AdoptionInputs> {
        let status = self.lookup.status_of(name)?;
        let mut inputs = AdoptionInputs {
            can_back_up: self.backups.is_backed_up(name),
            ..AdoptionInputs::default()
        };
        // Guards report both.
        if !adopt::is_adoptable(&status)
            || !self.missing_permissions(name, intent.action(), status.driver).is_empty()
        {
            return Ok(inputs);
        }
        let cluster = self.lookup.cluster(&name.cluster)?;
        match self.read_adoption_inputs(&cluster, &status, intent, &mut inputs).await {
            Err(error) if error.is_unreachable() => {
                let message = format!("could not read the objects of ensemble `{name}`");
                return Err(Error::new(
                    AppError::ClusterUnreachable { cluster: name.cluster.clone() },
                    message,
                )
                .with_source(error));
            }
            Ok(()) if inputs.conversion.is_none() => {}
            result => inputs.dry_run = Some(dry_run_guard(result)),
        }
        Ok(inputs)
    }

    /// Fills in the inputs, and ends with a dry run of the writes.
    async fn read_adoption_inputs(
        &self,
        cluster: &Cluster,
        status: &EnsembleStatus,
        intent: &Intent,
        inputs: &mut AdoptionInputs,
    ) -> Result<(), WriteError> {
        let name = &status.name;
        let live = cluster.fetch_for_adoption(name, &status.uid).await?;
        if *intent == Intent::UndoAdoption {
            inputs.recreation = live.original_pod_management();
            return Ok(());
        }
        inputs.recreation = cluster.needed_pod_management(&live).await?;
        inputs.has_second_round = live.has_second_round();
        inputs.is_reverted = live
            .stage()
            .is_some_and(|stage| stage == AdoptionStage::Undoing || !live.matches_stage());
        if live.stage().is_some() || status.leader.is_none() {
            return Ok(());
        }
        let Some(version) = status.version.clone() else { return Ok(()) };
        let Some(offer) = adopt::choose_offer(&version, self.offered_versions(status)) else {
            inputs.facts.push(AdoptionFact::NoImage { version });
            return Ok(());
        };
        if VersionChange::between(Some(&version), &offer.version) != VersionChange::Same {
            inputs
                .facts
                .push(AdoptionFact::VersionChanges { from: version, to: offer.version.clone() });
        }
        let conversion = match self.convert(cluster, status, &live, &offer.image).await? {
            Ok(conversion) => conversion,
            Err(refusal) => {
                inputs.facts.push(refusal);
                return Ok(());
            }
        };
        inputs.facts.extend(conversion.facts.iter().cloned());
        inputs.has_second_round = conversion.has_second_round;
        inputs.conversion = Some(conversion.planned(&live));
        if let Some(to) = &inputs.recreation
            && let Some(set) = cluster.fetch_stateful_set(&name.namespace, &name.name).await?
        {
            cluster.check_recreation(&set.with_pod_management(to)).await?;
        }
        cluster.begin_adoption(&live, &conversion, Zxid(0), true).await
    }

    /// Calls [`Cluster::convert`] with what the members report now.
    #[boxed]
    pub async fn convert(
        &self,
        cluster: &Cluster,
        status: &EnsembleStatus,
        live: &LiveSet,
        image: &str,
    ) -> Result<Result<Conversion, AdoptionFact>, WriteError> {
        let name = &status.name;
        if let Some(port) = self.state.observed(name).map(|observed| observed.client_port)
            && port != 2181
        {
            return Ok(Err(Refusal::Unsupported.of(format!("clientPort {port}"))));
        }
        let Some(config) = read_committed(&self.sessions.hosts_of(name).await).await else {
            return Ok(Err(Refusal::Unreadable.of("/zookeeper/config")));
        };
        let reported = |member: &Member| {
            self.state.update_probe(name, &member.pod, |probe| probe.conf.clone())?
        };
        let running = Running {
            is_versioned: config.as_ref().is_some_and(|config| config.version.0 != 0),
            servers: config
                .into_iter()
                .flat_map(|config| config.servers)
                .map(|server| (server.myid, server.address))
                .collect(),
            directories: status
                .members
                .iter()
                .filter_map(reported)
                .map(|conf| conf.directories)
                .collect(),
        };
        cluster.convert(live, &running, image).await
    }
}
