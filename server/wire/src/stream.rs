//! The schema of server-sent events. Only the OpenAPI document uses it; axum writes the events.

use utoipa::ToSchema;

/// A server-sent event.
#[derive(ToSchema)]
#[schema(
    example = json!({
        "event": "gone",
        "id": "1795578454838-12-9f86d081884c7d65",
        "data": "{\"cluster\":\"alpha\",\"namespace\":\"orders\",\"name\":\"zk-orders\"}"
    })
)]
pub struct StreamEvent {
    /// `ensemble`, `gone` or `reset` in the ensemble stream; `operation` in an operation's stream.
    #[schema(nullable = false)]
    pub event: Option<String>,
    /// The value to send as `Last-Event-ID`. Only the last event of a batch has one.
    #[schema(nullable = false)]
    pub id: Option<String>,
    /// A JSON string that holds a row of the ensemble list, an ensemble's name or an operation.
    pub data: String,
}
