//! Reads the form of a znode change from a URL-encoded or multipart body.

use std::collections::HashMap;

use axum::{
    Form,
    extract::{DefaultBodyLimit, FromRequest, Request},
    http::header,
};
use menagerie_api::body_limit::ZNODE_FIELDS_LIMIT;
use menagerie_core::error::Result;
use menagerie_service::znodes::AclLogin;
use menagerie_view::{original::Original, znodes::change::form::ZnodeForm};

use crate::http::multipart;

pub(super) struct PostedForm {
    pub form: ZnodeForm,
    pub original: Original,
    pub login: AclLogin,
    pub file: Option<Vec<u8>>,
}

pub(super) async fn read_form(request: Request) -> Result<PostedForm> {
    let (mut fields, file) = read_fields(request).await?;
    let mut take = |name: &str| fields.remove(name).unwrap_or_default();
    let login = AclLogin {
        user: take("login_user"),
        password: take("login_password").into(),
        permissions: take("login_permissions"),
    };
    let original = Original::from_field(&take(Original::FIELD));
    let fields = fields.into_iter().collect();
    let form = serde_json::from_value(fields)
        .map_err(|error| multipart::form_error(400).with_source(error))?;
    Ok(PostedForm { form, original, login, file })
}

/// Returns the text fields by name, and the uploaded file if there is one.
async fn read_fields(mut request: Request) -> Result<(HashMap<String, String>, Option<Vec<u8>>)> {
    // A form without a file may be URL-encoded.
    let is_url_encoded = request
        .headers()
        .get(header::CONTENT_TYPE)
        .is_some_and(|kind| kind.as_bytes().starts_with(b"application/x-www-form-urlencoded"));
    if is_url_encoded {
        DefaultBodyLimit::max(ZNODE_FIELDS_LIMIT).apply(&mut request);
        let form = Form::from_request(request, &()).await;
        return form
            .map(|Form(fields)| (fields, None))
            .map_err(|error| multipart::form_error(error.status().as_u16()).with_source(error));
    }
    let mut fields = HashMap::new();
    let mut file = None;
    let parts = multipart::parts(request).await?;
    let text_bytes: usize =
        parts.iter().filter(|part| part.name != "file").map(|part| part.bytes.len()).sum();
    if text_bytes > ZNODE_FIELDS_LIMIT {
        return Err(multipart::form_error(413));
    }
    for multipart::Part { name, has_file_name, bytes } in parts {
        if name != "file" {
            let text = str::from_utf8(&bytes)
                .map_err(|error| multipart::form_error(400).with_source(error))?;
            fields.insert(name, text.to_owned());
        } else if has_file_name || !bytes.is_empty() {
            file = Some(bytes.into());
        }
    }
    Ok((fields, file))
}
