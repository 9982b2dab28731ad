//! Builds the services, lowest layer first. Each takes only those above it in this file, so they
//! can't form a circle.

use std::sync::Arc;

use menagerie_integrations::archive::Archive;
use secrecy::SecretString;

use crate::{
    Components, Services, access::AccessService, access::Credentials, actions::ActionService,
    addresses::AddressService, admission::AdmissionService, alerts::AlertService,
    alerts::receiver::ReceiverCache, audit::AuditService, backups::BackupService,
    clients::ClientService, clusters::ConnectionService, ensemble::EnsembleService,
    fleet::FleetService, idempotency::IdempotencyService, lookup::Lookup,
    member_checks::MemberCheckService, moves::MoveService, objects::ObjectService,
    opensaola::OpenSaolaService, operations::OperationService, rehearsals::RehearsalService,
    requests::RequestService, self_service::PolicyService, sessions::SessionService,
    teams::TeamService, tenants::TenantService, timeline::TimelineService, znodes::ZnodeService,
};

/// The services that handlers and tasks call.
pub(crate) struct Subjects {
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    idempotency: Arc<IdempotencyService>,
    access: Arc<AccessService>,
    connections: Arc<ConnectionService>,
    sessions: Arc<SessionService>,
    policies: Arc<PolicyService>,
    alerts: Arc<AlertService>,
    clients: Arc<ClientService>,
    member_checks: Arc<MemberCheckService>,
    addresses: Arc<AddressService>,
    timeline: Arc<TimelineService>,
    opensaola: Arc<OpenSaolaService>,
    znodes: Arc<ZnodeService>,
    backups: Arc<BackupService>,
    objects: Arc<ObjectService>,
    tenants: Arc<TenantService>,
    actions: Arc<ActionService>,
    operations: Arc<OperationService>,
    rehearsals: Arc<RehearsalService>,
    moves: Arc<MoveService>,
    requests: Arc<RequestService>,
    fleet: Arc<FleetService>,
    teams: Arc<TeamService>,
    ensembles: Arc<EnsembleService>,
}

impl Subjects {
    pub(crate) fn new(
        components: &Components,
        archive: Option<Box<dyn Archive>>,
        encryption_key: Option<&SecretString>,
    ) -> Self {
        let Components {
            config,
            store,
            accounts,
            clusters,
            state,
            metrics,
            open_operations,
            database_error,
            operations_wake,
            ..
        } = components;
        let Components { clock, started_at, .. } = *components;
        let lookup = Arc::new(
            Lookup::builder()
                .clusters(clusters.clone())
                .state(state.clone())
                .open_operations(open_operations.clone())
                .build(),
        );
        let audit = Arc::new(AuditService::builder().clock(clock).store(store.clone()).build());
        let idempotency =
            Arc::new(IdempotencyService::builder().clock(clock).store(store.clone()).build());
        let access = Arc::new(
            AccessService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .accounts(accounts.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .credentials(Credentials::new(encryption_key))
                .build(),
        );
        let connections = Arc::new(
            ConnectionService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .access(access.clone())
                .build(),
        );
        let sessions = Arc::new(
            SessionService::builder()
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .access(access.clone())
                .build(),
        );
        let policies = Arc::new(
            PolicyService::builder()
                .clock(clock)
                .store(store.clone())
                .accounts(accounts.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .access(access.clone())
                .build(),
        );
        let admission = Arc::new(
            AdmissionService::builder()
                .clock(clock)
                .store(store.clone())
                .metrics(metrics.clone())
                .operations_wake(operations_wake.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .access(access.clone())
                .policies(policies.clone())
                .build(),
        );
        let alerts = Arc::new(
            AlertService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .access(access.clone())
                .receivers(ReceiverCache::new(config, encryption_key))
                .build(),
        );
        let clients = Arc::new(
            ClientService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .sessions(sessions.clone())
                .build(),
        );
        let member_checks = Arc::new(
            MemberCheckService::builder()
                .config(config.clone())
                .clock(clock)
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .sessions(sessions.clone())
                .build(),
        );
        let addresses = Arc::new(
            AddressService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .state(state.clone())
                .started_at(started_at)
                .access(access.clone())
                .sessions(sessions.clone())
                .build(),
        );
        let timeline = Arc::new(
            TimelineService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .started_at(started_at)
                .lookup(lookup.clone())
                .build(),
        );
        let opensaola = Arc::new(
            OpenSaolaService::builder()
                .config(config.clone())
                .clusters(clusters.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .admission(admission.clone())
                .build(),
        );
        let archive: Option<Arc<dyn Archive>> = archive.map(Arc::from);
        let znodes = Arc::new(
            ZnodeService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .access(access.clone())
                .sessions(sessions.clone())
                .policies(policies.clone())
                .admission(admission.clone())
                .clients(clients.clone())
                .archive(archive.clone())
                .build(),
        );
        let backups = Arc::new(
            BackupService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .sessions(sessions.clone())
                .policies(policies.clone())
                .admission(admission.clone())
                .clients(clients.clone())
                .znodes(znodes.clone())
                .archive(archive)
                .build(),
        );
        let objects = Arc::new(
            ObjectService::builder()
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .admission(admission.clone())
                .backups(backups.clone())
                .build(),
        );
        let tenants = Arc::new(
            TenantService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .state(state.clone())
                .open_operations(open_operations.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .sessions(sessions.clone())
                .policies(policies.clone())
                .admission(admission.clone())
                .clients(clients.clone())
                .znodes(znodes.clone())
                .backups(backups.clone())
                .build(),
        );
        let actions = Arc::new(
            ActionService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .open_operations(open_operations.clone())
                .operations_wake(operations_wake.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .sessions(sessions.clone())
                .policies(policies.clone())
                .clients(clients.clone())
                .member_checks(member_checks.clone())
                .backups(backups.clone())
                .objects(objects.clone())
                .tenants(tenants.clone())
                .build(),
        );
        let operations = Arc::new(
            OperationService::builder()
                .clock(clock)
                .store(store.clone())
                .state(state.clone())
                .operations_wake(operations_wake.clone())
                .lookup(lookup.clone())
                .policies(policies.clone())
                .admission(admission.clone())
                .znodes(znodes.clone())
                .backups(backups.clone())
                .tenants(tenants.clone())
                .actions(actions.clone())
                .build(),
        );
        let rehearsals = Arc::new(
            RehearsalService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .access(access.clone())
                .policies(policies.clone())
                .admission(admission.clone())
                .backups(backups.clone())
                .actions(actions.clone())
                .operations(operations.clone())
                .build(),
        );
        let moves = Arc::new(
            MoveService::builder()
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .operations_wake(operations_wake.clone())
                .lookup(lookup.clone())
                .audit(audit.clone())
                .admission(admission.clone())
                .clients(clients.clone())
                .znodes(znodes.clone())
                .backups(backups.clone())
                .actions(actions.clone())
                .operations(operations.clone())
                .build(),
        );
        let requests = Arc::new(
            RequestService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .accounts(accounts.clone())
                .clusters(clusters.clone())
                .open_operations(open_operations.clone())
                .operations_wake(operations_wake.clone())
                .lookup(lookup.clone())
                .access(access.clone())
                .policies(policies.clone())
                .admission(admission.clone())
                .opensaola(opensaola.clone())
                .znodes(znodes.clone())
                .backups(backups.clone())
                .objects(objects.clone())
                .tenants(tenants.clone())
                .actions(actions.clone())
                .operations(operations.clone())
                .moves(moves.clone())
                .build(),
        );
        let fleet = Arc::new(
            FleetService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .metrics(metrics.clone())
                .open_operations(open_operations.clone())
                .database_error(database_error.clone())
                .lookup(lookup.clone())
                .access(access.clone())
                .alerts(alerts.clone())
                .backups(backups.clone())
                .actions(actions.clone())
                .requests(requests.clone())
                .build(),
        );
        let teams = Arc::new(
            TeamService::builder()
                .state(state.clone())
                .policies(policies.clone())
                .alerts(alerts.clone())
                .requests(requests.clone())
                .build(),
        );
        let ensembles = Arc::new(
            EnsembleService::builder()
                .config(config.clone())
                .clock(clock)
                .store(store.clone())
                .clusters(clusters.clone())
                .state(state.clone())
                .lookup(lookup.clone())
                .access(access.clone())
                .alerts(alerts.clone())
                .clients(clients.clone())
                .timeline(timeline.clone())
                .opensaola(opensaola.clone())
                .backups(backups.clone())
                .actions(actions.clone())
                .operations(operations.clone())
                .rehearsals(rehearsals.clone())
                .requests(requests.clone())
                .fleet(fleet.clone())
                .build(),
        );

        Self {
            lookup,
            audit,
            idempotency,
            access,
            connections,
            sessions,
            policies,
            alerts,
            clients,
            member_checks,
            addresses,
            timeline,
            opensaola,
            znodes,
            backups,
            objects,
            tenants,
            actions,
            operations,
            rehearsals,
            moves,
            requests,
            fleet,
            teams,
            ensembles,
        }
    }
}

impl Services {
    pub fn lookup(&self) -> &Lookup {
        &self.parts().subjects.lookup
    }

    pub fn audit(&self) -> &AuditService {
        &self.parts().subjects.audit
    }

    pub fn idempotency(&self) -> &IdempotencyService {
        &self.parts().subjects.idempotency
    }

    pub fn access(&self) -> &AccessService {
        &self.parts().subjects.access
    }

    pub fn connections(&self) -> &ConnectionService {
        &self.parts().subjects.connections
    }

    pub fn sessions(&self) -> &SessionService {
        &self.parts().subjects.sessions
    }

    pub fn self_service(&self) -> &PolicyService {
        &self.parts().subjects.policies
    }

    pub fn alerts(&self) -> &AlertService {
        &self.parts().subjects.alerts
    }

    pub fn clients(&self) -> &ClientService {
        &self.parts().subjects.clients
    }

    pub fn member_checks(&self) -> &MemberCheckService {
        &self.parts().subjects.member_checks
    }

    pub fn addresses(&self) -> &AddressService {
        &self.parts().subjects.addresses
    }

    pub fn timeline(&self) -> &TimelineService {
        &self.parts().subjects.timeline
    }

    pub fn opensaola(&self) -> &OpenSaolaService {
        &self.parts().subjects.opensaola
    }

    pub fn znodes(&self) -> &ZnodeService {
        &self.parts().subjects.znodes
    }

    pub fn backups(&self) -> &BackupService {
        &self.parts().subjects.backups
    }

    pub fn objects(&self) -> &ObjectService {
        &self.parts().subjects.objects
    }

    pub fn tenants(&self) -> &TenantService {
        &self.parts().subjects.tenants
    }

    pub fn actions(&self) -> &ActionService {
        &self.parts().subjects.actions
    }

    pub fn operations(&self) -> &OperationService {
        &self.parts().subjects.operations
    }

    pub fn rehearsals(&self) -> &RehearsalService {
        &self.parts().subjects.rehearsals
    }

    pub fn moves(&self) -> &MoveService {
        &self.parts().subjects.moves
    }

    pub fn requests(&self) -> &RequestService {
        &self.parts().subjects.requests
    }

    pub fn fleet(&self) -> &FleetService {
        &self.parts().subjects.fleet
    }

    pub fn teams(&self) -> &TeamService {
        &self.parts().subjects.teams
    }

    pub fn ensembles(&self) -> &EnsembleService {
        &self.parts().subjects.ensembles
    }
}
