//! The data that pages read from the server. Changes don't pass through here: they are plain form
//! posts.

mod declare;

use menagerie_model::{
    EnsembleName, MyId, OperationId,
    actions::{ActionKind, restart::RestartBy},
    audit::AuditQuery,
    error::AppError,
    opensaola::{PackagePlan, PackageUpdate, operator::OperatorPlan},
    operations::query::OperationQuery,
    plan::Plan,
    requests::RequestId,
    timeline::series::Series,
};
use menagerie_view::{
    access::{
        account::{SessionsPage, UsersPage, UsersQuery},
        credential::CredentialsPage,
        explain::{AccessExplanation, AccessQuery},
        oidc::{OidcPage, OidcQuery},
        temporary::RolesPage,
        token::TokensPage,
        viewer::Viewer,
    },
    actions::{
        create::CreateForm,
        expand_volumes::{ExpandForm, ExpandPage},
        pages::{ConfigurePage, CreatePage, PodTemplatePage, RestartPage, UpgradePage},
        pod_template::form::PodForm,
        restore::{RecoverQuery, RestorePage, RestorePointForm},
        security::{SecurityPage, form::SecurityForm},
        settings::form::ConfigureForm,
    },
    addresses::AddressesPage,
    alerts::{
        list::AlertQuery,
        page::{AlertsPage, ReceiversPage, RulesPage},
    },
    audit::AuditPage,
    backups::{
        page::BackupsPage,
        past::{PastPage, PastQuery},
        restore::BringBackQuery,
    },
    clusters::ConnectionsPage,
    ensemble::{
        client_load::{ClientLoad, LoadQuery},
        logs::{LogPage, LogQuery, LogsInRange},
        manifest::{Manifest, ManifestQuery},
        page::{EnsemblePage, EnsembleSummary},
        settings::SettingsPage,
        status_link::StatusLinksPage,
        writes::{WritesPage, WritesQuery},
    },
    fleet::{
        FleetPage, FleetQuery,
        installation::InstallationPage,
        objects::{ObjectPlan, ObjectQuery, ObjectsPage},
        search::{NameKind, SearchHit, SearchOrigin},
        what_if::{WhatIfPage, WhatIfQuery},
    },
    moves::{MoveForm, MovePage},
    opensaola::{
        PackageQuery, PackagesPage, PublishPage,
        operator::{OperatorPage, OperatorQuery, check::OperatorForm},
    },
    operations::{OperationPage, OperationsPage},
    requests::{
        bulk::page::{BulkPage, BulkProgress},
        changes::{ChangesPage, ChangesQuery},
        page::{RequestPage, RequestQuery, RequestsPage},
    },
    self_service::{
        onboarding::OnboardingPage,
        policy_form::{PoliciesPage, PolicyEditorPage, PolicyPage},
        team::{TeamPage, TeamQuery, TeamsPage, TeamsQuery},
    },
    shared::Shared,
    tenants::{NewTenantForm, NewTenantPage, SharingPage, TenantChangeForm, TenantPage},
    timeline::{TimelinePage, TimelineQuery, range::TimeQuery},
    znodes::{
        ChildrenPage, ZnodeQuery,
        change::{action::ZnodeAction, form::ZnodeForm},
        compare::{ComparePage, CompareQuery},
        explorer::{ExplorerOptions, ExplorerPage, WindowQuery},
        import::ImportPage,
        page::ZnodeChangePage,
        search::{FindPage, FindQuery},
        usage::UsagePage,
    },
};

use self::declare::reads;

pub use crate::adaptations::error::RawError;
pub(crate) use crate::adaptations::{PageResource, page_resource};

/// The request's backend, which the server puts into the Leptos context. `None` if no user is
/// signed in.
#[cfg(feature = "ssr")]
#[derive(Clone)]
pub struct BackendHandle(pub Option<std::sync::Arc<dyn Backend>>);

/// A page of the manual.
#[derive(Clone, Debug, serde::Serialize, serde::Deserialize)]
pub struct HelpPage {
    pub title: String,
    pub html: String,
    /// The table of contents, as HTML.
    pub contents: String,
    /// Whether the page is in English, although the user has another language.
    pub is_untranslated: bool,
}

/// Reads an ensemble for its frame. Unless `sets_status`, a failure leaves the HTTP status to the
/// page inside.
pub(crate) async fn get_framed_ensemble(
    name: EnsembleName,
    sets_status: bool,
) -> Result<EnsemblePage, RawError> {
    if sets_status {
        return get_ensemble(name).await;
    }
    #[cfg(feature = "ssr")]
    if let Some(BackendHandle(Some(backend))) = leptos::context::use_context::<BackendHandle>() {
        return backend.get_ensemble(name).await.map_err(RawError::from);
    }
    get_ensemble(name).await
}

reads! {
    /// Lists one page of accounts.
    "list_users" => fn list_users(query: UsersQuery) -> Result<UsersPage, AppError>;
    /// Explains why the user has or lacks a permission.
    "explain_access" => fn explain_access(
        #[server(default)] query: AccessQuery,
    ) -> Result<AccessExplanation, AppError>;
    /// Lists API tokens.
    "list_tokens" => fn list_tokens() -> Result<TokensPage, AppError>;
    /// Returns the OIDC provider's status, group rules and users.
    "get_oidc" => fn get_oidc(query: OidcQuery) -> Result<OidcPage, AppError>;
    /// Lists the clusters with their connections.
    "get_cluster_connections" => fn get_cluster_connections() -> Result<ConnectionsPage, AppError>;
    "get_addresses" => fn get_addresses() -> Result<AddressesPage, AppError>;
    /// Lists the credentials for ensembles.
    "get_credentials" => fn get_credentials() -> Result<CredentialsPage, AppError>;
    /// Lists the user's own web sessions.
    "list_sessions" => fn list_sessions() -> Result<SessionsPage, AppError>;
    /// Lists the user's own roles.
    "list_own_roles" => fn list_own_roles() -> Result<RolesPage, AppError>;
    /// Returns the signed-in user and the data that the layout shows.
    "get_viewer" => fn get_viewer() -> Result<Viewer, RawError>;
    /// Lists the problems of the fleet, or the alerts of one ensemble.
    "list_alerts" => fn list_alerts(
        #[server(default)] query: AlertQuery,
        #[server(default)] time: TimeQuery,
    ) -> Result<AlertsPage, AppError>;
    /// Returns the alert rules in effect in `scope`.
    "get_alert_rules" => fn get_alert_rules(
        #[server(default)] scope: String,
    ) -> Result<RulesPage, AppError>;
    /// Lists the alert receivers and their deliveries.
    "list_receivers" => fn list_receivers(scope: String) -> Result<ReceiversPage, AppError>;
    /// Predicts the impact of losing nodes, zones or pods.
    "what_if" => fn what_if(#[server(default)] query: WhatIfQuery) -> Result<WhatIfPage, AppError>;
    "get_teams" => fn get_teams(
        #[server(default)] query: TeamsQuery,
    ) -> Result<TeamsPage, AppError>;
    "get_team" => fn get_team(
        #[server(default)] query: TeamQuery,
    ) -> Result<Option<TeamPage>, AppError>;
    /// Lists the links to an ensemble's status page.
    "list_status_links" => fn list_status_links(
        name: EnsembleName,
    ) -> Result<StatusLinksPage, AppError>;
    /// Lists one page of audit events.
    "list_audit" => fn list_audit(query: AuditQuery) -> Result<AuditPage, AppError>;
    /// Returns the current settings, the form's errors and, for a review, its plan.
    "get_configure" => fn get_configure(
        name: EnsembleName,
        form: ConfigureForm,
    ) -> Result<ConfigurePage, AppError>;
    /// Returns the creation form with its errors and, for a review, its plan.
    "get_create" => fn get_create(form: CreateForm) -> Result<CreatePage, AppError>;
    /// Returns the data of an ensemble's page.
    "get_ensemble" => fn get_ensemble(name: EnsembleName) -> Result<EnsemblePage, RawError>;
    /// Returns an ensemble's settings, pod template, volumes and security.
    "get_ensemble_settings" => fn get_ensemble_settings(
        name: EnsembleName,
    ) -> Result<SettingsPage, AppError>;
    /// Returns an ensemble with the guards that block its actions.
    "get_ensemble_summary" => fn get_ensemble_summary(
        name: EnsembleName,
    ) -> Result<EnsembleSummary, AppError>;
    /// Returns the first page of the settings.
    "get_installation" => fn get_installation() -> Result<InstallationPage, AppError>;
    /// Lists one page of ensembles.
    "list_fleet" => fn list_fleet(query: FleetQuery) -> Result<Shared<FleetPage>, RawError>;
    /// Returns the newest log entries of an ensemble's members.
    "get_logs" => fn get_logs(
        name: EnsembleName,
        #[server(default)] query: LogQuery,
    ) -> Result<LogPage, RawError>;
    /// Returns the log page for a time range.
    "get_logs_in_range" => fn get_logs_in_range(
        name: EnsembleName,
        #[server(default)] query: LogQuery,
        #[server(default)] time: TimeQuery,
    ) -> Result<LogsInRange, AppError>;
    /// Returns the metrics for the overview's charts, or `None` without Postgres.
    "get_overview_series" => fn get_overview_series(
        name: EnsembleName,
    ) -> Result<Option<Series>, RawError>;
    /// Returns the full manifest of one of an ensemble's objects.
    "get_manifest" => fn get_manifest(
        name: EnsembleName,
        #[server(default)] query: ManifestQuery,
    ) -> Result<Manifest, AppError>;
    /// Lists leftover volumes and hidden workloads.
    "list_objects" => fn list_objects() -> Result<ObjectsPage, AppError>;
    /// Plans removing leftover volumes, or hiding or showing a workload.
    "plan_object" => fn plan_object(
        #[server(default)] query: ObjectQuery,
    ) -> Result<ObjectPlan, AppError>;
    /// Lists one page of the changes to an ensemble, or to all.
    "list_changes" => fn list_changes(
        #[server(default)] name: Option<EnsembleName>,
        #[server(default)] query: ChangesQuery,
    ) -> Result<ChangesPage, AppError>;
    /// Lists one page of change requests.
    "list_requests" => fn list_requests(
        #[server(default)] query: RequestQuery,
    ) -> Result<RequestsPage, AppError>;
    /// Returns a change request with a fresh preview or, for a bulk change that no longer waits,
    /// its progress.
    "get_request" => fn get_request(
        id: RequestId,
    ) -> Result<(RequestPage, Option<BulkProgress>), AppError>;
    /// Returns the form or the plan of a bulk change. Takes the page's query string, which is
    /// shorter than nested arguments would be.
    "get_bulk" => fn get_bulk(#[server(default)] query: String) -> Result<BulkPage, AppError>;
    /// Lists one page of operations.
    "list_operations" => fn list_operations(
        query: OperationQuery,
    ) -> Result<OperationsPage, AppError>;
    /// Returns the data of an operation's page.
    "get_operation" => fn get_operation(id: OperationId) -> Result<OperationPage, AppError>;
    /// Lists the packages of every cluster.
    "list_packages" => fn list_packages() -> Result<PackagesPage, AppError>;
    /// Returns the data of the page that publishes a package.
    "get_publish" => fn get_publish(cluster: String) -> Result<PublishPage, AppError>;
    /// Plans a change to a package.
    "plan_package" => fn plan_package(query: PackageQuery) -> Result<PackagePlan, AppError>;
    /// Plans moving an ensemble to another package.
    "plan_package_update" => fn plan_package_update(
        name: EnsembleName,
    ) -> Result<PackageUpdate, AppError>;
    /// Returns the form for a new operator with its errors and, for a review, its plan.
    "get_operator" => fn get_operator(form: OperatorForm) -> Result<OperatorPage, AppError>;
    /// Plans a change to an operator.
    "plan_operator" => fn plan_operator(query: OperatorQuery) -> Result<OperatorPlan, AppError>;
    /// Plans a restart with the given method and lists the other methods.
    "get_restart" => fn get_restart(
        name: EnsembleName,
        #[server(default)] by: RestartBy,
        #[server(default)] member: Option<MyId>,
    ) -> Result<RestartPage, AppError>;
    /// Plans deleting an ensemble, with or without its volumes.
    "plan_delete" => fn plan_delete(name: EnsembleName, volumes: bool) -> Result<Plan, AppError>;
    /// Plans an action without parameters. Fails with `NoPage` for any other action.
    "plan_simple_action" => fn plan_simple_action(
        name: EnsembleName,
        action: ActionKind,
    ) -> Result<Plan, AppError>;
    /// Plans replacing a lost member.
    "plan_replace" => fn plan_replace(name: EnsembleName, myid: MyId) -> Result<Plan, AppError>;
    /// Loads the form of a restore from an exact backup, with its plan on review.
    "get_restore" => fn get_restore(
        name: EnsembleName,
        form: RestorePointForm,
    ) -> Result<RestorePage, AppError>;
    /// Plans the recovery from a lost quorum.
    "plan_recover" => fn plan_recover(
        name: EnsembleName,
        query: RecoverQuery,
    ) -> Result<Plan, AppError>;
    /// Loads the form that expands volumes, with its plan on review.
    "get_expand_volumes" => fn get_expand_volumes(
        name: EnsembleName,
        form: ExpandForm,
    ) -> Result<ExpandPage, AppError>;
    /// Loads the page for TLS and SASL, with its plan on review.
    "get_security" => fn get_security(
        name: EnsembleName,
        form: SecurityForm,
    ) -> Result<SecurityPage, AppError>;
    /// Plans scaling an ensemble.
    "plan_scale" => fn plan_scale(
        name: EnsembleName,
        to: u16,
        observers: Option<u16>,
    ) -> Result<Plan, AppError>;
    /// Plans a version change. The image comes from Menagerie's configuration.
    "plan_upgrade" => fn plan_upgrade(
        name: EnsembleName,
        version: String,
    ) -> Result<Plan, AppError>;
    /// Lists the versions that an ensemble can change to.
    "get_upgrade" => fn get_upgrade(name: EnsembleName) -> Result<UpgradePage, AppError>;
    /// Returns the current pod template, the form's errors and, for a review, its plan.
    "get_pod_template" => fn get_pod_template(
        name: EnsembleName,
        form: PodForm,
    ) -> Result<PodTemplatePage, AppError>;
    /// Lists one page of policies, starting after a scope.
    "list_policies" => fn list_policies(
        #[server(default)] after: String,
    ) -> Result<PoliciesPage, AppError>;
    /// Returns the policies that apply throughout a scope.
    "get_policy" => fn get_policy(#[server(default)] scope: String) -> Result<PolicyPage, AppError>;
    /// Returns the form of a scope's policy or, after a submission, its errors or its review.
    "get_policy_editor" => fn get_policy_editor(
        #[server(default)] scope: String,
    ) -> Result<PolicyEditorPage, AppError>;
    /// Returns the form that onboards a team or, after a submission, its next stage.
    "get_onboarding" => fn get_onboarding(
        #[server(default)] scope: String,
    ) -> Result<OnboardingPage, AppError>;
    /// Lists the names that a form offers.
    "list_names" => fn list_names(kind: NameKind) -> Result<Vec<String>, AppError>;
    /// Returns the page of the manual at a path below `/help`.
    "get_help" => fn get_help(#[server(default)] path: String) -> Result<HelpPage, AppError>;
    /// Runs the global search.
    "search" => fn search(
        #[server(default)] q: String,
        #[server(default)] origin: SearchOrigin,
    ) -> Result<Vec<SearchHit>, AppError>;
    /// Returns an ensemble's past events and metrics.
    "get_timeline" => fn get_timeline(
        name: EnsembleName,
        #[server(default)] query: TimelineQuery,
    ) -> Result<TimelinePage, AppError>;
    /// Returns a znode, the table of its children, and the tree expanded along its path.
    "get_znode" => fn get_znode(
        name: EnsembleName,
        query: ZnodeQuery,
        #[server(default)] options: ExplorerOptions,
    ) -> Result<ExplorerPage, AppError>;
    /// Returns a window of children for each branch.
    "list_znode_branches" => fn list_znode_branches(
        name: EnsembleName,
        #[server(default)] windows: Vec<WindowQuery>,
        #[server(default)] exact: bool,
    ) -> Result<Vec<ChildrenPage>, AppError>;
    /// Lists the actions that the user may take on a znode.
    "list_znode_actions" => fn list_znode_actions(
        name: EnsembleName,
        #[server(default)] path: String,
    ) -> Result<Vec<ZnodeAction>, AppError>;
    /// Returns the form that changes a znode. If a submission was rejected, the response has that
    /// error's HTTP status.
    "get_znode_change" => fn get_znode_change(
        name: EnsembleName,
        deed: String,
        form: ZnodeForm,
    ) -> Result<(ZnodeChangePage, Option<AppError>), AppError>;
    /// Previews an import from an uploaded file or a backup.
    "get_znode_import" => fn get_znode_import(
        name: EnsembleName,
        #[server(default)] subtree: BringBackQuery,
    ) -> Result<ImportPage, AppError>;
    /// Returns the next batch of a subtree search.
    "find_znodes" => fn find_znodes(
        name: EnsembleName,
        query: FindQuery,
    ) -> Result<FindPage, AppError>;
    /// Reads the load of an ensemble's clients.
    "get_client_load" => fn get_client_load(
        name: EnsembleName,
        #[server(default)] query: LoadQuery,
        is_refresh: bool,
    ) -> Result<ClientLoad, AppError>;
    /// Returns the writes of a period, as far as its logs are read.
    "get_writes" => fn get_writes(
        name: EnsembleName,
        #[server(default)] query: WritesQuery,
    ) -> Result<WritesPage, AppError>;
    /// Returns the next batch of a comparison of two subtrees.
    "compare_znodes" => fn compare_znodes(
        name: EnsembleName,
        query: CompareQuery,
    ) -> Result<ComparePage, AppError>;
    /// Returns the sizes of the subtrees under a znode.
    "get_znode_usage" => fn get_znode_usage(
        name: EnsembleName,
        path: String,
    ) -> Result<UsagePage, AppError>;
    "get_move" => fn get_move(
        name: EnsembleName,
        #[server(default)] form: MoveForm,
    ) -> Result<MovePage, AppError>;
    "get_new_tenant" => fn get_new_tenant(
        #[server(default)] form: NewTenantForm,
    ) -> Result<NewTenantPage, AppError>;
    "get_tenant" => fn get_tenant(
        name: EnsembleName,
        #[server(default)] form: TenantChangeForm,
    ) -> Result<TenantPage, AppError>;
    "get_sharing" => fn get_sharing(name: EnsembleName) -> Result<SharingPage, AppError>;
    /// Lists an ensemble's backups and restores.
    "get_backups" => fn get_backups(name: EnsembleName) -> Result<BackupsPage, AppError>;
    /// Reads a znode and its history from an exact backup.
    "get_past_znode" => fn get_past_znode(
        name: EnsembleName,
        query: PastQuery,
    ) -> Result<PastPage, AppError>;
}
