//! Exports the audit log as CSV or JSON Lines. Events are streamed in batches, so memory use doesn't grow with the log.

use std::sync::Arc;

use axum::{
    Extension,
    body::Body,
    extract::State,
    http::{HeaderValue, header},
    response::{IntoResponse, Response},
};
use menagerie_core::{context::OpContext, error::Error};
use menagerie_model::audit::AuditQuery;
use menagerie_service::Services;
use tracing::error;

use super::{
    audit::{Filters, query},
    extract::Asked,
    wire::AuditEvent,
};
use crate::problem::Refusal;

/// The column names, after a byte order mark that tells spreadsheets the text is UTF-8.
const HEAD: &str =
    "\u{feff}number,at,endedAt,actor,token,action,ensemble,result,reason,refusal,origin,requestId,operation,before,after,hash\r\n";

/// Exports all matching events as CSV, newest first.
///
/// The file starts with a byte order mark, which spreadsheets need. Values that a spreadsheet would treat as a formula are prefixed with an
/// apostrophe.
#[utoipa::path(get, path = "/audit/export.csv", tag = "audit", operation_id = "exportAudit", params(Filters),
    responses((status = 200, content_type = "text/csv", body = String)))]
pub(super) async fn csv(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(filters): Asked<Filters>,
) -> Result<Response, Refusal> {
    file(services, cx, query(&filters)?, &CSV).await
}

/// Exports all matching events as JSON Lines, newest first, in the format of `listAudit`.
#[utoipa::path(get, path = "/audit/export.jsonl", tag = "audit", operation_id = "exportAuditLines", params(Filters),
    responses((status = 200, content_type = "text/plain", body = String)))]
pub(super) async fn lines(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(filters): Asked<Filters>,
) -> Result<Response, Refusal> {
    file(services, cx, query(&filters)?, &LINES).await
}

/// An export file format.
struct Format {
    name: &'static str,
    content_type: &'static str,
    head: &'static str,
    line: fn(&AuditEvent) -> String,
}

const CSV: Format =
    Format { name: "attachment; filename=\"audit.csv\"", content_type: "text/csv; charset=utf-8", head: HEAD, line: separated };
const LINES: Format =
    Format { name: "attachment; filename=\"audit.jsonl\"", content_type: "text/plain; charset=utf-8", head: "", line: object };

async fn file(services: Arc<Services>, cx: OpContext, mut query: AuditQuery, format: &'static Format) -> Result<Response, Refusal> {
    // Read the first batch before sending anything, so that a failure can still become an error response.
    let (events, mut next) = services.export_audit(&cx, &query).await?;
    let pieces = async_stream::stream! {
        let text = |events: Vec<_>| events.into_iter().map(|event| (format.line)(&AuditEvent::from(event))).collect::<String>();
        yield Ok::<_, Error>(format!("{}{}", format.head, text(events)));
        while let Some(before) = next {
            query.before = before.to_string();
            match services.export_audit(&cx, &query).await {
                Ok((events, more)) => {
                    next = more;
                    yield Ok(text(events));
                }
                // Abort the connection, so that the client can't mistake a truncated file for a complete one.
                Err(refused) => {
                    error!(request.id = cx.request_id, error = refused.chain(), "could not finish an audit export");
                    yield Err(refused);
                    break;
                }
            }
        }
    };
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static(format.content_type)),
        (header::CONTENT_DISPOSITION, HeaderValue::from_static(format.name)),
    ];
    Ok((headers, Body::from_stream(pieces)).into_response())
}

fn object(event: &AuditEvent) -> String {
    serde_json::to_string(event).unwrap_or_default() + "\n"
}

fn separated(event: &AuditEvent) -> String {
    let texts = [
        Some(event.at.as_str()),
        event.ended_at.as_deref(),
        Some(&event.actor),
        event.token.as_deref(),
        Some(event.action),
        event.ensemble.as_deref(),
        Some(event.result),
        event.reason.as_deref(),
        event.refusal.as_deref(),
        Some(&event.origin),
        Some(&event.request_id),
        event.operation.as_deref(),
        event.before.as_deref(),
        event.after.as_deref(),
        Some(&event.hash),
    ];
    let cells: String = texts.into_iter().map(|text| format!(",{}", cell(text.unwrap_or_default()))).collect();
    format!("{}{cells}\r\n", event.number)
}

/// Quotes a value as in RFC 4180. Prefixes formulas with an apostrophe, because spreadsheets evaluate them even inside quotes.
fn cell(text: &str) -> String {
    let calm = if text.starts_with(['=', '+', '-', '@', '\t', '\r']) { "'" } else { "" };
    if calm.is_empty() && !text.contains([',', '"', '\n', '\r']) {
        text.to_owned()
    } else {
        format!("\"{calm}{}\"", text.replace('"', "\"\""))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn csv_cell_escapes_separators_and_formulas() {
        let written = ["mei", "CHG-1, again", "said \"no\"", "two\nlines", "=cmd|' /C calc'!A0", "-1+1", ""].map(cell);
        let expected = ["mei", "\"CHG-1, again\"", "\"said \"\"no\"\"\"", "\"two\nlines\"", "\"'=cmd|' /C calc'!A0\"", "\"'-1+1\"", ""];
        assert_eq!(written, expected);
    }
}
