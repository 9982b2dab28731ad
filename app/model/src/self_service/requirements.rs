//! The requirements of an intent: roles, the rules of policies, and room under ceilings. Planning,
//! filing and starting all read them here.
//!
//! The patterns name every field, so that a new action or parameter doesn't compile until its
//! requirements are decided.

use crate::{
    EnsembleName, Verb,
    actions::{
        create::CreateSpec, intent::Intent, pod_template::PodChange, security::SecurityChange,
        settings::SettingKey,
    },
    ensemble::security::{CertificateSource, Security},
    self_service::policy::PolicyAction,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirements<'a> {
    /// The verbs on the ensemble that changes.
    verbs: Vec<Verb>,
    /// The ensemble whose data is read, whatever its ACLs. That takes its administrator.
    source: Option<&'a EnsembleName>,
    grant: Grant<'a>,
    /// The actions whose rules apply.
    pub rules: Vec<PolicyAction>,
    pub growth: Growth<'a>,
}

/// Whether clients gain access to existing znodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Grant<'a> {
    Never,
    Always,
    IfWider(&'a SecurityChange),
}

/// The growth that is checked against ceilings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Growth<'a> {
    None,
    NewEnsemble(&'a CreateSpec),
    /// The new number of voters and observers.
    Members(u16),
    Pods(&'a [PodChange]),
    Volumes,
}

impl Intent {
    pub fn requirements(&self) -> Requirements<'_> {
        use PolicyAction::{
            Configure, PodTemplate, Replace, Restore, Stop, Upgrade, ZnodeDelete, ZnodeWrite,
        };
        let action = self.action();
        let base = Requirements {
            verbs: vec![action.descriptor().verb],
            source: None,
            grant: Grant::Never,
            rules: vec![action.into()],
            growth: Growth::None,
        };
        match self {
            Self::Create(spec) => base.with_creation(spec),
            Self::Scale { to } => Requirements { growth: Growth::Members(*to), ..base },
            Self::ScaleWithObservers { to, observers } => {
                Requirements { growth: Growth::Members(to.saturating_add(*observers)), ..base }
            }
            Self::PodTemplate { changes } => Requirements { growth: Growth::Pods(changes), ..base },
            Self::ExpandVolumes { volume: _, storage: _ } => {
                Requirements { growth: Growth::Volumes, ..base }
            }
            Self::Security(change) => Requirements { grant: Grant::IfWider(change), ..base },
            Self::Adopt => Requirements { rules: vec![Upgrade, Configure, PodTemplate], ..base },
            // The rule `restore` alone is for filling an empty ensemble that keeps running.
            Self::Restore { source, at: _, zxid: _ } => Requirements {
                source: Some(source),
                rules: vec![Restore, Stop, ZnodeWrite, ZnodeDelete],
                ..base
            },
            // No ceiling may stand in the way of a recovery. Stopped members, and the volumes that
            // would replace theirs, count already.
            Self::Recover { lost: _ } => Requirements { rules: vec![Restore, Replace], ..base },
            // Its subject checks the roles and rules, which depend on paths.
            Self::Data(_) => base,
            Self::Start | Self::Repair | Self::Replace { myid: _ } => base,
            Self::Restart { by: _ }
            | Self::RestartMember { myid: _ }
            | Self::Delete { volumes: _ }
            | Self::Upgrade { version: _, image: _ }
            | Self::Configure { changes: _, later: _ }
            | Self::Stop
            | Self::UndoAdoption => base,
        }
    }
}

impl<'a> Requirements<'a> {
    /// Returns each verb that a change to `ensemble` takes, with the ensemble that it is needed on.
    pub fn verbs<'b>(
        &'b self,
        ensemble: &'b EnsembleName,
    ) -> impl Iterator<Item = (Verb, &'b EnsembleName)> {
        self.verbs
            .iter()
            .map(move |verb| (*verb, ensemble))
            .chain(self.source.map(|source| (Verb::Admin, source)))
    }

    /// Returns whether clients would gain access to an ensemble with this configuration. That
    /// outlasts a temporary role, so it takes a permanent administrator.
    pub fn grants_access(&self, current: &Security) -> bool {
        match self.grant {
            Grant::Never => false,
            Grant::Always => true,
            Grant::IfWider(change) => change.widens_access(current),
        }
    }

    fn with_creation(mut self, spec: &'a CreateSpec) -> Self {
        let CreateSpec {
            reuses_volumes,
            settings,
            security,
            driver: _,
            members: _,
            observers: _,
            version: _,
            image: _,
            cpu: _,
            memory: _,
            heap_mb: _,
            storage: _,
            storage_class: _,
            volumes: _,
            pods: _,
            package: _,
            network_policy: _,
        } = spec;
        let has_identities = security.has_client_sasl()
            || security.trusted_sources().any(|source| *source != CertificateSource::Menagerie);
        // No preset has any of these.
        if has_identities || settings.iter().any(|change| change.key != SettingKey::MetricsProvider)
        {
            self.rules.push(PolicyAction::Configure);
        }
        // Users and holders of certificates get whatever the ACLs in the kept data grant to their
        // names.
        if has_identities && *reuses_volumes {
            self.verbs.push(Verb::Admin);
            self.grant = Grant::Always;
        }
        Self { growth: Growth::NewEnsemble(spec), ..self }
    }
}
