//! Parses multipart forms.

use std::{
    io,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

use axum::{
    body::{Body, Bytes},
    extract::{FromRequest, Multipart, Request, multipart::MultipartError},
};
use futures::StreamExt;
use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;

/// Leaves room for the headers of all files.
const MAX_BUFFERED_BYTES: usize = 32 << 20;

/// A field of a form.
pub struct Part {
    pub name: String,
    /// Distinguishes an empty file from no file.
    pub has_file_name: bool,
    pub bytes: Bytes,
}

/// Returns the name and content of each field, in order.
pub(crate) async fn fields(request: Request) -> Result<Vec<(String, Bytes)>> {
    Ok(parts(request).await?.into_iter().map(|part| (part.name, part.bytes)).collect())
}

pub(crate) async fn parts(request: Request) -> Result<Vec<Part>> {
    let map_error = |error: MultipartError| form_error(error.status().as_u16()).with_source(error);
    let mut form = Multipart::from_request(request, &())
        .await
        .map_err(|error| form_error(error.status().as_u16()).with_source(error))?;
    let mut fields = Vec::new();
    while let Some(field) = form.next_field().await.map_err(map_error)? {
        let name = field.name().unwrap_or_default().to_owned();
        let has_file_name = field.file_name().is_some_and(|name| !name.is_empty());
        fields.push(Part { name, has_file_name, bytes: field.bytes().await.map_err(map_error)? });
    }
    Ok(fields)
}

/// Adds the size of each chunk to `buffered`, and fails once that is too much.
pub fn limit_buffered(body: Body, buffered: Arc<AtomicUsize>) -> Body {
    Body::from_stream(body.into_data_stream().map(move |chunk| {
        let chunk = chunk.map_err(io::Error::other)?;
        let is_too_much = buffered.fetch_add(chunk.len(), Ordering::Relaxed) > MAX_BUFFERED_BYTES;
        if is_too_much {
            Err(io::Error::other("the form has too much outside of its fields"))
        } else {
            Ok(chunk)
        }
    }))
}

/// Maps the status of an axum rejection to the error for an unreadable form.
pub fn form_error(status: u16) -> Error {
    Error::new(
        if status == 413 { AppError::TooLarge } else { AppError::BadRequest },
        "could not read a form",
    )
}
