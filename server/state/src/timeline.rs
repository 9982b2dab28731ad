//! Selects the states and metrics to record, and derives events and likely causes from the recorded
//! history.

mod events;
mod path_sampler;
mod recorder;
mod sampler;
mod since;
mod suspects;
#[cfg(test)]
mod tests;

pub use events::events_between;
pub use path_sampler::{BusyPath, PathSampler};
pub use recorder::Recorder;
pub use sampler::Sampler;
pub use since::restore_since;
pub use suspects::rank_suspects;
