//! Reading the forms that carry an archive.

use axum::{extract::Request, http::request::Parts, response::Response};
use menagerie_api::{problem, problem::problem};
use menagerie_core::context::OpContext;

use crate::http::multipart;

/// What either form of the page that publishes sends: a file to be checked, or what was checked with a reason.
#[derive(Default)]
pub struct Upload {
    pub archive: Vec<u8>,
    pub kept: String,
    pub reason: String,
    pub replaces: String,
}

/// The form of a request, and the rest of it, which asks for the page that the form stands on.
pub(crate) async fn read(request: Request, cx: &OpContext) -> Result<(Parts, Upload), Response> {
    let (parts, body) = request.into_parts();
    let fields = multipart::fields(Request::from_parts(parts.clone(), body)).await;
    let mut upload = Upload::default();
    for (name, bytes) in fields.map_err(|error| problem(&problem::log(error, &cx.request_id)))? {
        let text = || String::from_utf8_lossy(&bytes).into_owned();
        match name.as_str() {
            "archive" => upload.archive = bytes.to_vec(),
            "kept" => upload.kept = text(),
            "reason" => upload.reason = text(),
            "replaces" => upload.replaces = text(),
            _ => {}
        }
    }
    Ok((parts, upload))
}
