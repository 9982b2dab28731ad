//! The data that pages read from the server. Changes don't pass through here: they are plain form posts.

mod declare;
mod error;
pub(crate) mod json;
mod told;

use menagerie_model::{
    EnsembleName, EnsemblePage, MyId, OperationId, Shared, Viewer,
    access::{CompanyPage, CompanyQuery, CredentialsPage, PeoplePage, PeopleQuery, SessionsPage, TokensPage, Why, WhyQuery},
    action::{
        create::CreateForm,
        forms::{ConfigurePage, CreatePage, PodTemplatePage, RestartPage, UpgradePage},
        pod_template::PodForm,
        setting::ConfigureForm,
    },
    alert::page::{AlertsPage, ReceiversPage, RulesPage},
    audit::{AuditPage, AuditQuery},
    backup::page::BackupsPage,
    ensemble::{
        client::Clients,
        log_page::{LogPage, LogQuery},
        status_link::StatusLinksPage,
        timeline::{TimelinePage, TimelineQuery},
    },
    error::AppError,
    fleet::{
        FleetPage, FleetQuery,
        findings::FindingsPage,
        objects::{ObjectPlan, ObjectQuery, ObjectsPage},
        search::Found,
        what_if::{WhatIfPage, WhatIfQuery},
    },
    kubernetes::manifest::{Manifest, ManifestQuery},
    operation::page::{OperationPage, OperationQuery, OperationsPage},
    package::{
        PackagePlan, PackageQuery, PackageUpdate, PackagesPage, PublishPage,
        operator::{OperatorForm, OperatorPage, OperatorPlan, OperatorQuery},
    },
    plan::{Plan, RestartBy},
    znode::{
        ZnodeQuery,
        change::ZnodeForm,
        compare::{ComparePage, CompareQuery},
        import::ImportPage,
        page::{ZnodeChangePage, ZnodePage},
        search::{FindPage, FindQuery},
        usage_page::UsagePage,
    },
};

use self::declare::reads;
pub use self::error::UnreadError;
pub(crate) use self::told::{Asked, ask};

/// The request's backend, which the server puts into the Leptos context. `None` if no user is signed in.
#[cfg(feature = "ssr")]
#[derive(Clone)]
pub struct BackendHandle(pub Option<std::sync::Arc<dyn Backend>>);

reads! {
    /// One page of accounts.
    "list_people" => fn list_people(query: PeopleQuery) -> Result<PeoplePage, AppError>;
    /// Why whoever asks may do something, or not.
    "get_why" => fn get_why(#[server(default)] query: WhyQuery) -> Result<Why, AppError>;
    /// API tokens.
    "list_tokens" => fn list_tokens() -> Result<TokensPage, AppError>;
    /// The company's sign-in.
    "get_company" => fn get_company(query: CompanyQuery) -> Result<CompanyPage, AppError>;
    /// Credentials for ensembles.
    "get_credentials" => fn get_credentials() -> Result<CredentialsPage, AppError>;
    /// The own web sessions.
    "list_sessions" => fn list_sessions() -> Result<SessionsPage, AppError>;
    /// Who is looking.
    "get_viewer" => fn get_viewer() -> Result<Viewer, UnreadError>;
    /// What fires in a part of the fleet; everywhere where that is none.
    "list_alerts" => fn list_alerts(#[server(default)] scope: String) -> Result<AlertsPage, AppError>;
    /// The rules of alerts as they are applied there.
    "get_alert_rules" => fn get_alert_rules(#[server(default)] scope: String) -> Result<RulesPage, AppError>;
    /// Who is told of alerts.
    "list_receivers" => fn list_receivers() -> Result<ReceiversPage, AppError>;
    /// What a loss of nodes, zones or pods would cost.
    "what_if" => fn what_if(#[server(default)] query: WhatIfQuery) -> Result<WhatIfPage, AppError>;
    /// The links to an ensemble's status page.
    "list_status_links" => fn list_status_links(name: EnsembleName) -> Result<StatusLinksPage, AppError>;
    /// One page of the audit.
    "list_audit" => fn list_audit(query: AuditQuery) -> Result<AuditPage, AppError>;
    /// The settings with what is wrong in a form, and its review.
    "get_configure" => fn get_configure(name: EnsembleName, form: ConfigureForm) -> Result<ConfigurePage, AppError>;
    /// The create form with its faults, and its review.
    "get_create" => fn get_create(form: CreateForm) -> Result<CreatePage, AppError>;
    /// One ensemble.
    "get_ensemble" => fn get_ensemble(name: EnsembleName) -> Result<EnsemblePage, AppError>;
    /// All of them.
    "list_findings" => fn list_findings() -> Result<FindingsPage, AppError>;
    /// One page of the fleet.
    "list_fleet" => fn list_fleet(query: FleetQuery) -> Result<Shared<FleetPage>, UnreadError>;
    /// The newest entries of its members' logs.
    "get_logs" => fn get_logs(name: EnsembleName, #[server(default)] query: LogQuery) -> Result<LogPage, AppError>;
    /// One object, whole.
    "get_manifest" => fn get_manifest(name: EnsembleName, #[server(default)] query: ManifestQuery) -> Result<Manifest, AppError>;
    /// All of them.
    "list_objects" => fn list_objects() -> Result<ObjectsPage, AppError>;
    /// What a change of one would do.
    "plan_object" => fn plan_object(#[server(default)] query: ObjectQuery) -> Result<ObjectPlan, AppError>;
    /// One page of operations.
    "list_operations" => fn list_operations(query: OperationQuery) -> Result<OperationsPage, AppError>;
    /// One operation.
    "get_operation" => fn get_operation(id: OperationId) -> Result<OperationPage, AppError>;
    /// The packages of every cluster.
    "list_packages" => fn list_packages() -> Result<PackagesPage, AppError>;
    /// The page that publishes.
    "get_publish" => fn get_publish(cluster: String) -> Result<PublishPage, AppError>;
    /// What a change of a package would do.
    "plan_package" => fn plan_package(query: PackageQuery) -> Result<PackagePlan, AppError>;
    /// What asking for another package would do to an ensemble.
    "plan_package_update" => fn plan_package_update(name: EnsembleName) -> Result<PackageUpdate, AppError>;
    /// The form of a new operator, what is wrong in it, and its review.
    "get_operator" => fn get_operator(form: OperatorForm) -> Result<OperatorPage, AppError>;
    /// What a change of an operator would do.
    "plan_operator" => fn plan_operator(query: OperatorQuery) -> Result<OperatorPlan, AppError>;
    /// What a restart would do by somebody, and who else could do it.
    "get_restart" => fn get_restart(name: EnsembleName, #[server(default)] by: RestartBy) -> Result<RestartPage, AppError>;
    /// What a deletion would do, with the volumes or without.
    "plan_delete" => fn plan_delete(name: EnsembleName, volumes: bool) -> Result<Plan, AppError>;
    /// What a stop would do.
    "plan_stop" => fn plan_stop(name: EnsembleName) -> Result<Plan, AppError>;
    /// What a start would do.
    "plan_start" => fn plan_start(name: EnsembleName) -> Result<Plan, AppError>;
    /// What a repair would do.
    "plan_repair" => fn plan_repair(name: EnsembleName) -> Result<Plan, AppError>;
    /// What replacing a lost member would do.
    "plan_replace" => fn plan_replace(name: EnsembleName, myid: MyId) -> Result<Plan, AppError>;
    /// What a change of size would do.
    "plan_scale" => fn plan_scale(name: EnsembleName, to: u16) -> Result<Plan, AppError>;
    /// What a change of version would do. The image is the configuration's.
    "plan_upgrade" => fn plan_upgrade(name: EnsembleName, version: String) -> Result<Plan, AppError>;
    /// Which versions can be chosen.
    "get_upgrade" => fn get_upgrade(name: EnsembleName) -> Result<UpgradePage, AppError>;
    /// The pod template with what is wrong in a form, and its review.
    "get_pod_template" => fn get_pod_template(name: EnsembleName, form: PodForm) -> Result<PodTemplatePage, AppError>;
    /// What has the words.
    "search" => fn search(#[server(default)] q: String) -> Result<Vec<Found>, AppError>;
    /// What happened to it, and its numbers.
    "get_timeline" => fn get_timeline(name: EnsembleName, #[server(default)] query: TimelineQuery) -> Result<TimelinePage, AppError>;
    /// A znode, and the tree opened along its path.
    "get_znode" => fn get_znode(name: EnsembleName, query: ZnodeQuery) -> Result<ZnodePage, AppError>;
    /// The form that changes a znode. It answers with the status of what it was refused for.
    "get_znode_change" => fn get_znode_change(name: EnsembleName, deed: String, form: ZnodeForm) -> Result<(ZnodeChangePage, Option<AppError>), AppError>;
    /// What an import from a file would do.
    "get_znode_import" => fn get_znode_import(name: EnsembleName) -> Result<ImportPage, AppError>;
    /// The next piece of a search below a znode.
    "find_znodes" => fn find_znodes(name: EnsembleName, query: FindQuery) -> Result<FindPage, AppError>;
    /// Who is connected to an ensemble.
    "list_clients" => fn list_clients(name: EnsembleName) -> Result<Clients, AppError>;
    /// The next piece of a comparison of two trees.
    "compare_znodes" => fn compare_znodes(name: EnsembleName, query: CompareQuery) -> Result<ComparePage, AppError>;
    /// How much the branches below a znode hold.
    "get_znode_usage" => fn get_znode_usage(name: EnsembleName, path: String) -> Result<UsagePage, AppError>;
    /// An ensemble's backups.
    "get_backups" => fn get_backups(name: EnsembleName) -> Result<BackupsPage, AppError>;
}
