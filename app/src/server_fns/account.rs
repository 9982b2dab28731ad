//! Who is looking. Signing in and out are forms of the server.

use leptos::{prelude::*, server_fn::codec::GetUrl};

#[cfg(feature = "ssr")]
use crate::backend::{answer, backend};
use crate::{error::UnreadError, model::Viewer, server_fns::told::Told};

/// Who is looking.
#[server(prefix = "/ui", endpoint = "get_viewer", input = GetUrl, output = Told)]
pub async fn get_viewer() -> Result<Viewer, UnreadError> {
    Ok(answer(async { backend()?.get_viewer().await }.await)?)
}
