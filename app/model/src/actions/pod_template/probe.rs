//! Validates the timings of a liveness or readiness probe.

use super::{PodFieldError, PodKey};

/// A field of a probe.
pub struct ProbeTiming {
    pub name: &'static str,
    /// The value that pravega's operator gives a probe that isn't declared.
    pub default: u32,
    /// The value that Kubernetes gives a field that is missing or 0.
    pub if_unset: u32,
    min: u32,
    max: u32,
}

/// In alphabetical order, like the lines of other fields.
pub const PROBE_TIMINGS: [ProbeTiming; 4] = [
    ProbeTiming { name: "failureThreshold", default: 3, if_unset: 3, min: 1, max: 100 },
    ProbeTiming { name: "initialDelaySeconds", default: 10, if_unset: 0, min: 0, max: 600 },
    ProbeTiming { name: "periodSeconds", default: 10, if_unset: 10, min: 1, max: 120 },
    ProbeTiming { name: "timeoutSeconds", default: 10, if_unset: 1, min: 1, max: 120 },
];

/// A rollout only proves that members start. A stricter probe would kill them later, in a long
/// garbage collection.
const MIN_LIVENESS_S: u32 = 15;

/// Returns one line for each timing, with the default for those that are left out.
pub fn check(key: PodKey, input: &str) -> Result<String, PodFieldError> {
    let mut given = [None; PROBE_TIMINGS.len()];
    for line in input.split(['\n', ',']).map(str::trim).filter(|line| !line.is_empty()) {
        let (index, value) = parse_line(line)
            .ok_or_else(|| PodFieldError::NotAProbeTiming { line: line.to_owned() })?;
        let ProbeTiming { name, min, max, .. } = PROBE_TIMINGS[index];
        if !(min..=max).contains(&value) {
            return Err(PodFieldError::TimingOutOfBounds { name: name.into(), min, max });
        }
        if given[index].replace(value).is_some() {
            return Err(PodFieldError::Duplicate { key: name.into() });
        }
    }
    let values = std::array::from_fn(|index| given[index].unwrap_or(PROBE_TIMINGS[index].default));
    let [failures, _, period_s, _] = values;
    if key == PodKey::LivenessProbe && (failures - 1) * period_s < MIN_LIVENESS_S {
        return Err(PodFieldError::LivenessTooStrict { min_s: MIN_LIVENESS_S });
    }
    Ok(Vec::from_iter(
        PROBE_TIMINGS.iter().zip(values).map(|(timing, value)| format!("{}={value}", timing.name)),
    )
    .join("\n"))
}

fn parse_line(line: &str) -> Option<(usize, u32)> {
    let (name, value) = line.split_once(['=', ':'])?;
    Some((
        PROBE_TIMINGS.iter().position(|timing| timing.name == name.trim())?,
        value.trim().parse().ok()?,
    ))
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn pasted_yaml_is_completed_with_defaults() {
        let lines =
            check(PodKey::LivenessProbe, "  periodSeconds: 20\r\ninitialDelaySeconds = 0\r\n")
                .unwrap();
        assert_eq!(
            lines,
            "failureThreshold=3\ninitialDelaySeconds=0\nperiodSeconds=20\ntimeoutSeconds=10"
        );
    }

    #[test]
    fn invalid_timings_name_their_cause() {
        for (input, expected) in [
            (
                "periodSeconds=10s",
                PodFieldError::NotAProbeTiming { line: "periodSeconds=10s".into() },
            ),
            (
                "periodSeconds=0",
                PodFieldError::TimingOutOfBounds { name: "periodSeconds".into(), min: 1, max: 120 },
            ),
            (
                "periodSeconds=20, periodSeconds=30",
                PodFieldError::Duplicate { key: "periodSeconds".into() },
            ),
            ("failureThreshold=1", PodFieldError::LivenessTooStrict { min_s: 15 }),
        ] {
            assert_eq!(check(PodKey::LivenessProbe, input), Err(expected));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(40), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn accepted_input_is_accepted_again_unchanged(input in "((failureThreshold|periodSeconds|\\PC) ?[=:] ?[0-9]{1,3}[\n,]){0,3}") {
            if let Ok(lines) = check(PodKey::LivenessProbe, &input) {
                prop_assert_eq!(check(PodKey::LivenessProbe, &lines), Ok(lines));
            }
        }
    }
}
