//! The options that changes share: `dryRun`, `request`, `startAt`, `emergency`, `wait` and
//! `If-Match`.

use std::time::Duration;

use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, header, request::Parts},
    response::Response,
};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, error::AppError, requests::SubmitOptions};
use menagerie_service::{Services, admission::parse_start};
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{ensemble::etag, extract::ApiQuery, problem::problem};

/// The dry run option.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct DryRunParams {
    /// Return the plan without changing anything.
    #[serde(default)]
    #[param(nullable = false)]
    pub(crate) dry_run: bool,
}

/// The options of a change that policies apply to, and that has no dry run.
///
/// Its endpoints ignore unknown parameters, which released clients may rely on. As an extractor, it
/// rejects only those that ask to hold the change back.
#[derive(Deserialize, IntoParams)]
#[serde(rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct SubmitParams {
    /// If a policy makes the change wait, file a request instead of failing with 409. The response
    /// is then 202 with a `ChangeRequest`.
    #[serde(default)]
    #[param(nullable = false)]
    request: bool,
    /// When to start: an RFC 3339 time within 90 days, or `window` for the next maintenance window.
    /// Implies `request=true`.
    #[param(nullable = false)]
    start_at: Option<String>,
    /// The reason to skip maintenance windows and freezes. It is audited and sent to the scope's
    /// receivers.
    #[param(nullable = false)]
    emergency: Option<String>,
}

impl SubmitParams {
    /// Adds the options to the context.
    pub(crate) fn apply(&self, cx: RequestContext) -> Result<RequestContext> {
        let start = self.start_at.as_deref().map(parse_start).transpose()?.unwrap_or_default();
        Ok(RequestContext {
            submit: SubmitOptions {
                allow_request: self.request,
                start,
                emergency: self.emergency.clone(),
            },
            ..cx
        })
    }
}

impl<S: Send + Sync> FromRequestParts<S> for SubmitParams {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Response> {
        let ApiQuery(pairs) =
            ApiQuery::<Vec<(String, String)>>::from_request_parts(parts, state).await?;
        for (name, value) in pairs {
            if let Some(reason) = reason_to_reject(&name, &value) {
                return Err(problem(&AppError::BadParameter {
                    name: name.chars().take(100).collect(),
                    reason: reason.into(),
                }));
            }
        }
        let ApiQuery(params) = ApiQuery::<Self>::from_request_parts(parts, state).await?;
        Ok(params)
    }
}

/// Returns why a parameter can't be ignored: the change would run now, which its caller doesn't
/// want.
fn reason_to_reject(name: &str, value: &str) -> Option<&'static str> {
    let letters =
        name.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_ascii_lowercase();
    match letters.as_str() {
        "dryrun" if value != "false" => Some("This endpoint has no dry run."),
        "startat" | "startsat" | "starttime" | "start" | "at" if name != "startAt" => {
            Some("To schedule the change, use `startAt`.")
        }
        _ => None,
    }
}

/// [`DryRunParams`] and [`SubmitParams`] in one struct, because `serde(flatten)` would let a
/// misspelled `dryRun` pass.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct ChangeParams {
    /// Return the plan without changing anything.
    #[serde(default)]
    #[param(nullable = false)]
    pub(crate) dry_run: bool,
    /// If a policy makes the change wait, file a request instead of failing with 409. The response
    /// is then 202 with a `ChangeRequest`.
    #[serde(default)]
    #[param(nullable = false)]
    request: bool,
    /// When to start: an RFC 3339 time within 90 days, or `window` for the next maintenance window.
    /// Implies `request=true`.
    #[param(nullable = false)]
    start_at: Option<String>,
    /// The reason to skip maintenance windows and freezes. It is audited and sent to the scope's
    /// receivers.
    #[param(nullable = false)]
    emergency: Option<String>,
}

impl ChangeParams {
    /// Adds the options to the context.
    pub(crate) fn apply(&self, cx: RequestContext) -> Result<RequestContext> {
        SubmitParams {
            request: self.request,
            start_at: self.start_at.clone(),
            emergency: self.emergency.clone(),
        }
        .apply(cx)
    }
}

/// How long to wait for a change to znodes. Other parameters are ignored.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct WaitParams {
    /// If the change runs as an operation, wait for at most this many seconds. The response is then
    /// 202 with the `Operation`. Without it, the response waits for the end.
    #[param(nullable = false)]
    wait: Option<u32>,
}

impl WaitParams {
    pub(crate) fn wait(&self) -> Option<Duration> {
        to_duration(self.wait)
    }
}

/// [`ChangeParams`] and [`WaitParams`] in one struct, which rejects all other parameters.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct LongChangeParams {
    #[serde(default)]
    pub(crate) dry_run: bool,
    #[serde(default)]
    request: bool,
    start_at: Option<String>,
    emergency: Option<String>,
    wait: Option<u32>,
}

impl LongChangeParams {
    /// Adds the options to the context.
    pub(crate) fn apply(&self, cx: RequestContext) -> Result<RequestContext> {
        SubmitParams {
            request: self.request,
            start_at: self.start_at.clone(),
            emergency: self.emergency.clone(),
        }
        .apply(cx)
    }

    pub(crate) fn wait(&self) -> Option<Duration> {
        to_duration(self.wait)
    }
}

pub(crate) fn to_duration(seconds: Option<u32>) -> Option<Duration> {
    seconds.map(|seconds| Duration::from_secs(seconds.into()))
}

/// Fails if the request has an `If-Match` header that doesn't match the ensemble's `ETag`.
pub(crate) async fn check_if_match(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    headers: &HeaderMap,
) -> Result<()> {
    let Some(if_match) = headers.get(header::IF_MATCH) else { return Ok(()) };
    let status = services.ensembles().get_status(cx, name)?;
    let is_match = if_match.to_str().is_ok_and(|if_match| {
        if_match == "*" || if_match.split(',').any(|candidate| candidate.trim() == etag(&status))
    });
    if is_match {
        return Ok(());
    }
    Err(Error::new(
        AppError::Changed,
        format!("could not change ensemble `{name}`: If-Match does not match"),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_parameters_that_hold_a_change_back_are_rejected() {
        for name in [
            "dryRun",
            "dry_run",
            "dry-run",
            "DRYRUN",
            "start_at",
            "startat",
            "StartAt",
            "start-at",
            "startTime",
            "start",
            "at",
        ] {
            assert!(
                reason_to_reject(name, "true").is_some() && reason_to_reject(name, "").is_some(),
                "{name}"
            );
        }
        for (name, value) in [
            ("startAt", "window"),
            ("dryRun", "false"),
            ("request", "true"),
            ("startedBy", "ci"),
            ("_", "1"),
        ] {
            assert_eq!(reason_to_reject(name, value), None, "{name}");
        }
    }
}
