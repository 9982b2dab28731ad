//! Creates minimal ensembles through Menagerie.

use menagerie_model::{
    EnsembleName,
    action::create::{ClusterOffer, CreateForm},
    operation::Operation,
    plan::{Plan, PlanVerdict},
};
use menagerie_service::Services;

use super::operations::{admin, confirmed, ended, until};

/// Returns the create form for a minimal StatefulSet ensemble.
pub fn form(name: &EnsembleName, members: u16) -> CreateForm {
    CreateForm {
        driver: "stateful_set".into(),
        cluster: name.cluster.clone(),
        namespace: name.namespace.clone(),
        name: name.name.clone(),
        members: members.to_string(),
        version: "3.9.4".into(),
        cpu: "20m".into(),
        memory: "256Mi".into(),
        heap_mb: "96".into(),
        storage: "100Mi".into(),
        storage_class: String::new(),
        review: "yes".into(),
        ..CreateForm::default()
    }
}

/// Creates a minimal ensemble and waits for the operation to finish.
pub async fn create(services: &Services, name: &EnsembleName, members: u16) -> Operation {
    let form = form(name, members);
    make(services, &form, "StatefulSet").await
}

/// Reviews a form, confirms its plan and waits for the operation to finish. The plan must write an object of this `kind`.
pub async fn make(services: &Services, form: &CreateForm, kind: &str) -> Operation {
    let knows = async || {
        let offer = services.get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        let served = |cluster: &ClusterOffer| cluster.drivers.iter().any(|driver| driver.key() == form.driver);
        offer.clusters.iter().any(|cluster| cluster.namespaces.contains(&form.namespace) && served(cluster))
    };
    until("the namespace and the driver are offered", 30, knows).await;
    let review = async || {
        let page = services.get_create(&admin(), form.clone()).await.unwrap();
        assert_eq!(page.faults, []);
        let plan = page.plan.expect("a plan");
        assert_ne!(plan.verdict, PlanVerdict::Blocked, "{:?}", plan.guards);
        assert!(plan.writes.iter().any(|write| write.object.starts_with(kind)));
        plan
    };
    let confirm = async |plan: Plan| services.request_create(&admin(), form, "a new service", Some(&plan.fingerprint)).await;
    let id = confirmed(review, confirm).await.expect("the request is accepted");
    ended(services, &id, 180).await
}
