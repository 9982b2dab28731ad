//! Policies, their ceilings, and the onboarding of teams.

mod capacity;
mod onboarding;
pub mod policy;
mod policy_pages;

use std::sync::Arc;

use menagerie_core::clock::Clock;
use menagerie_kubernetes::Clusters;
use menagerie_state::FleetState;
use menagerie_store::Store;
use typed_builder::TypedBuilder;

use crate::{
    access::{AccessService, account::Accounts},
    lookup::Lookup,
};

/// Manages policies and ceilings, and says what they make of a change.
#[derive(TypedBuilder)]
pub struct PolicyService {
    clock: Clock,
    store: Store,
    accounts: Arc<Accounts>,
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    access: Arc<AccessService>,
}
