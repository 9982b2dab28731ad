//! Messages of the use by team and of a team's home page.

use menagerie_model::self_service::capacity::Resource;

use crate::number::thousands;

pub struct TeamMessages {
    pub note: &'static str,
    pub team: &'static str,
    pub search: &'static str,
    pub find: &'static str,
    pub export: &'static str,
    pub onboard: &'static str,
    pub policy: &'static str,
    pub policies: &'static str,
    pub empty: &'static str,
    pub empty_detail: &'static str,
    pub no_match: &'static str,
    pub all_teams: &'static str,
    pub nested: &'static str,
    pub contact: fn(&str) -> String,
    pub usage: &'static str,
    pub usage_note: &'static str,
    pub resource: fn(Resource) -> &'static str,
    pub of_ceiling: fn(&str) -> String,
    pub reserved_amount: fn(&str) -> String,
    pub no_ceiling: &'static str,
    pub over_ceiling: &'static str,
    pub stale: &'static str,
    pub stale_detail: &'static str,
    pub no_receiver: &'static str,
    pub no_receiver_detail: &'static str,
    pub reserved: &'static str,
    pub kept_volumes: &'static str,
    pub no_ensembles: &'static str,
    pub open_requests: &'static str,
    pub all_requests: &'static str,
    pub more_requests: &'static str,
    pub no_requests: &'static str,
}

/// Formats an amount in one unit per resource, so that use and ceiling compare at a glance: `0.75`
/// cores, `1,536 Gi`. Rounds up.
pub fn amount(resource: Resource, amount: u64) -> String {
    let (unit, suffix) = match resource {
        Resource::Ensembles | Resource::Members => (1, ""),
        Resource::Cpu => (1000, ""),
        Resource::Memory | Resource::Storage => (1 << 30, "\u{a0}Gi"),
    };
    let hundredths = (u128::from(amount) * 100).div_ceil(unit);
    let fraction = format!(".{:02}", hundredths % 100);
    format!(
        "{}{}{suffix}",
        thousands((hundredths / 100) as u64),
        fraction.trim_end_matches(['0', '.'])
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amount_has_at_most_two_decimals() {
        assert_eq!(
            [0, 1, 750, 1500, 10_000].map(|milli| amount(Resource::Cpu, milli)),
            ["0", "0.01", "0.75", "1.5", "10"]
        );
        assert_eq!(amount(Resource::Storage, 1536 << 30), "1,536\u{a0}Gi");
    }
}
