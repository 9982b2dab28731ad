//! Implements the pages' `Backend` trait by calling the services as one user.

use std::time::Duration;

use app::{
    response::set_status,
    server_fns::{Backend, HelpPage},
};
use async_trait::async_trait;
use backon::{ConstantBuilder, Retryable};
use menagerie_api::problem;
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_i18n::Messages;
use menagerie_model::{
    EnsembleName, Language, MyId, OperationId,
    actions::{ActionKind, intent::Intent, restart::RestartBy},
    audit::AuditQuery,
    error::AppError,
    opensaola::{
        PackageAction, PackagePlan, PackageUpdate,
        operator::{OperatorAction, OperatorPlan},
    },
    operations::query::OperationQuery,
    plan::Plan,
    requests::RequestId,
    timeline::series::Series,
    znodes::ZnodePath,
};
use menagerie_routes as routes;
use menagerie_service::{
    Services,
    opensaola::{OperatorRequest, PackageRequest},
};
use menagerie_view::{
    access::{
        account::{SessionsPage, UsersPage, UsersQuery},
        credential::CredentialsPage,
        explain::{AccessExplanation, AccessQuery},
        oidc::{OidcPage, OidcQuery},
        one_time_secret::OneTimeSecret,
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
        object_action::ObjectAction,
        objects::{ObjectPlan, ObjectQuery, ObjectsPage},
        search::{NameKind, SearchHit, SearchOrigin},
        what_if::{WhatIfPage, WhatIfQuery},
    },
    moves::{MoveForm, MovePage},
    opensaola::{
        CheckedUpload, PackageQuery, PackagesPage, PublishPage,
        operator::{OperatorPage, OperatorQuery, check::OperatorForm},
    },
    operations::{OperationPage, OperationsPage},
    requests::{
        bulk::page::{BulkPage, BulkProgress, BulkQuery},
        changes::{ChangesPage, ChangesQuery},
        page::{RequestPage, RequestQuery, RequestsPage},
    },
    self_service::{
        onboarding::OnboardingPage,
        policy_form::{PoliciesPage, PolicyEditorPage, PolicyForm, PolicyPage},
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
        pasted::extract_path,
        search::{FindPage, FindQuery},
        usage::UsagePage,
    },
};

use crate::http::{
    help,
    self_service::SubmittedPage,
    znodes::{
        RejectedForm,
        import::{self, PostedImport},
    },
};

/// Retry count and delay for a page that shows a new secret.
const MAX_RETRIES: usize = 5;
const RETRY_DELAY: Duration = Duration::from_millis(500);

/// The backend for one request of a signed-in user.
pub struct UserBackend {
    pub services: Services,
    pub cx: RequestContext,
    pub language: Language,
    /// The response to a policy form that this request submitted.
    pub policy_page: Option<SubmittedPage>,
    /// A secret that this request created.
    pub secret: Option<OneTimeSecret>,
    /// The review of an archive that this request uploaded.
    pub review: Option<CheckedUpload>,
    /// The input of an import that this request submitted, and that no URL may hold.
    pub import: Option<PostedImport>,
    /// A znode change that this request submitted and that was rejected.
    pub rejected_form: Option<RejectedForm>,
}

impl UserBackend {
    fn map_error<T>(&self, result: Result<T>) -> Result<T, AppError> {
        result.map_err(|error| problem::log(error, &self.cx.request_id))
    }

    /// Runs `read`, retrying if the page shows a one-time secret. A busy Postgres must not fail the
    /// only page that can show it.
    async fn retry_if_secret<T, F>(&self, read: impl Fn() -> F + Send) -> Result<T, AppError>
    where
        T: Send,
        F: Future<Output = Result<T>> + Send,
    {
        let has_secret = self.secret.is_some();
        let backoff = ConstantBuilder::new().with_delay(RETRY_DELAY).with_max_times(MAX_RETRIES);
        self.map_error(read.retry(backoff).when(|_| has_secret).await)
    }
}

/// Returns where the explorer's path field leads, unless it holds a plain path. It also accepts
/// text that contains a path, and search text.
fn redirect_for_path(name: &EnsembleName, input: &str) -> Option<routes::Href> {
    let entered = ZnodePath::or_root(input);
    match extract_path(entered) {
        Some(path) if path.as_str() == entered => None,
        Some(path) => Some(routes::znode(name, path.as_str())),
        None if input.starts_with('/') => None,
        None => {
            let search = FindQuery { text: input.to_owned(), ..FindQuery::default() };
            Some(routes::find_znodes(name, &search))
        }
    }
}

#[async_trait]
impl Backend for UserBackend {
    async fn get_viewer(&self) -> Result<Viewer, AppError> {
        self.map_error(self.services.fleet().get_viewer(&self.cx))
    }
    async fn list_fleet(&self, query: FleetQuery) -> Result<Shared<FleetPage>, AppError> {
        self.map_error(self.services.fleet().list_fleet(&self.cx, &query, Some(self.language)))
    }
    async fn get_ensemble(&self, name: EnsembleName) -> Result<EnsemblePage, AppError> {
        self.map_error(self.services.ensembles().get_ensemble(&self.cx, &name).await)
    }
    async fn get_ensemble_settings(&self, name: EnsembleName) -> Result<SettingsPage, AppError> {
        self.map_error(self.services.ensembles().get_settings_page(&self.cx, &name).await)
    }
    async fn get_ensemble_summary(&self, name: EnsembleName) -> Result<EnsembleSummary, AppError> {
        self.map_error(self.services.ensembles().get_ensemble_summary(&self.cx, &name).await)
    }
    async fn get_znode(
        &self,
        name: EnsembleName,
        query: ZnodeQuery,
        options: ExplorerOptions,
    ) -> Result<ExplorerPage, AppError> {
        if let Some(url) = redirect_for_path(&name, &query.path) {
            leptos_axum::redirect(&url.to_string());
            return Err(AppError::NoPage);
        }
        self.map_error(
            self.services.znodes().explore_znode(&self.cx, &name, &query, &options).await,
        )
    }
    async fn list_znode_branches(
        &self,
        name: EnsembleName,
        windows: Vec<WindowQuery>,
        exact: bool,
    ) -> Result<Vec<ChildrenPage>, AppError> {
        self.map_error(
            self.services.znodes().list_znode_branches(&self.cx, &name, &windows, exact).await,
        )
    }
    async fn list_znode_actions(
        &self,
        name: EnsembleName,
        path: String,
    ) -> Result<Vec<ZnodeAction>, AppError> {
        self.map_error(self.services.znodes().list_znode_actions(&self.cx, &name, &path))
    }
    async fn list_policies(&self, after: String) -> Result<PoliciesPage, AppError> {
        self.map_error(self.services.self_service().policies_page(&self.cx, &after).await)
    }
    async fn get_policy(&self, scope: String) -> Result<PolicyPage, AppError> {
        self.map_error(self.services.self_service().policy_page(&self.cx, &scope).await)
    }
    async fn get_policy_editor(&self, scope: String) -> Result<PolicyEditorPage, AppError> {
        if let Some(SubmittedPage::Editor(page)) = self.policy_page.clone() {
            set_status(page.state.status());
            return Ok(*page);
        }
        self.map_error(self.services.self_service().policy_editor(&self.cx, &scope).await)
    }
    async fn get_onboarding(&self, scope: String) -> Result<OnboardingPage, AppError> {
        if let Some(SubmittedPage::Onboarding(page)) = self.policy_page.clone() {
            set_status(page.state.status());
            return Ok(*page);
        }
        self.map_error(
            self.services
                .self_service()
                .onboarding_page(&self.cx, PolicyForm::for_new_team(&scope)),
        )
    }
    async fn get_client_load(
        &self,
        name: EnsembleName,
        query: LoadQuery,
        is_refresh: bool,
    ) -> Result<ClientLoad, AppError> {
        self.map_error(
            self.services.ensembles().get_client_load(&self.cx, &name, &query, is_refresh).await,
        )
    }
    async fn get_writes(
        &self,
        name: EnsembleName,
        query: WritesQuery,
    ) -> Result<WritesPage, AppError> {
        self.map_error(self.services.backups().get_writes(&self.cx, &name, &query).await)
    }
    async fn get_znode_usage(
        &self,
        name: EnsembleName,
        path: String,
    ) -> Result<UsagePage, AppError> {
        self.map_error(self.services.znodes().znode_usage(&self.cx, &name, &path).await)
    }

    async fn get_logs(&self, name: EnsembleName, query: LogQuery) -> Result<LogPage, AppError> {
        self.map_error(self.services.ensembles().read_logs(&self.cx, &name, &query).await)
    }
    async fn get_logs_in_range(
        &self,
        name: EnsembleName,
        query: LogQuery,
        time: TimeQuery,
    ) -> Result<LogsInRange, AppError> {
        self.map_error(
            self.services.ensembles().read_logs_in_range(&self.cx, &name, &query, time).await,
        )
    }
    async fn get_overview_series(&self, name: EnsembleName) -> Result<Option<Series>, AppError> {
        self.map_error(self.services.timeline().get_overview_series(&self.cx, &name).await)
    }
    async fn get_timeline(
        &self,
        name: EnsembleName,
        query: TimelineQuery,
    ) -> Result<TimelinePage, AppError> {
        self.map_error(self.services.timeline().get_timeline_page(&self.cx, &name, &query).await)
    }
    async fn get_past_znode(
        &self,
        name: EnsembleName,
        query: PastQuery,
    ) -> Result<PastPage, AppError> {
        self.map_error(self.services.backups().get_past_znode(&self.cx, &name, &query).await)
    }

    async fn get_backups(&self, name: EnsembleName) -> Result<BackupsPage, AppError> {
        self.map_error(self.services.ensembles().get_backups_page(&self.cx, &name).await)
    }

    async fn compare_znodes(
        &self,
        name: EnsembleName,
        query: CompareQuery,
    ) -> Result<ComparePage, AppError> {
        self.map_error(self.services.znodes().compare_znodes(&self.cx, &name, &query).await)
    }
    async fn find_znodes(
        &self,
        name: EnsembleName,
        query: FindQuery,
    ) -> Result<FindPage, AppError> {
        self.map_error(self.services.znodes().open_search(&self.cx, &name, &query).await)
    }
    async fn get_znode_import(
        &self,
        name: EnsembleName,
        subtree: BringBackQuery,
    ) -> Result<ImportPage, AppError> {
        let input = self.import.clone().unwrap_or(PostedImport { query: subtree, rejection: None });
        let text = Messages::for_language(self.language);
        let page = import::load_page(&self.services, &self.cx, &name, text, input);
        self.map_error(Box::pin(page).await)
    }
    async fn get_znode_change(
        &self,
        name: EnsembleName,
        action: String,
        form: ZnodeForm,
    ) -> Result<(ZnodeChangePage, Option<AppError>), AppError> {
        let action = action.parse::<ZnodeAction>().map_err(|_| AppError::NoPage)?;
        let (form, problem) = match &self.rejected_form {
            Some(attempt) => (attempt.form.clone(), Some(attempt.problem.clone())),
            None => (form, None),
        };
        let page = self.map_error(
            self.services
                .znodes()
                .plan_znode_change(&self.cx, &name, action, form, problem.as_ref())
                .await,
        )?;
        set_status(problem.as_ref().map(AppError::status));
        // The browser can't parse a failed check as an error. The page lists it with the policy's
        // other checks.
        Ok((page, problem.filter(|problem| !matches!(problem, AppError::Blocked { .. }))))
    }
    async fn get_manifest(
        &self,
        name: EnsembleName,
        query: ManifestQuery,
    ) -> Result<Manifest, AppError> {
        self.map_error(self.services.ensembles().get_manifest(&self.cx, &name, &query).await)
    }
    async fn list_names(&self, kind: NameKind) -> Result<Vec<String>, AppError> {
        Ok(self.services.access().list_names(&self.cx, kind).await)
    }
    async fn search(
        &self,
        query: String,
        origin: SearchOrigin,
    ) -> Result<Vec<SearchHit>, AppError> {
        Ok(self.services.fleet().search(&self.cx, &query, &origin).await)
    }
    async fn get_installation(&self) -> Result<InstallationPage, AppError> {
        Ok(self.services.fleet().get_installation(&self.cx))
    }
    async fn list_alerts(
        &self,
        query: AlertQuery,
        time: TimeQuery,
    ) -> Result<AlertsPage, AppError> {
        self.map_error(self.services.fleet().get_alerts_page(&self.cx, &query, time).await)
    }

    async fn get_alert_rules(&self, scope: String) -> Result<RulesPage, AppError> {
        Ok(self.services.alerts().alert_rules(&self.cx, &scope))
    }

    async fn list_receivers(&self, scope: String) -> Result<ReceiversPage, AppError> {
        self.map_error(self.services.alerts().get_receivers_page(&self.cx, &scope).await)
    }

    async fn get_teams(&self, query: TeamsQuery) -> Result<TeamsPage, AppError> {
        self.map_error(self.services.teams().get_teams(&self.cx, &query).await)
    }

    async fn get_team(&self, query: TeamQuery) -> Result<Option<TeamPage>, AppError> {
        self.map_error(self.services.teams().get_team(&self.cx, &query).await)
    }

    async fn get_move(&self, name: EnsembleName, form: MoveForm) -> Result<MovePage, AppError> {
        self.map_error(self.services.moves().get_move_page(&self.cx, &name, &form).await)
    }

    async fn get_new_tenant(&self, form: NewTenantForm) -> Result<NewTenantPage, AppError> {
        self.map_error(self.services.tenants().get_new_tenant_page(&self.cx, &form).await)
    }

    async fn get_tenant(
        &self,
        name: EnsembleName,
        form: TenantChangeForm,
    ) -> Result<TenantPage, AppError> {
        self.map_error(self.services.tenants().get_tenant_page(&self.cx, &name, &form).await)
    }

    async fn get_sharing(&self, name: EnsembleName) -> Result<SharingPage, AppError> {
        self.map_error(self.services.tenants().get_sharing(&self.cx, &name).await)
    }

    async fn get_addresses(&self) -> Result<AddressesPage, AppError> {
        self.map_error(self.services.addresses().get_addresses(&self.cx).await)
    }

    async fn get_cluster_connections(&self) -> Result<ConnectionsPage, AppError> {
        self.map_error(self.services.connections().get_cluster_connections(&self.cx).await)
    }

    async fn get_help(&self, path: String) -> Result<HelpPage, AppError> {
        help::page(&path, self.language).ok_or(AppError::NoPage)
    }
    async fn what_if(&self, query: WhatIfQuery) -> Result<WhatIfPage, AppError> {
        Ok(self.services.fleet().what_if(&self.cx, &query))
    }

    async fn list_status_links(&self, name: EnsembleName) -> Result<StatusLinksPage, AppError> {
        let links = self
            .retry_if_secret(|| self.services.ensembles().list_status_links(&self.cx, &name))
            .await?;
        Ok(StatusLinksPage { ensemble: name, links, new_secret: self.secret.clone() })
    }

    async fn list_objects(&self) -> Result<ObjectsPage, AppError> {
        Ok(self.services.objects().get_objects_page(&self.cx).await)
    }
    async fn plan_object(&self, query: ObjectQuery) -> Result<ObjectPlan, AppError> {
        let action = query.action.parse::<ObjectAction>().map_err(|_| AppError::NoPage)?;
        let name = EnsembleName::new(query.cluster, query.namespace, query.name);
        self.map_error(self.services.objects().review_object(&self.cx, &name, action).await)
    }
    async fn plan_delete(&self, name: EnsembleName, volumes: bool) -> Result<Plan, AppError> {
        self.map_error(
            self.services.actions().plan(&self.cx, &name, &Intent::Delete { volumes }).await,
        )
    }
    async fn plan_simple_action(
        &self,
        name: EnsembleName,
        action: ActionKind,
    ) -> Result<Plan, AppError> {
        let intent = action.descriptor().intent.ok_or(AppError::NoPage)?;
        self.map_error(self.services.actions().plan(&self.cx, &name, intent).await)
    }
    async fn get_expand_volumes(
        &self,
        name: EnsembleName,
        form: ExpandForm,
    ) -> Result<ExpandPage, AppError> {
        self.map_error(self.services.actions().get_expand_volumes(&self.cx, &name, form).await)
    }

    async fn get_security(
        &self,
        name: EnsembleName,
        form: SecurityForm,
    ) -> Result<SecurityPage, AppError> {
        self.map_error(self.services.actions().get_security(&self.cx, &name, form).await)
    }

    async fn get_restore(
        &self,
        name: EnsembleName,
        form: RestorePointForm,
    ) -> Result<RestorePage, AppError> {
        self.map_error(self.services.actions().get_restore(&self.cx, &name, form).await)
    }

    async fn plan_recover(
        &self,
        name: EnsembleName,
        query: RecoverQuery,
    ) -> Result<Plan, AppError> {
        self.map_error(self.services.actions().plan_input(&self.cx, &name, query).await)
    }

    async fn plan_replace(&self, name: EnsembleName, myid: MyId) -> Result<Plan, AppError> {
        self.map_error(
            self.services.actions().plan(&self.cx, &name, &Intent::Replace { myid }).await,
        )
    }
    async fn plan_scale(
        &self,
        name: EnsembleName,
        to: u16,
        observers: Option<u16>,
    ) -> Result<Plan, AppError> {
        self.map_error(
            self.services.actions().plan(&self.cx, &name, &Intent::scale(to, observers)).await,
        )
    }
    async fn plan_upgrade(&self, name: EnsembleName, version: String) -> Result<Plan, AppError> {
        self.map_error(
            self.services
                .actions()
                .plan(&self.cx, &name, &Intent::Upgrade { version, image: String::new() })
                .await,
        )
    }
    async fn get_restart(
        &self,
        name: EnsembleName,
        by: RestartBy,
        member: Option<MyId>,
    ) -> Result<RestartPage, AppError> {
        self.map_error(self.services.actions().get_restart(&self.cx, &name, by, member).await)
    }
    async fn get_upgrade(&self, name: EnsembleName) -> Result<UpgradePage, AppError> {
        self.map_error(self.services.actions().get_upgrade(&self.cx, &name))
    }
    async fn get_create(&self, form: CreateForm) -> Result<CreatePage, AppError> {
        self.map_error(self.services.actions().get_create(&self.cx, form).await)
    }
    async fn get_configure(
        &self,
        name: EnsembleName,
        form: ConfigureForm,
    ) -> Result<ConfigurePage, AppError> {
        self.map_error(self.services.actions().get_configure(&self.cx, &name, form).await)
    }
    async fn get_pod_template(
        &self,
        name: EnsembleName,
        form: PodForm,
    ) -> Result<PodTemplatePage, AppError> {
        self.map_error(self.services.actions().get_pod_template(&self.cx, &name, form).await)
    }
    async fn list_changes(
        &self,
        name: Option<EnsembleName>,
        query: ChangesQuery,
    ) -> Result<ChangesPage, AppError> {
        self.map_error(self.services.requests().list_changes(&self.cx, name.as_ref(), &query).await)
    }
    async fn list_requests(&self, query: RequestQuery) -> Result<RequestsPage, AppError> {
        self.map_error(self.services.requests().list_requests(&self.cx, &query).await)
    }
    async fn get_request(
        &self,
        id: RequestId,
    ) -> Result<(RequestPage, Option<BulkProgress>), AppError> {
        let page = self.map_error(self.services.requests().get_request(&self.cx, &id).await)?;
        if page.request.subject.bulk().is_none() || page.request.state.is_open() {
            return Ok((page, None));
        }
        let progress =
            self.map_error(self.services.requests().bulk_progress(&self.cx, &id).await)?;
        Ok((RequestPage { request: progress.request.clone(), ..page }, Some(progress)))
    }
    async fn get_bulk(&self, query: String) -> Result<BulkPage, AppError> {
        let BulkQuery { form, is_review } = BulkQuery::from_pairs(routes::parse_query(&query));
        let form_page = |error| BulkPage::Form {
            ensembles: self.services.requests().bulk_order(&self.cx, &form),
            versions: self.services.requests().bulk_versions(&self.cx, &form),
            error,
        };
        if !is_review {
            return Ok(form_page(None));
        }
        match self.map_error(self.services.requests().plan_bulk(&self.cx, &form).await) {
            Err(
                error @ (AppError::Invalid { .. }
                | AppError::NoEnsemble { .. }
                | AppError::Forbidden { .. }),
            ) => Ok(form_page(Some(error))),
            result => result.map(BulkPage::Plan),
        }
    }
    async fn list_operations(&self, query: OperationQuery) -> Result<OperationsPage, AppError> {
        self.map_error(self.services.operations().list_operations(&self.cx, &query).await)
    }
    async fn get_operation(&self, id: OperationId) -> Result<OperationPage, AppError> {
        self.map_error(self.services.ensembles().get_operation_in_frame(&self.cx, &id).await)
    }
    async fn list_users(&self, query: UsersQuery) -> Result<UsersPage, AppError> {
        let page =
            self.retry_if_secret(|| self.services.access().list_users(&self.cx, &query)).await?;
        Ok(UsersPage { new_secret: self.secret.clone(), ..page })
    }
    async fn explain_access(&self, query: AccessQuery) -> Result<AccessExplanation, AppError> {
        Ok(self.services.access().explain_access(&self.cx, &query))
    }
    async fn list_tokens(&self) -> Result<TokensPage, AppError> {
        let page = self.retry_if_secret(|| self.services.access().list_tokens(&self.cx)).await?;
        Ok(TokensPage { new_secret: self.secret.clone(), ..page })
    }
    async fn get_oidc(&self, query: OidcQuery) -> Result<OidcPage, AppError> {
        self.map_error(self.services.access().get_oidc(&self.cx, &query).await)
    }
    async fn get_credentials(&self) -> Result<CredentialsPage, AppError> {
        self.map_error(self.services.access().get_credentials(&self.cx))
    }
    async fn list_own_roles(&self) -> Result<RolesPage, AppError> {
        self.map_error(self.services.access().list_own_roles(&self.cx).await)
    }

    async fn list_sessions(&self) -> Result<SessionsPage, AppError> {
        self.map_error(self.services.access().list_sessions(&self.cx).await)
    }
    async fn list_packages(&self) -> Result<PackagesPage, AppError> {
        Ok(self.services.opensaola().list_packages_with_locks(&self.cx).await)
    }
    async fn get_publish(&self, cluster: String) -> Result<PublishPage, AppError> {
        let page = self.map_error(self.services.opensaola().get_publish(&self.cx, &cluster))?;
        Ok(PublishPage { upload: self.review.clone(), ..page })
    }
    async fn plan_package(&self, query: PackageQuery) -> Result<PackagePlan, AppError> {
        let action = query.action.parse::<PackageAction>().map_err(|_| AppError::NoPage)?;
        let request = PackageRequest { cluster: &query.cluster, package: &query.package, action };
        self.map_error(self.services.opensaola().plan_package(&self.cx, request).await)
    }
    async fn plan_package_update(&self, name: EnsembleName) -> Result<PackageUpdate, AppError> {
        self.map_error(self.services.opensaola().review_package_update(&self.cx, &name, None).await)
    }
    async fn get_operator(&self, form: OperatorForm) -> Result<OperatorPage, AppError> {
        self.map_error(self.services.opensaola().get_operator(&self.cx, form).await)
    }
    async fn plan_operator(&self, query: OperatorQuery) -> Result<OperatorPlan, AppError> {
        let action = OperatorAction::from_key(&query.action).ok_or(AppError::NoPage)?;
        let OperatorQuery { cluster, namespace, name, .. } = &query;
        self.map_error(
            self.services
                .opensaola()
                .plan_operator(&self.cx, OperatorRequest { cluster, namespace, name, action })
                .await,
        )
    }
    async fn list_audit(&self, query: AuditQuery) -> Result<AuditPage, AppError> {
        self.map_error(self.services.audit().list_audit(&self.cx, &query).await)
    }
}
