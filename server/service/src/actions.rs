//! The use cases of the actions on an ensemble.

pub mod create;
mod input;
pub mod plan;
pub mod pod_template;
mod security;
pub mod settings;
mod takeover;

use std::sync::Arc;

use menagerie_core::{clock::Clock, config::Config};
use menagerie_kubernetes::Clusters;
use menagerie_state::{FleetState, OpenOperations};
use menagerie_store::Store;
use tokio::sync::{Notify, watch};
use typed_builder::TypedBuilder;

use crate::{
    audit::AuditService, backups::BackupService, clients::ClientService, lookup::Lookup,
    member_checks::MemberCheckService, objects::ObjectService, self_service::PolicyService,
    sessions::SessionService, tenants::TenantService,
};

/// Plans the actions on an ensemble.
#[derive(TypedBuilder)]
pub struct ActionService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    open_operations: watch::Sender<OpenOperations>,
    operations_wake: Arc<Notify>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    sessions: Arc<SessionService>,
    policies: Arc<PolicyService>,
    clients: Arc<ClientService>,
    member_checks: Arc<MemberCheckService>,
    backups: Arc<BackupService>,
    objects: Arc<ObjectService>,
    tenants: Arc<TenantService>,
}
