//! Parses the forms that upload a package archive.

use axum::{extract::Request, http::request::Parts, response::Response};
use menagerie_api::{problem, problem::problem};
use menagerie_core::context::RequestContext;

use crate::http::multipart;

/// The fields of both publish forms: a file to check, or the checked archive (as base64) with a reason.
#[derive(Default)]
pub struct Upload {
    pub archive: Vec<u8>,
    pub checked_archive: String,
    pub reason: String,
    pub replaces: String,
}

/// Parses the form. Also returns the request head, which is needed to render the form's page.
pub(crate) async fn read_upload(request: Request, cx: &RequestContext) -> Result<(Parts, Upload), Response> {
    let (parts, body) = request.into_parts();
    let fields = multipart::fields(Request::from_parts(parts.clone(), body)).await;
    let mut upload = Upload::default();
    for (name, bytes) in fields.map_err(|error| problem(&problem::log(error, &cx.request_id)))? {
        let text = || String::from_utf8_lossy(&bytes).into_owned();
        match name.as_str() {
            "archive" => upload.archive = bytes.to_vec(),
            "kept" => upload.checked_archive = text(),
            "reason" => upload.reason = text(),
            "replaces" => upload.replaces = text(),
            _ => {}
        }
    }
    Ok((parts, upload))
}
