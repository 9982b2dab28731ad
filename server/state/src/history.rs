//! What is worth keeping of the present, and what can be read from what was kept.

mod events;
mod recorder;
mod sampler;
mod suspects;
#[cfg(test)]
mod tests;

pub use events::between;
pub use recorder::Recorder;
pub use sampler::Sampler;
pub use suspects::suspects;
