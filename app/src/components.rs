//! Domain components shared by several pages. They render the model's types and don't depend on any page.

mod counters_behind;
mod differences;
mod direct_change;
mod ensemble_title;
mod finding_shape;
mod forbidden;
mod live_health;
mod log_line;
mod member_cards;
mod operation_chip;
mod operation_state;
mod page_title;
mod plan;
mod quorum_bar;
mod reason_field;
mod verdict;
mod zxid;

pub use counters_behind::counters_behind;
pub use differences::Differences;
pub use direct_change::DirectChangePreview;
pub use ensemble_title::{EnsembleHeading, EnsembleTitle};
pub use finding_shape::finding_shape;
pub use forbidden::Forbidden;
pub use live_health::{LiveHealth, WatchedZnode};
pub use log_line::LogLine;
pub use member_cards::MemberCards;
pub use operation_chip::OperationChip;
pub use operation_state::OperationBadge;
pub use page_title::PageTitle;
pub use plan::{PlanForm, PlanView, diff_line};
pub use quorum_bar::{LargeQuorumBar, MemberCell, QuorumBarView};
pub use reason_field::ReasonField;
pub use verdict::VerdictPanel;
pub use zxid::{ZxidText, shared_digits};
