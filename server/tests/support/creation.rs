//! Creates minimal ensembles through Menagerie.

use menagerie_model::{
    EnsembleName,
    actions::create::ClusterOffer,
    operations::Operation,
    plan::{Plan, PlanVerdict},
};
use menagerie_service::Services;
use menagerie_view::actions::create::CreateForm;

use super::operations::{admin, confirm_with_retry, wait_for_end, wait_until};

/// Returns the create form for a minimal StatefulSet ensemble.
pub fn form(name: &EnsembleName, members: u16) -> CreateForm {
    CreateForm {
        driver: "stateful_set".into(),
        cluster: name.cluster.clone(),
        namespace: name.namespace.clone(),
        name: name.name.clone(),
        members: members.to_string(),
        version: "3.9.7".into(),
        cpu: "20m".into(),
        memory: "256Mi".into(),
        heap_mb: "96".into(),
        storage: "100Mi".into(),
        storage_class: String::new(),
        review: true,
        ..CreateForm::default()
    }
}

/// Creates a minimal ensemble and waits for the operation to finish.
pub async fn create(services: &Services, name: &EnsembleName, members: u16) -> Operation {
    let form = form(name, members);
    create_from_form(services, &form, "StatefulSet").await
}

/// Reviews a form, confirms its plan and waits for the operation to finish. The plan must write an
/// object of this `kind`.
pub async fn create_from_form(services: &Services, form: &CreateForm, kind: &str) -> Operation {
    let is_offered = async || {
        let offer =
            services.actions().get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        let has_driver = |cluster: &ClusterOffer| {
            cluster.drivers.iter().any(|driver| driver.into_str() == form.driver)
        };
        offer
            .clusters
            .iter()
            .any(|cluster| cluster.namespaces.contains(&form.namespace) && has_driver(cluster))
    };
    wait_until("the namespace and the driver are offered", 30, is_offered).await;
    let review = async || {
        let page = services.actions().get_create(&admin(), form.clone()).await.unwrap();
        assert_eq!(page.errors, []);
        let plan = page.plan.expect("a plan");
        assert_ne!(plan.verdict, PlanVerdict::Blocked, "{:?}", plan.guards);
        assert!(plan.writes.iter().any(|write| write.object.starts_with(kind)));
        plan
    };
    let confirm = async |plan: Plan| {
        services
            .operations()
            .request_create(&admin(), form, "a new service", Some(&plan.fingerprint))
            .await
    };
    let id = confirm_with_retry(review, confirm).await.expect("the request is accepted");
    wait_for_end(services, &id, 180).await
}
