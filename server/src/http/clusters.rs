//! Form handlers for clusters that are added in the console. Tokens are write-only.

use axum::{Form, response::Response};
use menagerie_api::caller::Caller;
use menagerie_routes as routes;
use menagerie_service::clusters::echoed_input;
use menagerie_view::{clusters::ConnectionsQuery, original::Original};
use secrecy::SecretString;
use serde::Deserialize;

use super::access::redirect;

/// The form that adds or changes a cluster.
#[derive(Deserialize)]
pub struct SaveForm {
    #[serde(flatten)]
    query: ConnectionsQuery,
    #[serde(default)]
    token: SecretString,
    #[serde(default)]
    original: Original,
}

pub(crate) async fn save(
    Caller(services, cx): Caller,
    Form(SaveForm { query, token, original }): Form<SaveForm>,
) -> Response {
    let ConnectionsQuery { edit, mut input } = query;
    let result = if edit.is_empty() {
        services.connections().add_cluster(&cx, &input, &token).await
    } else {
        // A rejection shows the rebased input, because a URL has no room for a second certificate
        // authority.
        let save = async {
            let rows = services.connections().get_cluster_connections(&cx).await?.rows;
            if let Some(current) =
                rows.iter().find(|row| !row.is_from_file && row.connection.name == input.name)
            {
                input = original.rebase(&input, &current.connection, &[]);
            }
            services.connections().save_cluster(&cx, &input, &token).await
        };
        save.await
    };
    let next = if result.is_ok() {
        ConnectionsQuery::default()
    } else {
        ConnectionsQuery { edit, input: echoed_input(&input) }
    };
    redirect(result.map(drop), &cx, &routes::clusters(&next))
}

pub(crate) async fn remove(
    Caller(services, cx): Caller,
    Form(form): Form<ConnectionsQuery>,
) -> Response {
    redirect(
        services.connections().remove_cluster(&cx, &form.edit).await,
        &cx,
        &routes::clusters(&ConnectionsQuery::default()),
    )
}
