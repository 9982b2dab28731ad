//! The fleet as a page asks for it.

use leptos::{prelude::*, server_fn::codec::GetUrl};

#[cfg(feature = "ssr")]
use crate::backend::{answer, backend};
use crate::{
    error::UnreadError,
    model::{
        Shared,
        fleet::{FleetPage, FleetQuery},
    },
    server_fns::told::Told,
};

/// One page of the fleet.
#[server(prefix = "/ui", endpoint = "list_fleet", input = GetUrl, output = Told)]
pub async fn list_fleet(query: FleetQuery) -> Result<Shared<FleetPage>, UnreadError> {
    Ok(answer(async { backend()?.list_fleet(query).await }.await)?)
}
