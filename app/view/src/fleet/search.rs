//! The query and results of the global search.

use menagerie_model::{
    EnsembleKind, EnsembleName, Health, MyId, Verb,
    access::{Rights, Scope},
    actions::ActionKind,
    operations::OperationRow,
    znodes::ZnodePath,
};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, VariantArray};

use crate::znodes::change::action::ZnodeAction;

/// The URL parameters of the search page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct SearchQuery {
    pub q: String,
}

/// The page from which the user searches.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SearchOrigin {
    /// `cluster/namespace/name`, or empty outside of an ensemble.
    pub ensemble: String,
    /// The selected znode, or empty.
    pub path: String,
}

/// The names that a form can offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NameKind {
    Scope,
    Ensemble,
    User,
}

/// One search result.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum SearchHit {
    /// The query named both an action and an ensemble.
    Action {
        ensemble: EnsembleName,
        action: ActionKind,
    },
    Ensemble {
        name: EnsembleName,
        health: Health,
    },
    Member {
        ensemble: EnsembleName,
        myid: MyId,
        pod: String,
        node: Option<String>,
    },
    Node {
        cluster: String,
        node: String,
        members: u16,
    },
    /// An open operation.
    Operation {
        row: OperationRow,
    },
    User {
        name: String,
    },
    Page {
        page: GlobalPage,
        /// Empty unless the page [exists once per cluster](GlobalPage::is_per_cluster).
        cluster: String,
    },
    Subpage {
        ensemble: EnsembleName,
        page: Subpage,
    },
    /// A znode, or the form of an action on it.
    Znode {
        ensemble: EnsembleName,
        path: ZnodePath,
        action: Option<ZnodeAction>,
    },
}

impl SearchHit {
    pub const fn needs_opensaola(&self) -> bool {
        matches!(
            self,
            Self::Page {
                page: GlobalPage::Packages | GlobalPage::Publish | GlobalPage::NewOperator,
                ..
            } | Self::Subpage { page: Subpage::Package, .. }
        )
    }

    /// Returns whether a user who can see the result's ensemble may also open the result.
    pub fn is_permitted(&self, rights: &Rights) -> bool {
        match self {
            Self::Action { ensemble, action } => {
                ensemble.kind().has_pods() && rights.may(action.descriptor().verb, ensemble)
            }
            Self::Page { page, cluster } => page.is_permitted(rights, cluster),
            Self::Subpage { ensemble, page } => {
                page.exists_for(ensemble.kind()) && rights.may(page.verb(), ensemble)
            }
            Self::Znode { ensemble, path, action } => {
                rights.may_at(action.map_or(Verb::ZnodeRead, ZnodeAction::verb), ensemble, path)
            }
            Self::User { .. } => rights.may_somewhere(Verb::Admin),
            Self::Ensemble { .. }
            | Self::Member { .. }
            | Self::Node { .. }
            | Self::Operation { .. } => true,
        }
    }
}

/// A page outside of any ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter, VariantArray)]
pub enum GlobalPage {
    Fleet,
    Problems,
    AlertRules,
    Receivers,
    WhatIf,
    Changes,
    Requests,
    Operations,
    Create,
    NewTenant,
    Bulk,
    Settings,
    Teams,
    Onboarding,
    Policies,
    NewPolicy,
    Packages,
    Publish,
    NewOperator,
    Clusters,
    Addresses,
    Objects,
    Views,
    Audit,
    Users,
    Tokens,
    Oidc,
    Credentials,
    OwnRoles,
    Sessions,
    Help,
}

impl GlobalPage {
    pub const fn is_per_cluster(self) -> bool {
        matches!(self, Self::Publish | Self::NewOperator)
    }

    fn is_permitted(self, rights: &Rights, cluster: &str) -> bool {
        match self {
            Self::Publish | Self::NewOperator => {
                rights.may_within(Verb::Package, &Scope::Cluster(cluster.into()))
            }
            Self::Clusters | Self::Addresses => rights.may_everywhere(Verb::Admin),
            Self::Users | Self::Oidc | Self::Credentials | Self::Onboarding | Self::NewPolicy => {
                rights.may_somewhere(Verb::Admin)
            }
            Self::Audit => rights.may_somewhere(Verb::AuditRead),
            Self::Receivers => rights.may_somewhere(Verb::Configure),
            Self::Create | Self::NewTenant => rights.may_somewhere(Verb::Create),
            Self::Bulk => rights.may_somewhere(Verb::Restart),
            _ => true,
        }
    }
}

/// A page of an ensemble, other than its overview and its plans.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter, VariantArray)]
pub enum Subpage {
    Connect,
    Znodes,
    History,
    Timeline,
    Logs,
    Alerts,
    Clients,
    Writes,
    Backups,
    Move,
    Changes,
    Operations,
    Audit,
    Settings,
    Sharing,
    TenantSettings,
    Usage,
    Find,
    Compare,
    Import,
    Manifest,
    StatusLinks,
    Package,
}

impl Subpage {
    fn exists_for(self, kind: EnsembleKind) -> bool {
        match kind {
            EnsembleKind::Kubernetes => self != Self::TenantSettings,
            EnsembleKind::ByAddress => self != Self::TenantSettings && !self.needs_kubernetes(),
            EnsembleKind::Tenant => {
                !matches!(self, Self::Move | Self::History) && !self.needs_kubernetes()
            }
        }
    }

    const fn needs_kubernetes(self) -> bool {
        matches!(
            self,
            Self::Logs
                | Self::Writes
                | Self::Operations
                | Self::Settings
                | Self::Sharing
                | Self::Manifest
                | Self::Package
        )
    }

    const fn verb(self) -> Verb {
        match self {
            Self::Connect
            | Self::Timeline
            | Self::Alerts
            | Self::Backups
            | Self::Changes
            | Self::Operations
            | Self::Settings
            | Self::TenantSettings
            | Self::Manifest => Verb::View,
            Self::Znodes
            | Self::History
            | Self::Clients
            | Self::Writes
            | Self::Usage
            | Self::Find
            | Self::Compare => Verb::ZnodeRead,
            Self::Logs => Verb::LogRead,
            Self::Audit => Verb::AuditRead,
            Self::Import => Verb::ZnodeWrite,
            Self::StatusLinks => Verb::Configure,
            Self::Package => Verb::Upgrade,
            Self::Move | Self::Sharing => Verb::Admin,
        }
    }
}
