//! Form handlers for the ensembles outside Kubernetes.

use axum::{Form, extract::Query, response::Response};
use menagerie_api::caller::Caller;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;
use menagerie_view::addresses::AddressForm;

use super::access::redirect;

pub(crate) async fn save(Caller(services, cx): Caller, Form(form): Form<AddressForm>) -> Response {
    let result = services.addresses().save_address(&cx, &form).await;
    let next = if result.is_ok() { AddressForm::default() } else { form.for_url() };
    redirect(result.map(drop), &cx, &routes::addresses(&next))
}

pub(crate) async fn remove(
    Caller(services, cx): Caller,
    Form(form): Form<AddressForm>,
) -> Response {
    let result = services
        .addresses()
        .remove_address(&cx, &EnsembleName::by_address(form.group, form.name))
        .await;
    redirect(result, &cx, &routes::addresses(&AddressForm::default()))
}

pub(crate) async fn allow(
    Caller(services, cx): Caller,
    Query(pending): Query<AddressForm>,
    Form(form): Form<AddressForm>,
) -> Response {
    let result = services.addresses().allow_address(&cx, &form.pattern).await;
    let pattern = if result.is_ok() { String::new() } else { form.pattern };
    redirect(
        result.map(drop),
        &cx,
        &routes::addresses(&AddressForm { pattern, ..pending }.for_url()),
    )
}

pub(crate) async fn disallow(
    Caller(services, cx): Caller,
    Form(form): Form<AddressForm>,
) -> Response {
    redirect(
        services.addresses().disallow_address(&cx, &form.pattern).await,
        &cx,
        &routes::addresses(&AddressForm::default()),
    )
}
