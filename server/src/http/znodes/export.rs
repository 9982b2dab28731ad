//! The link that exports a subtree.

use axum::{extract::Query, response::Redirect};
use menagerie_api::{
    caller::{Caller, EnsemblePath},
    problem,
};
use menagerie_routes as routes;
use menagerie_view::znodes::ZnodeQuery;

/// Leads to the download, or back to the znode with the reason why the export would break off.
pub(crate) async fn export_znodes(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Query(ZnodeQuery { path, .. }): Query<ZnodeQuery>,
) -> Redirect {
    Redirect::to(&match services.znodes().check_export(&cx, &name, &path).await {
        Ok(()) => routes::download_znodes(&name, &path).to_string(),
        Err(error) => {
            routes::znode(&name, &path).with_problem(&problem::log(error, &cx.request_id), "")
        }
    })
}
