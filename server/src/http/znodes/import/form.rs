//! Reads the forms of an import, and stores a file while it arrives.

use std::{
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use axum::{
    body::Bytes,
    extract::{
        FromRequest, Multipart, Request,
        multipart::{Field, MultipartError},
    },
};
use futures::{
    StreamExt, TryStreamExt,
    stream::{self, BoxStream},
};
use menagerie_api::body_limit::ZNODE_FIELDS_LIMIT;
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, znodes::ZnodePath};
use menagerie_routes::SubmitForm;
use menagerie_service::Services;
use menagerie_view::{backups::restore::BringBackQuery, checkbox};
use tokio::time::timeout;

use crate::http::multipart::{form_error, limit_buffered};

/// A client that sends nothing for this long is given up, because its upload holds a thread.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);
/// What a field counts as besides its content, so that empty ones are limited too.
const FIELD_OVERHEAD_BYTES: usize = 100;

/// The fields of the form with the options, and of the confirmation.
#[derive(Default)]
pub struct ImportForm {
    pub query: BringBackQuery,
    /// Set only by the confirmation.
    pub reason: Option<String>,
    pub selected: Vec<String>,
    pub only_selected: bool,
    pub without_undo: bool,
    pub submit: SubmitForm,
}

impl ImportForm {
    /// Takes the backup from the URL. The options are those of the body alone.
    pub fn new(url: BringBackQuery) -> Self {
        let query = BringBackQuery { to: String::new(), acl: String::new(), replace: false, ..url };
        Self { query, ..Self::default() }
    }

    /// Reads the fields. After a failure, it has those that came before.
    pub async fn read(
        &mut self,
        services: &Services,
        cx: &RequestContext,
        name: &EnsembleName,
        request: Request,
    ) -> Result<()> {
        let buffered = Arc::new(AtomicUsize::new(0));
        let request = request.map(|body| limit_buffered(body, buffered.clone()));
        let mut fields = Multipart::from_request(request, &())
            .await
            .map_err(|error| form_error(error.status().as_u16()).with_source(error))?;
        let mut text_bytes = 0;
        while let Some(field) = in_time(fields.next_field()).await? {
            let key = field.name().unwrap_or_default().to_owned();
            // A browser sends an empty name if no file is chosen.
            let is_file = key == "file" && field.file_name() != Some("");
            let content = stream_field(field, &buffered);
            if is_file {
                // The preview reports an invalid destination, and keeps the file.
                let to = ZnodePath::parse_input(&self.query.to).ok();
                let upload = services.znodes().upload_file(cx, name, content, to).await?;
                self.query.upload = upload.id.to_string();
            } else {
                let max_bytes = ZNODE_FIELDS_LIMIT.checked_sub(text_bytes);
                let text = read_text(content, max_bytes.ok_or_else(|| form_error(413))?).await?;
                text_bytes += FIELD_OVERHEAD_BYTES + text.len();
                self.set(&key, text);
            }
        }
        Ok(())
    }

    fn set(&mut self, key: &str, text: String) {
        match key {
            "upload" if !text.is_empty() => self.query.upload = text,
            "to" => self.query.to = text,
            "acl" => self.query.acl = text,
            "replace" => self.query.replace = checkbox::is_checked(&text),
            "on" => self.selected.push(text),
            "only" => self.only_selected = true,
            "without_undo" => self.without_undo = checkbox::is_checked(&text),
            "reason" => self.reason = Some(text),
            "start_at" => self.submit.start_at = text,
            "start_zone" => self.submit.start_zone = text,
            "emergency" => self.submit.emergency = text,
            _ => {}
        }
    }
}

/// Yields a field's content, and takes it off `buffered`.
fn stream_field<'a>(field: Field<'a>, buffered: &'a AtomicUsize) -> BoxStream<'a, Result<Bytes>> {
    stream::try_unfold(field, move |mut field| async move {
        let Some(chunk) = in_time(field.chunk()).await? else { return Ok(None) };
        buffered.fetch_sub(chunk.len(), Ordering::Relaxed);
        Ok::<_, Error>(Some((chunk, field)))
    })
    .boxed()
}

async fn read_text(mut content: BoxStream<'_, Result<Bytes>>, max_bytes: usize) -> Result<String> {
    let mut bytes = Vec::new();
    while let Some(chunk) = content.try_next().await? {
        if bytes.len() + chunk.len() > max_bytes {
            return Err(form_error(413));
        }
        bytes.extend_from_slice(&chunk);
    }
    String::from_utf8(bytes).map_err(|error| form_error(400).with_source(error))
}

async fn in_time<T>(
    read: impl Future<Output = std::result::Result<T, MultipartError>>,
) -> Result<T> {
    timeout(IDLE_TIMEOUT, read)
        .await
        .map_err(|error| form_error(400).with_source(error))?
        .map_err(|error| form_error(error.status().as_u16()).with_source(error))
}
