//! A finding's status icon, which is the same on every page.

use menagerie_model::{Health, ensemble::finding::Finding};

use crate::ui::Shape;

/// Returns the shape for a finding. It is never the healthy one.
pub fn finding_shape(finding: &Finding) -> Shape {
    match (finding, finding.severity()) {
        (Finding::Faulty { fault, .. }, _) if fault.is_slowness() => Shape::Warn,
        (
            Finding::MemberDown { .. }
            | Finding::ImagePullFailed { .. }
            | Finding::ObjectMissing { .. }
            | Finding::Faulty { .. }
            | Finding::DataVanished { .. },
            _,
        ) => Shape::Down,
        (_, Health::Healthy) => Shape::Warn,
        (_, health) => Shape::from(health),
    }
}
