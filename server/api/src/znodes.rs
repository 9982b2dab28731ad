//! Endpoints to read, list, search and compare znodes.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::OpContext;
use menagerie_model::znode::{CHILDREN_PAGE, ChildrenPage, DataForm, ZnodeQuery, compare::CompareQuery, search::FindQuery};
use menagerie_service::Services;
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{
    cursor,
    ensembles::{Address, known},
    extract::{Asked, Named},
    wire::{Child, Page, Znode, ZnodeDifference, ZnodeHit},
};
use crate::problem::Refusal;

const LIST: &str = "children";
const FOUND: &str = "found";
const COMPARED: &str = "compared";

/// The znode to read, and the format of its data.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Which {
    /// The absolute path, such as `/brokers/ids`.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// `json`, `text`, `hex`, `raw` (compressed data as stored) or `decoded` (formats of known applications). Defaults to the first of
    /// `json`, `text` and `hex` that fits.
    #[param(nullable = false)]
    form: Option<String>,
}

/// Returns a znode's stat, data and ACL.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode", tag = "znodes", operation_id = "getZnode", params(Address, Which),
    responses((status = 200, body = Znode)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(which): Asked<Which>,
) -> Result<Json<Znode>, Refusal> {
    known("form", &which.form, |form| DataForm::ALL.iter().any(|known| known.key() == form))?;
    let form = which.form.unwrap_or_else(|| DataForm::Json.key().to_owned());
    let query = ZnodeQuery { path: which.path, form, ..ZnodeQuery::default() };
    Ok(Json(services.get_znode(&cx, &address.into(), &query).await?.into()))
}

/// The subtrees to compare.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Trees {
    /// The subtree's root in this ensemble.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// The other ensemble as `cluster/namespace/name`. Defaults to this ensemble.
    #[serde(default)]
    #[param(nullable = false)]
    with: String,
    /// The other subtree's root. Defaults to `path`.
    #[serde(default)]
    #[param(nullable = false)]
    other: String,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Compares the data of two subtrees, ignoring ephemeral znodes, ACLs, and branches that an ACL hides.
///
/// A page ends after five seconds or 200 differences, so an empty page can still have a `next`.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/compare", tag = "znodes", operation_id = "compareZnodes", params(Address, Trees),
    responses((status = 200, body = Page<ZnodeDifference>)))]
pub(super) async fn compare(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(trees): Asked<Trees>,
) -> Result<Json<Page<ZnodeDifference>>, Refusal> {
    let after: String = cursor::read(COMPARED, &trees, trees.cursor.as_deref())?.unwrap_or_default();
    let query = CompareQuery { path: trees.path.clone(), with: trees.with.clone(), other: trees.other.clone(), after };
    let page = services.compare_znodes(&cx, &address.into(), &query).await?;
    let next = page.next.map(|next| cursor::to(COMPARED, &trees, &next));
    Ok(Json(Page { items: page.rows.into_iter().map(ZnodeDifference::from).collect(), next, total: None }))
}

/// The search criteria.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Wanted {
    /// The root of the subtree to search.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// The text to find in names or data, ignoring case. If omitted, nothing matches.
    #[serde(default)]
    #[param(nullable = false)]
    text: String,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Searches the names and the first 64 kB of data of the znodes in a subtree.
///
/// A page ends after one second or 100 hits, so an empty page can still have a `next`.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/find", tag = "znodes", operation_id = "findZnodes", params(Address, Wanted),
    responses((status = 200, body = Page<ZnodeHit>)))]
pub(super) async fn find(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(wanted): Asked<Wanted>,
) -> Result<Json<Page<ZnodeHit>>, Refusal> {
    let after: String = cursor::read(FOUND, &wanted, wanted.cursor.as_deref())?.unwrap_or_default();
    let query = FindQuery { path: wanted.path.clone(), text: wanted.text.clone(), after };
    let page = services.find_znodes(&cx, &address.into(), &query).await?;
    let next = page.next.map(|next| cursor::to(FOUND, &wanted, &next.to_string()));
    Ok(Json(Page { items: page.hits.into_iter().map(ZnodeHit::from).collect(), next, total: None }))
}

/// The children to list.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Whose {
    /// The parent's path.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// Only names with this prefix.
    #[serde(default)]
    #[param(nullable = false)]
    prefix: String,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Lists a znode's children by name, 200 per page.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/children", tag = "znodes", operation_id = "listChildren",
    params(Address, Whose), responses((status = 200, body = Page<Child>)))]
pub(super) async fn children(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(whose): Asked<Whose>,
) -> Result<Json<Page<Child>>, Refusal> {
    let offset: u32 = cursor::read(LIST, &whose, whose.cursor.as_deref())?.unwrap_or_default();
    let query = ZnodeQuery { path: whose.path.clone(), prefix: whose.prefix.clone(), offset: offset.to_string(), ..ZnodeQuery::default() };
    let level = services.get_znode(&cx, &address.into(), &query).await?.levels.pop();
    // If children were deleted in the meantime, the cursor may point past the end of the list.
    let Some(ChildrenPage { children, total, .. }) = level.filter(|level| level.offset == offset) else {
        return Ok(Json(Page { items: Vec::new(), next: None, total: None }));
    };
    let end = offset + children.len() as u32;
    let next = (end < total && !children.is_empty()).then(|| cursor::to(LIST, &whose, &end));
    debug_assert!(children.len() <= CHILDREN_PAGE as usize);
    Ok(Json(Page { items: children.into_iter().map(Child::from).collect(), next, total: Some(total.into()) }))
}
