//! Server-sent events for API clients: ensemble changes and operation progress.
//!
//! Each event holds a complete object. Only the last event of a batch has an ID, so a client that
//! is disconnected mid-batch receives the whole batch again.
//!
//! # Invariants
//!
//! - A resumed stream sends what changed in the meantime, or announces that everything is sent
//!   again.

use std::{convert::Infallible, time::Duration};

use axum::{
    http::{HeaderMap, StatusCode},
    response::{
        IntoResponse, Response,
        sse::{Event, KeepAlive, Sse},
    },
};
use futures::Stream;
use menagerie_core::context::RequestContext;
use menagerie_model::OperationId;
use menagerie_service::{Services, fleet::VisibleEnsembles};
use menagerie_view::operations::OperationPage;
use menagerie_wire::{EnsembleRow, Operation, StreamEvent};
use serde_json::json;
use sha2::{Digest, Sha256};
use tokio::time::{Instant, sleep, sleep_until};

use super::{extract::ApiPath, operations::OperationPath};
use crate::{caller::Caller, problem::ApiError};

/// How long changes are batched, so that a cluster restart doesn't send a thousand events.
const BATCH_DELAY: Duration = Duration::from_millis(250);
/// How often an operation is polled, because another replica may write a step's evidence.
const POLL_INTERVAL: Duration = Duration::from_millis(700);

/// Streams ensemble changes: an `ensemble` event holds a complete row, a `gone` event a name.
///
/// All rows are sent on connect, or with `Last-Event-ID` only those that have changed since. If the
/// stream cannot be resumed (another replica responds, or the set of visible ensembles has
/// changed), it starts with `reset`: discard your state, and all rows follow.
#[utoipa::path(
    get,
    path = "/events/ensembles",
    tag = "ensembles",
    operation_id = "watchEnsembles",
    params(
        (
            "Last-Event-ID" = Option<String>,
            Header,
            nullable = false,
            description = "Resume after this event."
        )
    ),
    responses((status = 200, content_type = "text/event-stream", body = StreamEvent))
)]
pub(super) async fn watch_ensembles(
    Caller(services, cx): Caller,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let permit = services.streams.acquire_permit(&cx)?;
    let epoch = services.started_at.ms();
    let resumed = last_event_id(&headers).map(|id| {
        let visible = services.fleet().visible_ensembles(&cx);
        resume_revision(id, epoch, &visible).map(|revision| (visible, revision))
    });
    let must_reset = resumed == Some(None);
    let (mut visible, mut last_revision) = resumed.flatten().unwrap_or_default();
    let mut rows = services.state.statuses.watch();
    let mut access = cx.access.subscribe();
    let mut operations = services.open_operations.subscribe();
    let deadline = token_deadline(&services, &cx);
    let gauge = services.metrics.track_stream("rest");
    let stream = async_stream::stream! {
        let (_permit, _gauge) = (permit, gauge);
        if must_reset {
            yield Ok::<_, Infallible>(Event::default().event("reset").data("{}"));
        }
        while !services.stop.is_cancelled() && services.accounts.is_still_authenticated(&cx).await {
            rows.mark_unchanged();
            access.mark_unchanged();
            operations.mark_unchanged();
            let changes = services.fleet().fleet_changes(&cx, last_revision, &visible);
            let gone = visible.keys().filter(|name| !changes.visible.contains_key(*name));
            let gone = gone.map(|name| ("gone", json!({
                "cluster": name.cluster,
                "namespace": name.namespace,
                "name": name.name,
            })));
            let changed = changes.rows.into_iter().map(|row| ("ensemble", json!(
                EnsembleRow::from(row)
            )));
            let mut batch = gone.chain(changed).collect::<Vec<_>>().into_iter().peekable();
            let id = fleet_event_id(epoch, changes.revision, &changes.visible);
            while let Some((kind, value)) = batch.next() {
                let event = Event::default().event(kind).data(value.to_string());
                yield Ok(if batch.peek().is_none() { event.id(&id) } else { event });
            }
            visible = changes.visible;
            last_revision = changes.revision;
            tokio::select! {
                _ = rows.changed() => sleep(BATCH_DELAY).await,
                _ = operations.changed() => sleep(BATCH_DELAY).await,
                _ = access.changed() => {}
                () = sleep_until(deadline) => {}
                () = services.stop.cancelled() => {}
            }
        }
    };
    Ok(sse_response(stream))
}

/// Returns when the caller's token expires, which ends its streams. Web sessions are checked on
/// every change instead.
fn token_deadline(services: &Services, cx: &RequestContext) -> Instant {
    let remaining_ms = cx.access.expires_at().map(|expiry| expiry.ms() - services.clock.now().ms());
    Instant::now()
        + remaining_ms
            .map_or(Duration::from_secs(86_400 * 365), |ms| Duration::from_millis(ms.max(0) as u64))
}

/// Streams an operation's progress: an `operation` event with the complete operation on every
/// change.
///
/// The stream ends with the operation. With `Last-Event-ID` it starts at the next change, and 204
/// means that there will be none.
#[utoipa::path(
    get,
    path = "/operations/{id}/events",
    tag = "operations",
    operation_id = "watchOperation",
    params(
        OperationPath,
        (
            "Last-Event-ID" = Option<String>,
            Header,
            nullable = false,
            description = "Resume after this event."
        )
    ),
    responses(
        (status = 200, content_type = "text/event-stream", body = StreamEvent),
        (status = 204, description = "The operation's final event was already sent.")
    )
)]
pub(super) async fn watch_operation(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<OperationPath>,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let permit = services.streams.acquire_permit(&cx)?;
    let id = OperationId(path.id);
    let first = services.operations().get_operation(&cx, &id).await?;
    let last_id = last_event_id(&headers).map(str::to_owned);
    if !first.operation.row.state.is_open()
        && last_id.as_ref() == Some(&encode_operation(&first).id)
    {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    let gauge = services.metrics.track_stream("rest");
    let stream = async_stream::stream! {
        let (_permit, _gauge) = (permit, gauge);
        let mut page: OperationPage = first;
        let mut last_id = last_id;
        loop {
            let has_ended = !page.operation.row.state.is_open();
            let OperationEvent { id: hash, data } = encode_operation(&page);
            if last_id.as_ref() != Some(&hash) {
                yield Ok::<_, Infallible>(Event::default().event("operation").id(&hash).data(data));
                last_id = Some(hash);
            }
            if has_ended || services.stop.is_cancelled() || !services.accounts.is_still_authenticated(&cx).await {
                return;
            }
            page = loop {
                sleep(POLL_INTERVAL).await;
                match services.operations().get_operation(&cx, &id).await {
                    Ok(current) if current.operation != page.operation => break current,
                    Err(error) if error.kind.status() == 404 => return,
                    _ if services.stop.is_cancelled() || !services.accounts.is_still_authenticated(&cx).await => return,
                    _ => {}
                }
            };
        }
    };
    Ok(sse_response(stream))
}

fn sse_response(
    stream: impl Stream<Item = Result<Event, Infallible>> + Send + 'static,
) -> Response {
    (crate::NO_BUFFERING, Sse::new(stream).keep_alive(KeepAlive::default())).into_response()
}

fn last_event_id(headers: &HeaderMap) -> Option<&str> {
    headers.get("last-event-id")?.to_str().ok().filter(|id| !id.is_empty())
}

struct OperationEvent {
    /// A hash of `data`, so that all replicas agree on it.
    id: String,
    data: String,
}

fn encode_operation(page: &OperationPage) -> OperationEvent {
    let data = json!(Operation::from(page.clone())).to_string();
    OperationEvent { id: short_hash(&data), data }
}

/// Builds an event ID from this replica's start time, the status revision and a hash of the visible
/// ensembles with their open operations.
fn fleet_event_id(epoch: i64, revision: u64, visible: &VisibleEnsembles) -> String {
    let listing: String = visible
        .iter()
        .map(|(name, operation_id)| {
            format!("{name} {}\n", operation_id.as_ref().map_or("", |id| &id.0))
        })
        .collect();
    format!("{epoch}-{revision}-{}", short_hash(&listing))
}

/// Returns the revision to resume after, if this replica issued the ID and the same ensembles are
/// still visible.
fn resume_revision(last_id: &str, epoch: i64, visible: &VisibleEnsembles) -> Option<u64> {
    let revision = last_id.split('-').nth(1)?.parse().ok()?;
    (fleet_event_id(epoch, revision, visible) == last_id).then_some(revision)
}

fn short_hash(data: &str) -> String {
    hex::encode(&Sha256::digest(data.as_bytes())[..8])
}
