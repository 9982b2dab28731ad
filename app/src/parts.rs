//! Domain components shared by several pages. They render the model's types and don't depend on any page.

mod counters_behind;
mod differences;
mod ensemble_title;
mod finding_shape;
mod forbidden;
mod log_line;
mod operation_chip;
mod operation_state;
mod page_title;
mod plan;
mod pulse;
mod reason_field;
mod stalls;
mod strip;
mod verdict;
mod zxid;

pub use counters_behind::counters_behind;
pub use differences::Differences;
pub use ensemble_title::{EnsembleHeading, EnsembleTitle};
pub use finding_shape::finding_shape;
pub use forbidden::Forbidden;
pub use log_line::LogLine;
pub use operation_chip::OperationChip;
pub use operation_state::OperationBadge;
pub use page_title::PageTitle;
pub use plan::{PlanAsk, PlanView, diff_line, plan_page};
pub use pulse::{EnsemblePulse, Watched};
pub use reason_field::ReasonField;
pub use stalls::Stalls;
pub use strip::{LargeStrip, MemberCell, QuorumStrip};
pub use verdict::VerdictPanel;
pub use zxid::{ZxidText, shared_digits};
