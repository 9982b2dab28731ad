//! Words of a pod that what is and what is asked for share: its fields, and what it says of nodes.

mod anti_affinity;
mod key;
mod label;
mod toleration;

pub use anti_affinity::{AntiAffinity, ZONE};
pub use key::{LOG_LEVELS, PodKey, PodShape};
pub use label::{is_key, is_label_value};
pub use toleration::{Toleration, TolerationEffect};
