//! Checks of the members that the polls can't make.

pub(crate) mod agreement;
pub mod canary;

use std::sync::Arc;

use menagerie_core::{clock::Clock, config::Config};
use menagerie_kubernetes::Clusters;
use menagerie_state::FleetState;
use typed_builder::TypedBuilder;

use crate::{lookup::Lookup, sessions::SessionService};

/// Compares the members' data, and runs the canary.
#[derive(TypedBuilder)]
pub struct MemberCheckService {
    config: Arc<Config>,
    clock: Clock,
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    sessions: Arc<SessionService>,
    #[builder(default, setter(skip))]
    comparison_slots: agreement::ComparisonSlots,
}
