//! The HTTP status of the current page's or server function's response.

use leptos::prelude::*;
use menagerie_model::error::AppError;

/// Sets the HTTP status of a failed read, unless the read has redirected.
pub(crate) fn set_error_status(error: &AppError) {
    let response = use_context::<leptos_axum::ResponseOptions>();
    if !response.is_some_and(|response| {
        response.0.read().is_ok_and(|parts| parts.headers.contains_key(http::header::LOCATION))
    }) {
        set_status(Some(error.status()));
    }
}

/// Sets the HTTP status of the current response. Does nothing for `None`.
pub fn set_status(status: Option<u16>) {
    if let (Some(status), Some(response)) = (status, use_context::<leptos_axum::ResponseOptions>())
    {
        response.set_status(
            http::StatusCode::from_u16(status).unwrap_or(http::StatusCode::INTERNAL_SERVER_ERROR),
        );
    }
}
