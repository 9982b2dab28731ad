//! Tests of operations.

mod api_outage;
mod data_loss;
mod late_start;
mod lease;
mod preflight;
mod quorum;
mod refused;
mod resume;
