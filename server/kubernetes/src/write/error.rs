//! API server errors that users need to distinguish, each with Kubernetes' own message.

use kube::core::Status;

/// Messages that the API server (1.34) returns for an object that it can't decode.
const DECODE_ERRORS: [&str; 2] =
    ["failed to create typed patch object", "unable to convert unstructured object"];

/// A failed request to the API server.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    /// There was no usable response, so the write may or may not have been applied.
    #[error("the API server did not answer about {object}")]
    Unreachable { object: String, source: Option<Box<kube::Error>> },
    #[error("there is no {object}")]
    NotFound { object: String },
    /// The UID or resource version no longer matches.
    #[error("{object} changed since it was seen: {message}")]
    Conflict { object: String, message: String },
    /// Another manager owns a field that would be written.
    #[error("{manager} owns {field} of {object}")]
    FieldConflict { object: String, field: String, manager: String },
    /// Rejected by authorisation, admission or validation.
    #[error("{object}: {message}")]
    Refused { object: String, message: String },
}

impl WriteError {
    pub(super) fn from_kube(object: String, source: kube::Error) -> Self {
        match source {
            kube::Error::Api(status) => Self::from_status(object, &status),
            other => WriteError::Unreachable { object, source: Some(Box::new(other)) },
        }
    }

    /// Classifies a status. Throttling and server errors count as unreachable.
    fn from_status(object: String, status: &Status) -> Self {
        let message = status.message.clone();
        match (status.code, field_conflict(status)) {
            (404, _) => WriteError::NotFound { object },
            (409, Some((field, manager))) => WriteError::FieldConflict { object, field, manager },
            (409, None) => WriteError::Conflict { object, message },
            // A value with the wrong type or format gets a 500, but is really a rejection.
            (500, _) if DECODE_ERRORS.iter().any(|text| message.contains(text)) => {
                WriteError::Refused { object, message }
            }
            (429 | 500.., _) => WriteError::Unreachable {
                object,
                source: Some(Box::new(kube::Error::Api(status.clone().boxed()))),
            },
            _ => WriteError::Refused { object, message },
        }
    }

    /// Returns whether the API server was unreachable, so that a retry may succeed.
    pub fn is_unreachable(&self) -> bool {
        matches!(self, WriteError::Unreachable { .. })
    }
}

/// Parses the field and manager of a server-side apply conflict:
/// `conflict with "argocd-controller" using apps/v1`.
fn field_conflict(status: &Status) -> Option<(String, String)> {
    let causes = &status.details.as_ref()?.causes;
    let cause = causes.iter().find(|cause| cause.reason == "FieldManagerConflict")?;
    let manager = cause.message.split('"').nth(1).unwrap_or(&cause.message);
    Some((cause.field.clone(), manager.to_owned()))
}

#[cfg(test)]
mod tests {
    use kube::core::response::StatusDetails;

    use super::*;

    fn api_error(code: u16, message: &str) -> WriteError {
        WriteError::from_kube(
            "Pod zk-0".into(),
            kube::Error::Api(Status::failure(message, "").with_code(code).boxed()),
        )
    }

    #[test]
    fn status_codes_map_to_error_variants() {
        assert!(matches!(api_error(404, "not found"), WriteError::NotFound { .. }));
        assert!(matches!(
            api_error(409, "the object has been modified"),
            WriteError::Conflict { .. }
        ));
        assert!(matches!(api_error(403, "pods is forbidden"), WriteError::Refused { .. }));
        assert!(matches!(
            api_error(422, "spec.replicas: Invalid value"),
            WriteError::Refused { .. }
        ));
        assert!(matches!(
            api_error(
                500,
                "failed to create typed patch object (…): .spec.replicas: expected numeric"
            ),
            WriteError::Refused { .. }
        ));
        assert!(matches!(
            api_error(
                500,
                "failed to convert new object (…): unable to convert unstructured object to apps/v1"
            ),
            WriteError::Refused { .. }
        ));
        assert!(api_error(500, "etcdserver: request timed out").is_unreachable());
        assert!(api_error(503, "apiserver is shutting down").is_unreachable());
        assert!(api_error(429, "too many requests").is_unreachable());
    }

    #[test]
    fn field_conflict_names_field_and_manager() {
        let cause = serde_json::json!({
            "reason": "FieldManagerConflict",
            "message": "conflict with \"argocd-controller\" using apps/v1",
            "field": ".spec.replicas",
        });
        let details: StatusDetails =
            serde_json::from_value(serde_json::json!({"causes": [cause]})).unwrap();
        let status = Status::failure("Apply failed with 1 conflict", "Conflict")
            .with_code(409)
            .with_details(details);
        let error =
            WriteError::from_kube("StatefulSet zk".into(), kube::Error::Api(status.boxed()));
        assert_eq!(error.to_string(), "argocd-controller owns .spec.replicas of StatefulSet zk");
    }
}
