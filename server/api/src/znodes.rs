//! Znodes: one with its data, and its children in pieces.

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

/// Which znode.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Which {
    /// From the root, like `/brokers/ids`.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// `json`, `text`, `hex`, `raw` for packed data as it is stored, or `decoded` for formats of known programs. Absent: the first that fits of `json`, `text` and
    /// `hex`.
    #[param(nullable = false)]
    form: Option<String>,
}

/// A znode with its stat, data and ACL.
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

/// Two trees, and where to go on.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Trees {
    /// The tree in this ensemble.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// The other ensemble as `cluster/namespace/name`; the same where it is absent.
    #[serde(default)]
    #[param(nullable = false)]
    with: String,
    /// The tree there; the same path where it is absent.
    #[serde(default)]
    #[param(nullable = false)]
    other: String,
    /// `next` of the piece before.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Compares the data of two trees, without ephemeral znodes, ACLs, and branches that an ACL hides. A piece ends after five seconds, or with 200 differences: it may be empty and yet have a `next`.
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

/// What is searched, and where to go on.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Wanted {
    /// Below which znode.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// What names or data contain, in capitals or not; nothing is found without it.
    #[serde(default)]
    #[param(nullable = false)]
    text: String,
    /// `next` of the piece before.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Searches names and the first 64 kB of data below a znode. A piece ends after a second, or with 100 hits: it may be empty and yet have a `next`.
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

/// Whose children, and where to go on.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Whose {
    /// The parent.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// Only names that begin with this.
    #[serde(default)]
    #[param(nullable = false)]
    prefix: String,
    /// `next` of the piece before.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// A znode's children by name, 200 at a time.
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
    // Children that went meanwhile may have made the list shorter than the cursor reaches: then it has ended.
    let Some(ChildrenPage { children, total, .. }) = level.filter(|level| level.offset == offset) else {
        return Ok(Json(Page { items: Vec::new(), next: None, total: None }));
    };
    let end = offset + children.len() as u32;
    let next = (end < total && !children.is_empty()).then(|| cursor::to(LIST, &whose, &end));
    debug_assert!(children.len() <= CHILDREN_PAGE as usize);
    Ok(Json(Page { items: children.into_iter().map(Child::from).collect(), next, total: Some(total.into()) }))
}
