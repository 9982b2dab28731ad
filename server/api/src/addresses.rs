//! Endpoints with which global administrators add, change and remove ensembles outside Kubernetes.

use axum::{Json, http::StatusCode};
use menagerie_model::EnsembleName;
use menagerie_view::addresses::{AddressForm, TreeChoice};
use menagerie_wire::{Address, AllowedAddress, Page, SaveAddress};
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    actions::change_options::DryRunParams,
    caller::Caller,
    ensemble::single_page,
    extract::{ApiJson, ApiPath, ApiQuery, NoParams},
    problem::ApiError,
};

/// Lists the at most 1,000 ensembles that were added by their address.
#[utoipa::path(
    get,
    path = "/addresses",
    tag = "clusters",
    operation_id = "listAddresses",
    responses((status = 200, body = Page<Address>))
)]
pub(crate) async fn list(Caller(services, cx): Caller) -> Result<Json<Page<Address>>, ApiError> {
    Ok(single_page(services.addresses().get_addresses(&cx).await?.rows))
}

/// The path parameters that identify such an ensemble. Both are RFC 1123 labels.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct AddressPath {
    /// Takes the place of a namespace in its full name.
    #[param(example = "billing")]
    group: String,
    /// Its name within the group.
    #[param(example = "zk")]
    name: String,
}

/// Adds an ensemble by its address, or changes that. It is then the ensemble
/// `by_address/{group}/{name}`.
///
/// Every host must be on the allowed list, but needn't respond. Undo, backups, bookmarks and
/// credentials follow a change only if it is proven or confirmed to lead to the same tree.
#[utoipa::path(
    put,
    path = "/addresses/{group}/{name}",
    tag = "clusters",
    operation_id = "saveAddress",
    params(AddressPath, DryRunParams),
    request_body = SaveAddress,
    responses((status = 200, body = Address))
)]
pub(crate) async fn save(
    Caller(services, cx): Caller,
    ApiPath(AddressPath { group, name }): ApiPath<AddressPath>,
    ApiQuery(params): ApiQuery<DryRunParams>,
    ApiJson(SaveAddress { connect_string, tls, admin_port, same_tree }): ApiJson<SaveAddress>,
) -> Result<Json<Address>, ApiError> {
    let admin_port = admin_port.map(|port| port.to_string()).unwrap_or_default();
    let tree = Some(match same_tree {
        Some(true) => TreeChoice::Same,
        Some(false) => TreeChoice::New,
        None => TreeChoice::AsProven,
    });
    let form = AddressForm {
        edit: true,
        group,
        name,
        connect_string,
        tls,
        admin_port,
        tree,
        ..AddressForm::default()
    };
    let addresses = services.addresses();
    let row = if params.dry_run {
        addresses.plan_address(&cx, &form).await?
    } else {
        addresses.save_address(&cx, &form).await?
    };
    Ok(Json(row.into()))
}

/// Forgets an ensemble that was added by its address. Its servers aren't touched, and its backups
/// and history stay.
#[utoipa::path(
    delete,
    path = "/addresses/{group}/{name}",
    tag = "clusters",
    operation_id = "removeAddress",
    params(AddressPath),
    responses((status = 204, description = "The ensemble was removed."))
)]
pub(crate) async fn remove(
    Caller(services, cx): Caller,
    ApiPath(AddressPath { group, name }): ApiPath<AddressPath>,
    _: ApiQuery<NoParams>,
) -> Result<StatusCode, ApiError> {
    services.addresses().remove_address(&cx, &EnsembleName::by_address(group, name)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lists the addresses at which Menagerie may contact servers outside Kubernetes.
#[utoipa::path(
    get,
    path = "/allowed-addresses",
    tag = "clusters",
    operation_id = "listAllowedAddresses",
    responses((status = 200, body = Page<AllowedAddress>))
)]
pub(crate) async fn list_allowed(
    Caller(services, cx): Caller,
) -> Result<Json<Page<AllowedAddress>>, ApiError> {
    Ok(single_page(services.addresses().get_addresses(&cx).await?.allowed))
}

/// Allows a host or a subnet. Repeating the request changes nothing.
#[utoipa::path(
    post,
    path = "/allowed-addresses",
    tag = "clusters",
    operation_id = "allowAddress",
    request_body = AllowedAddress,
    responses((status = 200, body = AllowedAddress))
)]
pub(crate) async fn allow(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiJson(body): ApiJson<AllowedAddress>,
) -> Result<Json<AllowedAddress>, ApiError> {
    Ok(Json(services.addresses().allow_address(&cx, &body.pattern).await?.into()))
}

/// The entry to remove.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct PatternParams {
    /// The host or subnet, as it is listed.
    #[param(required = true, example = "10.0.0.0/24")]
    pattern: String,
}

/// Removes an entry of the allowed list. Members that depend on it are no longer contacted.
#[utoipa::path(
    delete,
    path = "/allowed-addresses",
    tag = "clusters",
    operation_id = "disallowAddress",
    params(PatternParams),
    responses((status = 204, description = "The entry was removed."))
)]
pub(crate) async fn disallow(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<PatternParams>,
) -> Result<StatusCode, ApiError> {
    services.addresses().disallow_address(&cx, &params.pattern).await?;
    Ok(StatusCode::NO_CONTENT)
}
