//! Decides whether a confirmed change starts, becomes a request or is refused.

pub(crate) mod direct;
pub(crate) mod event;
pub(crate) mod file;
pub(crate) mod operation;
mod payload;

use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    Timestamp,
    error::AppError,
    form_field::{Field, FieldError},
    requests::{Cause, MAX_DAYS_AHEAD, StartTime, SubmitOptions},
    self_service::policy::{PolicyDecision, Timing},
    timestamp::DAY,
};
use menagerie_state::metrics::Metrics;
use menagerie_store::Store;
use tokio::sync::Notify;
use tracing::warn;
use typed_builder::TypedBuilder;

use crate::{
    access::AccessService,
    audit::AuditService,
    input::{
        invalid,
        time::{bad_parameter, parse_time},
        validate_reason_in,
    },
    lookup::Lookup,
    self_service::PolicyService,
};

/// How a change proceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Admission {
    Now,
    /// Now, once the override has been audited and announced.
    Emergency,
    Request,
}

/// Starts a change, refuses it, or files it as a request.
#[derive(TypedBuilder)]
pub struct AdmissionService {
    clock: Clock,
    store: Store,
    metrics: Arc<Metrics>,
    operations_wake: Arc<Notify>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    access: Arc<AccessService>,
    policies: Arc<PolicyService>,
}

impl AdmissionService {
    /// Applies the policies' decision to the caller's options.
    pub(crate) fn admit(
        &self,
        cx: &RequestContext,
        decision: Option<&PolicyDecision>,
    ) -> Result<Admission> {
        validate(&cx.submit, self.clock.now())?;
        let admission = match decision {
            Some(decision) => decision
                .ensure_allowed()
                .and_then(|()| choose(&cx.submit, decision.needs_approval(), decision.timing())),
            None => choose(&cx.submit, false, Timing::Open),
        };
        admission.map_err(|kind| Error::new(kind, "could not start a change under its policies"))
    }
}

/// Parses the `startAt` parameter. An empty one is an error, because a script's unset variable must
/// not start a change at once.
pub fn parse_start(text: &str) -> Result<StartTime> {
    let name = Field::StartAt.key();
    match parse_time(name, text) {
        _ if text == "window" => Ok(StartTime::NextWindow),
        Ok(Some(at)) => Ok(StartTime::At(at.into())),
        _ => Err(bad_parameter(name, "Expected `window`, or a time like 2026-12-25T03:10:00Z.")),
    }
}

pub(crate) const fn ensure_open(timing: Timing) -> Result<(), AppError> {
    match timing {
        Timing::Open => Ok(()),
        Timing::WaitsUntil(at) => Err(AppError::OutsideWindow { until: Some(at) }),
        Timing::NoOpening => Err(AppError::OutsideWindow { until: None }),
    }
}

fn validate(options: &SubmitOptions, now: Timestamp) -> Result<()> {
    if let Some(reason) = &options.emergency {
        validate_reason_in(Field::Emergency, reason)?;
        if options.start != StartTime::Now {
            return Err(invalid(Field::Emergency, FieldError::ScheduledEmergency));
        }
    }
    let range = now..=now.plus_ms(i64::from(MAX_DAYS_AHEAD) * DAY);
    if options.start.time().is_some_and(|at| !range.contains(&at)) {
        return Err(invalid(
            Field::StartAt,
            FieldError::StartOutOfRange { max_days: MAX_DAYS_AHEAD },
        ));
    }
    Ok(())
}

fn choose(
    options: &SubmitOptions,
    needs_approval: bool,
    timing: Timing,
) -> Result<Admission, AppError> {
    if needs_approval && !options.accepts_request() {
        return Err(AppError::ApprovalRequired);
    }
    if options.emergency.is_some() {
        return Ok(if needs_approval { Admission::Request } else { Admission::Emergency });
    }
    if timing == Timing::NoOpening || !options.accepts_request() {
        ensure_open(timing)?;
    }
    let must_wait = needs_approval || timing != Timing::Open || options.start.time().is_some();
    Ok(if must_wait { Admission::Request } else { Admission::Now })
}

/// How long after the start an emergency skips windows and freezes. Without a limit, a paused bulk
/// change could keep one for later.
const EMERGENCY_MS: i64 = DAY;

/// Fails outside the windows and during a freeze, unless the change has lately started as an
/// emergency.
pub(crate) fn ensure_open_or_emergency(
    decision: &PolicyDecision,
    emergency_since: Option<Timestamp>,
    now: Timestamp,
) -> Result<(), AppError> {
    if emergency_since.is_some_and(|since| now < since.plus_ms(EMERGENCY_MS)) {
        Ok(())
    } else {
        ensure_open(decision.timing())
    }
}

/// Keeps what users may see of an error, and logs the rest if the fault is Menagerie's.
pub(crate) fn to_cause(error: Error) -> Cause {
    if matches!(error.kind, AppError::Internal { .. }) {
        warn!(error = %error.chain(), "could not process a change request");
    }
    error.kind.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    const LATER: Timestamp = Timestamp::from_ms(DAY);

    fn options(allow_request: bool, start: StartTime, emergency: Option<&str>) -> SubmitOptions {
        SubmitOptions { allow_request, start, emergency: emergency.map(str::to_owned) }
    }

    #[test]
    fn requests_need_opt_in_and_emergency_never_skips_approval() {
        use Admission::{Emergency, Now, Request};
        let approval = Err("approval_required");
        let window = Err("outside_window");
        let policies = [
            (false, Timing::Open),
            (false, Timing::WaitsUntil(LATER)),
            (false, Timing::NoOpening),
            (true, Timing::Open),
        ];
        for (options, expected) in [
            (SubmitOptions::default(), [Ok(Now), window, window, approval]),
            (options(true, StartTime::Now, None), [Ok(Now), Ok(Request), window, Ok(Request)]),
            (
                options(false, StartTime::NextWindow, None),
                [Ok(Now), Ok(Request), window, Ok(Request)],
            ),
            (
                options(false, StartTime::At(LATER), None),
                [Ok(Request), Ok(Request), window, Ok(Request)],
            ),
            (
                options(false, StartTime::Now, Some("INC-1")),
                [Ok(Emergency), Ok(Emergency), Ok(Emergency), approval],
            ),
            (
                options(true, StartTime::Now, Some("INC-1")),
                [Ok(Emergency), Ok(Emergency), Ok(Emergency), Ok(Request)],
            ),
        ] {
            let actual = policies.map(|(needs_approval, timing)| {
                choose(&options, needs_approval, timing).map_err(|error| error.into_str())
            });
            assert_eq!(actual, expected, "{options:?}");
        }
    }

    #[test]
    fn invalid_options_name_their_field() {
        let out_of_range = FieldError::StartOutOfRange { max_days: 90 };
        for (start, emergency, field, error) in [
            (StartTime::At(LATER.plus_ms(-1)), None, Field::StartAt, out_of_range.clone()),
            (StartTime::At(LATER.plus_ms(90 * DAY + 1)), None, Field::StartAt, out_of_range),
            (StartTime::Now, Some(" "), Field::Emergency, FieldError::Missing),
            (
                StartTime::NextWindow,
                Some("INC-1"),
                Field::Emergency,
                FieldError::ScheduledEmergency,
            ),
        ] {
            assert_eq!(
                validate(&options(true, start, emergency), LATER).unwrap_err().kind,
                AppError::Invalid { field, error }
            );
        }
    }

    #[test]
    fn start_is_window_or_time() {
        assert_eq!(parse_start("window").unwrap(), StartTime::NextWindow);
        assert_eq!(parse_start("1970-01-02T08:00:00+08:00").unwrap(), StartTime::At(LATER));
        for text in ["", "tonight", "2026-02-30T00:00:00Z"] {
            assert!(parse_start(text).is_err(), "{text}");
        }
    }
}
