//! Endpoints to read, list, search and compare znodes.

pub(crate) mod changes;
mod convert;
pub(crate) mod records;
pub(crate) mod results;
pub(crate) mod usage;

use axum::Json;
use menagerie_model::IntoEnumIterator;
use menagerie_view::znodes::{
    CHILDREN_PAGE_SIZE, ChildrenPage, DisplayMode, ZnodeQuery, compare::CompareQuery,
    search::FindQuery,
};
use menagerie_wire::{Child, Page, Znode, ZnodeDifference, ZnodeHit};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{cursor, ensemble::check_allowed, extract::ApiQuery};
use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

const CHILDREN_CURSOR: &str = "children";
const FIND_CURSOR: &str = "found";
const COMPARE_CURSOR: &str = "compared";

/// The znode to read, and the format of its data.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ZnodeParams {
    /// The absolute path, such as `/brokers/ids`.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// `json`, `text`, `hex`, `raw` (compressed data as stored) or `decoded` (formats of known
    /// applications). Defaults to the first of `json`, `text` and `hex` that fits.
    #[param(nullable = false)]
    form: Option<String>,
}

/// Returns a znode's stat, data and ACL.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode",
    tag = "znodes",
    operation_id = "getZnode",
    params(EnsemblePath, ZnodeParams),
    responses((status = 200, body = Znode))
)]
pub(super) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ZnodeParams>,
) -> Result<Json<Znode>, ApiError> {
    check_allowed("form", &params.form, |form| {
        DisplayMode::iter().any(|candidate| candidate.into_str() == form)
    })?;
    let form = params.form.unwrap_or_else(|| DisplayMode::Json.into_str().to_owned());
    let query = ZnodeQuery { path: params.path, form, ..ZnodeQuery::default() };
    Ok(Json(services.znodes().get_znode(&cx, &name, &query).await?.into()))
}

/// The subtrees to compare.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct CompareParams {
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

/// Compares the data of two subtrees, ignoring ephemeral znodes, ACLs, and branches that an ACL
/// hides.
///
/// A page ends after five seconds or 200 differences, so an empty page can still have a `next`.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/compare",
    tag = "znodes",
    operation_id = "compareZnodes",
    params(EnsemblePath, CompareParams),
    responses((status = 200, body = Page<ZnodeDifference>))
)]
pub(super) async fn compare(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<CompareParams>,
) -> Result<Json<Page<ZnodeDifference>>, ApiError> {
    let after: String =
        cursor::decode(COMPARE_CURSOR, &params, params.cursor.as_deref())?.unwrap_or_default();
    let query = CompareQuery {
        path: params.path.clone(),
        with: params.with.clone(),
        other: params.other.clone(),
        after,
    };
    let page = services.znodes().compare_znodes(&cx, &name, &query).await?;
    let next = page.next.map(|next| cursor::encode(COMPARE_CURSOR, &params, &next));
    Ok(Json(Page {
        items: page.rows.into_iter().map(ZnodeDifference::from).collect(),
        next,
        total: None,
    }))
}

/// The search criteria.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct FindParams {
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
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/find",
    tag = "znodes",
    operation_id = "findZnodes",
    params(EnsemblePath, FindParams),
    responses((status = 200, body = Page<ZnodeHit>))
)]
pub(super) async fn find(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<FindParams>,
) -> Result<Json<Page<ZnodeHit>>, ApiError> {
    let after: String =
        cursor::decode(FIND_CURSOR, &params, params.cursor.as_deref())?.unwrap_or_default();
    let query = FindQuery { path: params.path.clone(), text: params.text.clone(), after };
    let page = services.znodes().find_znodes(&cx, &name, &query).await?;
    let next = page.next.map(|next| cursor::encode(FIND_CURSOR, &params, &next.to_string()));
    Ok(Json(Page { items: page.hits.into_iter().map(ZnodeHit::from).collect(), next, total: None }))
}

/// The children to list.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ChildrenParams {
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
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/children",
    tag = "znodes",
    operation_id = "listChildren",
    params(EnsemblePath, ChildrenParams),
    responses((status = 200, body = Page<Child>))
)]
pub(super) async fn list_children(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChildrenParams>,
) -> Result<Json<Page<Child>>, ApiError> {
    let offset: u32 =
        cursor::decode(CHILDREN_CURSOR, &params, params.cursor.as_deref())?.unwrap_or_default();
    let query = ZnodeQuery {
        path: params.path.clone(),
        prefix: params.prefix.clone(),
        offset: offset.to_string(),
        ..ZnodeQuery::default()
    };
    let level = services.znodes().get_znode(&cx, &name, &query).await?.levels.pop();
    // If children were deleted in the meantime, the cursor may point past the end of the list.
    let Some(ChildrenPage { children, total, .. }) = level.filter(|level| level.offset == offset)
    else {
        return Ok(Json(Page { items: Vec::new(), next: None, total: None }));
    };
    let end = offset + children.len() as u32;
    let next = (end < total && !children.is_empty())
        .then(|| cursor::encode(CHILDREN_CURSOR, &params, &end));
    debug_assert!(children.len() <= CHILDREN_PAGE_SIZE as usize);
    Ok(Json(Page {
        items: children.into_iter().map(Child::from).collect(),
        next,
        total: Some(total.into()),
    }))
}
