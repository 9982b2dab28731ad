//! Pod fields and scheduling types, shared by the observed state and by requested changes.

mod anti_affinity;
mod key;
mod label;
mod node_rule;
mod toleration;

pub use anti_affinity::{AntiAffinity, ZONE};
pub use key::{LOG_LEVELS, PodKey, PodValueFormat};
pub use label::{is_domain, is_label_value, is_qualified_name};
pub use node_rule::NodeRule;
pub use toleration::{Toleration, TolerationEffect};
