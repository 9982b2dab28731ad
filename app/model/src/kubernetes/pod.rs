//! Pod fields and scheduling types, shared by the observed state and by requested changes.

mod anti_affinity;
mod key;
mod label;
mod toleration;

pub use anti_affinity::{AntiAffinity, ZONE};
pub use key::{LOG_LEVELS, PodKey, PodShape};
pub use label::{is_key, is_label_value};
pub use toleration::{Toleration, TolerationEffect};
