//! Exports the audit log as CSV or JSON Lines. Events are streamed in batches, so memory use
//! doesn't grow with the log.

use axum::{
    body::Body,
    http::{HeaderValue, header},
    response::{IntoResponse, Response},
};
use menagerie_core::{context::RequestContext, error::Error};
use menagerie_model::audit::AuditQuery;
use menagerie_service::Services;
use menagerie_wire::AuditEvent;
use tracing::error;

use super::{Filters, parse_filters};
use crate::{caller::Caller, extract::ApiQuery, problem::ApiError};

/// The column names, after a byte order mark that tells spreadsheets the text is UTF-8.
const CSV_HEADER: &str = "\u{feff}number,at,endedAt,actor,token,action,ensemble,result,reason,refusal,origin,requestId,operation,before,after,hash\r\n";

/// Exports all matching events as CSV, newest first.
///
/// The file starts with a byte order mark, which spreadsheets need. Values that a spreadsheet would
/// treat as a formula are prefixed with an apostrophe.
#[utoipa::path(
    get,
    path = "/audit/export.csv",
    tag = "audit",
    operation_id = "exportAudit",
    params(Filters),
    responses((status = 200, content_type = "text/csv", body = String))
)]
pub(crate) async fn export_csv(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<Filters>,
) -> Result<Response, ApiError> {
    stream_export(services, cx, parse_filters(&filters)?, &CSV).await
}

/// Exports all matching events as JSON Lines, newest first, in the format of `listAudit`.
#[utoipa::path(
    get,
    path = "/audit/export.jsonl",
    tag = "audit",
    operation_id = "exportAuditLines",
    params(Filters),
    responses((status = 200, content_type = "text/plain", body = String))
)]
pub(crate) async fn export_json_lines(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<Filters>,
) -> Result<Response, ApiError> {
    stream_export(services, cx, parse_filters(&filters)?, &JSON_LINES).await
}

/// An export file format.
struct Format {
    content_disposition: &'static str,
    content_type: &'static str,
    header_row: &'static str,
    format_line: fn(&AuditEvent) -> String,
}

impl Format {
    fn lines(&self, events: Vec<impl Into<AuditEvent>>) -> String {
        events.into_iter().map(|event| (self.format_line)(&event.into())).collect()
    }
}

const CSV: Format = Format {
    content_disposition: "attachment; filename=\"audit.csv\"",
    content_type: "text/csv; charset=utf-8",
    header_row: CSV_HEADER,
    format_line: to_csv_row,
};
const JSON_LINES: Format = Format {
    content_disposition: "attachment; filename=\"audit.jsonl\"",
    content_type: "text/plain; charset=utf-8",
    header_row: "",
    format_line: to_json_line,
};

async fn stream_export(
    services: Services,
    cx: RequestContext,
    mut query: AuditQuery,
    format: &'static Format,
) -> Result<Response, ApiError> {
    // Read the first batch before sending anything, so that a failure can still become an error
    // response.
    let (events, mut next) = services.audit().export_audit(&cx, &query).await?;
    let chunks = async_stream::stream! {
        yield Ok::<_, Error>(format!("{}{}", format.header_row, format.lines(events)));
        while let Some(before) = next {
            query.before = before.to_string();
            match services.audit().export_audit(&cx, &query).await {
                Ok((events, next_before)) => {
                    next = next_before;
                    yield Ok(format.lines(events));
                }
                // Abort the connection, so that the client can't mistake a truncated file for a
                // complete one.
                Err(error) => {
                    error!(
                        request.id = cx.request_id,
                        error = error.chain(),
                        "could not finish an audit export"
                    );
                    yield Err(error);
                    break;
                }
            }
        }
    };
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static(format.content_type)),
        (header::CONTENT_DISPOSITION, HeaderValue::from_static(format.content_disposition)),
    ];
    Ok((headers, Body::from_stream(chunks)).into_response())
}

fn to_json_line(event: &AuditEvent) -> String {
    serde_json::to_string(event).unwrap_or_default() + "\n"
}

fn to_csv_row(event: &AuditEvent) -> String {
    let at = event.at.to_string();
    let ended_at = event.ended_at.map(|at| at.to_string());
    let fields = [
        Some(at.as_str()),
        ended_at.as_deref(),
        Some(&event.actor),
        event.token.as_deref(),
        Some(event.action.into_str()),
        event.ensemble.as_deref(),
        Some(event.result.into_str()),
        event.reason.as_deref(),
        event.refusal.as_deref(),
        Some(&event.origin),
        Some(&event.request_id),
        event.operation.as_deref(),
        event.before.as_deref(),
        event.after.as_deref(),
        Some(&event.hash),
    ];
    let cells: String = fields
        .into_iter()
        .map(|text| format!(",{}", escape_cell(text.unwrap_or_default())))
        .collect();
    format!("{}{cells}\r\n", event.number)
}

/// Quotes a value as in RFC 4180. Prefixes formulas with an apostrophe, because spreadsheets
/// evaluate them even inside quotes.
pub(crate) fn escape_cell(text: &str) -> String {
    let prefix = if text.starts_with(['=', '+', '-', '@', '\t', '\r']) { "'" } else { "" };
    if prefix.is_empty() && !text.contains([',', '"', '\n', '\r']) {
        text.to_owned()
    } else {
        format!("\"{prefix}{}\"", text.replace('"', "\"\""))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn csv_cell_escapes_separators_and_formulas() {
        let escaped =
            ["mei", "CHG-1, again", "said \"no\"", "two\nlines", "=cmd|' /C calc'!A0", "-1+1", ""]
                .map(escape_cell);
        let expected = [
            "mei",
            "\"CHG-1, again\"",
            "\"said \"\"no\"\"\"",
            "\"two\nlines\"",
            "\"'=cmd|' /C calc'!A0\"",
            "\"'-1+1\"",
            "",
        ];
        assert_eq!(escaped, expected);
    }
}
