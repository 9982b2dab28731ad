//! Accepts a large JSON body only if it has few values: one large znode, but not a million empty ones.

use axum::{
    body::{Body, to_bytes},
    extract::Request,
    middleware::Next,
    response::Response,
};
use menagerie_model::error::AppError;

use crate::{
    body_limit::{ZNODE_FIELDS_LIMIT, ZNODE_LIMIT},
    problem::problem,
};

const MAX_VALUES: usize = 10_000;

pub(crate) async fn check(request: Request, next: Next) -> Response {
    let (parts, body) = request.into_parts();
    match to_bytes(body, ZNODE_LIMIT).await {
        Ok(body) if body.len() <= ZNODE_FIELDS_LIMIT || count_values(&body) <= MAX_VALUES => {
            next.run(Request::from_parts(parts, Body::from(body))).await
        }
        _ => problem(&AppError::TooLarge),
    }
}

/// Counts the commas outside of strings.
fn count_values(json: &[u8]) -> usize {
    let mut commas = 0;
    let mut is_in_string = false;
    let mut bytes = json.iter();
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => drop(bytes.next()),
            b'"' => is_in_string = !is_in_string,
            b',' if !is_in_string => commas += 1,
            _ => {}
        }
    }
    commas
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commas_in_strings_do_not_count() {
        assert_eq!(count_values(br#"["a,\",b", "\\", {"c": ",", "d": 1}]"#), 3);
    }
}
