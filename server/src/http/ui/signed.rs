//! Implements the pages' `Backend` trait by calling the services as one user.

use std::{sync::Arc, time::Duration};

use app::{response::say_status, server_fns::Backend};
use async_trait::async_trait;
use menagerie_api::problem;
use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, EnsemblePage, MyId, OperationId, Shared, Viewer,
    access::{CompanyPage, CompanyQuery, CredentialsPage, Fresh, PeoplePage, PeopleQuery, SessionsPage, TokensPage, Why, WhyQuery},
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
        object_deed::ObjectDeed,
        objects::{ObjectPlan, ObjectQuery, ObjectsPage},
        search::Found,
        what_if::{WhatIfPage, WhatIfQuery},
    },
    kubernetes::manifest::{Manifest, ManifestQuery},
    operation::page::{OperationPage, OperationQuery, OperationsPage},
    package::{
        PackageDeed, PackagePlan, PackageQuery, PackageUpdate, PackagesPage, PublishPage, Reviewed,
        operator::{OperatorDeed, OperatorForm, OperatorPage, OperatorPlan, OperatorQuery},
    },
    plan::{Intent, Plan, RestartBy},
    znode::{
        ZnodePath, ZnodeQuery,
        change::{ZnodeDeed, ZnodeForm},
        compare::{ComparePage, CompareQuery},
        import::{ImportFound, ImportPage},
        page::{ZnodeChangePage, ZnodePage},
        pasted,
        search::{FindPage, FindQuery},
        usage_page::UsagePage,
    },
};
use menagerie_routes as routes;
use menagerie_service::{
    Services,
    package::{Asked, AskedOperator},
};
use tokio::time::sleep;

use crate::http::forms::Attempt;

/// Retry count and delay for a page that shows a new secret.
const AGAIN: u8 = 5;
const PAUSE: Duration = Duration::from_millis(500);

/// The backend for one request of a signed-in user.
pub struct Signed {
    pub services: Arc<Services>,
    pub cx: OpContext,
    /// A secret that this request created.
    pub fresh: Option<Fresh>,
    /// The review of an archive that this request uploaded.
    pub reviewed: Option<Reviewed>,
    /// The preview of znodes that this request uploaded.
    pub import: Option<ImportFound>,
    /// A znode change that this request submitted and that was rejected.
    pub attempt: Option<Attempt>,
}

impl Signed {
    fn told<T>(&self, answer: Result<T>) -> Result<T, AppError> {
        answer.map_err(|error| problem::log(error, &self.cx.request_id))
    }

    /// Runs `read`, retrying if the page shows a one-time secret. A busy Postgres must not fail the only page that can show it.
    async fn with_secret<T, F>(&self, read: impl Fn() -> F + Send) -> Result<T, AppError>
    where
        T: Send,
        F: Future<Output = Result<T>> + Send,
    {
        let mut again = if self.fresh.is_some() { AGAIN } else { 0 };
        loop {
            match read().await {
                Err(_) if again > 0 => again -= 1,
                answer => return self.told(answer),
            }
            sleep(PAUSE).await;
        }
    }
}

#[async_trait]
impl Backend for Signed {
    async fn get_viewer(&self) -> Result<Viewer, AppError> {
        self.told(self.services.get_viewer(&self.cx))
    }
    async fn list_fleet(&self, query: FleetQuery) -> Result<Shared<FleetPage>, AppError> {
        self.told(self.services.list_fleet(&self.cx, &query))
    }
    async fn get_ensemble(&self, name: EnsembleName) -> Result<EnsemblePage, AppError> {
        self.told(self.services.get_ensemble(&self.cx, &name).await)
    }
    async fn get_znode(&self, name: EnsembleName, query: ZnodeQuery) -> Result<ZnodePage, AppError> {
        // The path field also accepts text that contains a path, and search text.
        let redirect = match pasted(ZnodePath::asked(&query.path)) {
            Some(path) => (path.as_str() != ZnodePath::asked(&query.path)).then(|| routes::znode(&name, path.as_str())),
            None if query.path.starts_with('/') => None,
            None => Some(routes::find_znodes(&name, &FindQuery { text: query.path.clone(), ..FindQuery::default() })),
        };
        if let Some(address) = redirect {
            leptos_axum::redirect(&address.to_string());
            return Err(AppError::NoPage);
        }
        self.told(self.services.open_znode(&self.cx, &name, &query).await)
    }
    async fn list_clients(&self, name: EnsembleName) -> Result<Clients, AppError> {
        self.told(self.services.list_clients(&self.cx, &name).await)
    }
    async fn get_znode_usage(&self, name: EnsembleName, path: String) -> Result<UsagePage, AppError> {
        self.told(self.services.znode_usage(&self.cx, &name, &path).await)
    }

    async fn get_logs(&self, name: EnsembleName, query: LogQuery) -> Result<LogPage, AppError> {
        self.told(self.services.read_logs(&self.cx, &name, &query).await)
    }
    async fn get_timeline(&self, name: EnsembleName, query: TimelineQuery) -> Result<TimelinePage, AppError> {
        self.told(self.services.open_timeline(&self.cx, &name, &query).await)
    }
    async fn get_backups(&self, name: EnsembleName) -> Result<BackupsPage, AppError> {
        self.told(self.services.open_backups(&self.cx, &name).await)
    }

    async fn compare_znodes(&self, name: EnsembleName, query: CompareQuery) -> Result<ComparePage, AppError> {
        self.told(self.services.compare_znodes(&self.cx, &name, &query).await)
    }
    async fn find_znodes(&self, name: EnsembleName, query: FindQuery) -> Result<FindPage, AppError> {
        self.told(self.services.open_search(&self.cx, &name, &query).await)
    }
    async fn get_znode_import(&self, name: EnsembleName) -> Result<ImportPage, AppError> {
        let page = self.told(self.services.open_import(&self.cx, &name))?;
        Ok(ImportPage { found: self.import.clone(), ..page })
    }
    async fn get_znode_change(
        &self,
        name: EnsembleName,
        deed: String,
        form: ZnodeForm,
    ) -> Result<(ZnodeChangePage, Option<AppError>), AppError> {
        let deed = ZnodeDeed::from_key(&deed).ok_or(AppError::NoPage)?;
        let (form, problem) = match &self.attempt {
            Some(attempt) => (attempt.form.clone(), Some(attempt.problem.clone())),
            None => (form, None),
        };
        let page = self.told(self.services.plan_znode_change(&self.cx, &name, (deed, form), problem.as_ref()).await)?;
        say_status(problem.as_ref().map(AppError::status));
        Ok((page, problem))
    }
    async fn get_manifest(&self, name: EnsembleName, query: ManifestQuery) -> Result<Manifest, AppError> {
        self.told(self.services.get_manifest(&self.cx, &name, &query).await)
    }
    async fn search(&self, typed: String) -> Result<Vec<Found>, AppError> {
        Ok(self.services.search(&self.cx, &typed).await)
    }
    async fn list_findings(&self) -> Result<FindingsPage, AppError> {
        Ok(self.services.list_findings(&self.cx))
    }
    async fn list_alerts(&self, scope: String) -> Result<AlertsPage, AppError> {
        Ok(self.services.open_alerts(&self.cx, &scope).await)
    }

    async fn get_alert_rules(&self, scope: String) -> Result<RulesPage, AppError> {
        Ok(self.services.alert_rules(&self.cx, &scope))
    }

    async fn list_receivers(&self) -> Result<ReceiversPage, AppError> {
        self.told(self.services.open_receivers(&self.cx).await)
    }

    async fn what_if(&self, query: WhatIfQuery) -> Result<WhatIfPage, AppError> {
        Ok(self.services.what_if(&self.cx, &query))
    }

    async fn list_status_links(&self, name: EnsembleName) -> Result<StatusLinksPage, AppError> {
        let links = self.with_secret(|| self.services.list_status_links(&self.cx, &name)).await?;
        Ok(StatusLinksPage { ensemble: name, links, fresh: self.fresh.clone() })
    }

    async fn list_objects(&self) -> Result<ObjectsPage, AppError> {
        Ok(self.services.list_objects(&self.cx).await)
    }
    async fn plan_object(&self, query: ObjectQuery) -> Result<ObjectPlan, AppError> {
        let deed = ObjectDeed::from_key(&query.deed).ok_or(AppError::NoPage)?;
        let name = EnsembleName::new(query.cluster, query.namespace, query.name);
        self.told(self.services.plan_object(&self.cx, &name, deed))
    }
    async fn plan_delete(&self, name: EnsembleName, volumes: bool) -> Result<Plan, AppError> {
        self.told(self.services.plan(&self.cx, &name, &Intent::Delete { volumes }).await)
    }
    async fn plan_stop(&self, name: EnsembleName) -> Result<Plan, AppError> {
        self.told(self.services.plan(&self.cx, &name, &Intent::Stop).await)
    }
    async fn plan_start(&self, name: EnsembleName) -> Result<Plan, AppError> {
        self.told(self.services.plan(&self.cx, &name, &Intent::Start).await)
    }
    async fn plan_repair(&self, name: EnsembleName) -> Result<Plan, AppError> {
        self.told(self.services.plan(&self.cx, &name, &Intent::Repair).await)
    }
    async fn plan_replace(&self, name: EnsembleName, myid: MyId) -> Result<Plan, AppError> {
        self.told(self.services.plan(&self.cx, &name, &Intent::Replace { myid }).await)
    }
    async fn plan_scale(&self, name: EnsembleName, to: u16) -> Result<Plan, AppError> {
        self.told(self.services.plan(&self.cx, &name, &Intent::Scale { to }).await)
    }
    async fn plan_upgrade(&self, name: EnsembleName, version: String) -> Result<Plan, AppError> {
        self.told(self.services.plan(&self.cx, &name, &Intent::Upgrade { version, image: String::new() }).await)
    }
    async fn get_restart(&self, name: EnsembleName, by: RestartBy) -> Result<RestartPage, AppError> {
        self.told(self.services.get_restart(&self.cx, &name, by).await)
    }
    async fn get_upgrade(&self, name: EnsembleName) -> Result<UpgradePage, AppError> {
        self.told(self.services.get_upgrade(&self.cx, &name))
    }
    async fn get_create(&self, form: CreateForm) -> Result<CreatePage, AppError> {
        self.told(self.services.get_create(&self.cx, form).await)
    }
    async fn get_configure(&self, name: EnsembleName, form: ConfigureForm) -> Result<ConfigurePage, AppError> {
        self.told(self.services.get_configure(&self.cx, &name, form).await)
    }
    async fn get_pod_template(&self, name: EnsembleName, form: PodForm) -> Result<PodTemplatePage, AppError> {
        self.told(self.services.get_pod_template(&self.cx, &name, form).await)
    }
    async fn list_operations(&self, query: OperationQuery) -> Result<OperationsPage, AppError> {
        self.told(self.services.list_operations(&self.cx, &query).await)
    }
    async fn get_operation(&self, id: OperationId) -> Result<OperationPage, AppError> {
        self.told(self.services.get_operation(&self.cx, &id).await)
    }
    async fn list_people(&self, query: PeopleQuery) -> Result<PeoplePage, AppError> {
        let page = self.with_secret(|| self.services.list_people(&self.cx, &query)).await?;
        Ok(PeoplePage { fresh: self.fresh.clone(), ..page })
    }
    async fn get_why(&self, query: WhyQuery) -> Result<Why, AppError> {
        Ok(self.services.why(&self.cx, &query))
    }
    async fn list_tokens(&self) -> Result<TokensPage, AppError> {
        let page = self.with_secret(|| self.services.list_tokens(&self.cx)).await?;
        Ok(TokensPage { fresh: self.fresh.clone(), ..page })
    }
    async fn get_company(&self, query: CompanyQuery) -> Result<CompanyPage, AppError> {
        self.told(self.services.get_company(&self.cx, &query).await)
    }
    async fn get_credentials(&self) -> Result<CredentialsPage, AppError> {
        self.told(self.services.get_credentials(&self.cx))
    }
    async fn list_sessions(&self) -> Result<SessionsPage, AppError> {
        self.told(self.services.list_sessions(&self.cx).await)
    }
    async fn list_packages(&self) -> Result<PackagesPage, AppError> {
        Ok(self.services.list_packages_with_locks(&self.cx).await)
    }
    async fn get_publish(&self, cluster: String) -> Result<PublishPage, AppError> {
        let page = self.told(self.services.get_publish(&self.cx, &cluster))?;
        Ok(PublishPage { reviewed: self.reviewed.clone(), ..page })
    }
    async fn plan_package(&self, query: PackageQuery) -> Result<PackagePlan, AppError> {
        let deed = PackageDeed::from_key(&query.deed).ok_or(AppError::NoPage)?;
        let asked = Asked { cluster: &query.cluster, package: &query.package, deed };
        self.told(self.services.plan_package(&self.cx, asked).await)
    }
    async fn plan_package_update(&self, name: EnsembleName) -> Result<PackageUpdate, AppError> {
        self.told(self.services.plan_package_update(&self.cx, &name, None))
    }
    async fn get_operator(&self, form: OperatorForm) -> Result<OperatorPage, AppError> {
        self.told(self.services.get_operator(&self.cx, form).await)
    }
    async fn plan_operator(&self, query: OperatorQuery) -> Result<OperatorPlan, AppError> {
        let deed = OperatorDeed::from_key(&query.deed).ok_or(AppError::NoPage)?;
        let OperatorQuery { cluster, namespace, name, .. } = &query;
        self.told(self.services.plan_operator(&self.cx, AskedOperator { cluster, namespace, name, deed }).await)
    }
    async fn list_audit(&self, query: AuditQuery) -> Result<AuditPage, AppError> {
        self.told(self.services.list_audit(&self.cx, &query).await)
    }
}
