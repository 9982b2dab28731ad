//! Reads the start time and the emergency override, which any form that confirms a change may
//! carry.

use axum::{
    Form,
    body::{Body, Bytes},
    extract::{FromRequest, Request},
    response::{IntoResponse, Response},
};
use jiff::{civil::DateTime, tz::TimeZone};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    Timestamp,
    error::AppError,
    form_field::{Field, FieldError},
    requests::{StartTime, SubmitOptions},
};
use menagerie_routes::SubmitForm;
use serde::de::DeserializeOwned;

/// The body of a form whose change is in its URL.
#[derive(Default, serde::Deserialize)]
#[serde(default)]
pub struct ReasonForm {
    pub reason: String,
}

/// Extracts a form and its [`SubmitForm`] fields from one body.
pub struct WithSubmit<T>(pub T, pub SubmitForm);

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for WithSubmit<T> {
    type Rejection = Response;

    async fn from_request(request: Request, state: &S) -> Result<Self, Response> {
        let (parts, body) = request.into_parts();
        let body = Bytes::from_request(Request::from_parts(parts.clone(), body), state)
            .await
            .map_err(IntoResponse::into_response)?;
        let copy = || Request::from_parts(parts.clone(), Body::from(body.clone()));
        let Form(submit) = Form::<SubmitForm>::from_request(copy(), state)
            .await
            .map_err(IntoResponse::into_response)?;
        let Form(form) =
            Form::<T>::from_request(copy(), state).await.map_err(IntoResponse::into_response)?;
        Ok(Self(form, submit))
    }
}

/// Returns the context in which to submit the change. A page always accepts a request in place of a
/// started change.
pub fn submit_context(cx: &RequestContext, form: &SubmitForm) -> Result<RequestContext> {
    let start = parse_start(form.start_at.trim(), form.start_zone.trim()).map_err(|error| {
        Error::new(
            AppError::Invalid { field: Field::StartAt, error },
            "could not read the start time",
        )
    })?;
    let reason = form.emergency.trim();
    let emergency = (!reason.is_empty()).then(|| reason.to_owned());
    Ok(cx.with_submit(SubmitOptions { allow_request: true, start, emergency }))
}

/// Converts a local time to an instant. A time that a clock change skips or repeats is refused,
/// because a guess could be an hour off.
fn parse_start(local: &str, zone: &str) -> Result<StartTime, FieldError> {
    if local.is_empty() {
        return Ok(StartTime::Now);
    }
    let invalid = |_| FieldError::NotALocalTime { value: local.to_owned() };
    // `DateTime::from_str` would accept an offset and ignore it.
    let time = DateTime::strptime("%Y-%m-%dT%H:%M", local).map_err(invalid)?;
    let zone = match zone {
        "" => TimeZone::UTC,
        name => {
            TimeZone::get(name).map_err(|_| FieldError::NotOffered { value: name.to_owned() })?
        }
    };
    let instant = zone.to_ambiguous_timestamp(time);
    if instant.is_ambiguous() {
        return Err(FieldError::AmbiguousLocalTime);
    }
    Ok(StartTime::At(Timestamp::from_ms(instant.unambiguous().map_err(invalid)?.as_millisecond())))
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn start_time_is_read_in_its_zone() {
        for (local, zone, expected) in [
            ("", "Europe/Berlin", None),
            ("2027-01-09T22:00", "", Some("2027-01-09T22:00:00Z")),
            ("2027-01-09T22:00", "Asia/Shanghai", Some("2027-01-09T14:00:00Z")),
            ("2027-03-28T01:59", "Europe/Berlin", Some("2027-03-28T00:59:00Z")),
            ("2027-03-28T03:00", "Europe/Berlin", Some("2027-03-28T01:00:00Z")),
        ] {
            assert_eq!(
                parse_start(local, zone).unwrap().time().map(Timestamp::rfc3339).as_deref(),
                expected,
                "{local} {zone}"
            );
        }
    }

    #[test]
    fn unclear_start_time_is_refused() {
        for local in ["2027-03-28T02:30", "2027-10-31T02:30"] {
            assert_eq!(
                parse_start(local, "Europe/Berlin"),
                Err(FieldError::AmbiguousLocalTime),
                "{local}"
            );
        }
        for local in [
            "tonight",
            "2027-01-09",
            "2027-02-30T10:00",
            "2027-01-09T22:00+08:00",
            "9999-12-31T23:59",
        ] {
            assert_eq!(
                parse_start(local, "UTC"),
                Err(FieldError::NotALocalTime { value: local.into() })
            );
        }
        assert_eq!(
            parse_start("2027-01-09T22:00", "Berlin"),
            Err(FieldError::NotOffered { value: "Berlin".into() })
        );
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn entered_time_never_means_now(local in r"[0-9]{4}-[01][0-9]-[0-3][0-9]T[0-2][0-9]:[0-6][0-9]|\PC{1,20}", zone in r"UTC|America/New_York|\PC{0,8}") {
            prop_assert_ne!(parse_start(&local, &zone), Ok(StartTime::Now));
        }
    }
}
