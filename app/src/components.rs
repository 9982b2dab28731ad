//! Domain components shared by several pages. They render the model's types and don't depend on any
//! page.

mod adopt_offer;
mod binding;
pub(crate) mod blocked_action;
mod change_kinds;
pub mod chart_geometry;
mod check_row;
mod checklist;
pub(crate) mod connected_clients;
mod counters_behind;
mod create_kinds;
mod differences;
mod direct_change;
mod ensemble_title;
mod explanation;
pub(crate) mod finding_shape;
mod forbidden;
mod known_names;
mod list;
mod log_line;
mod member_cards;
mod member_name;
mod operation_chip;
mod operation_state;
mod overview_charts;
mod page_title;
mod palette;
mod plan;
mod policy_checks;
mod quorum_bar;
mod reason_field;
mod remedies;
mod request_table;
mod runbook;
mod search_row;
mod submit_fields;
mod time_axis;
mod time_bar;
mod verdict;
mod zxid;

pub use adopt_offer::adopt_offer;
pub use binding::describe_binding;
pub use blocked_action::blocked_action;
pub use change_kinds::{ChangeKind, changes_header};
pub use check_row::{check_row, outcome_shape};
pub use checklist::checklist;
pub use connected_clients::connected_clients;
pub use counters_behind::counters_behind;
pub use create_kinds::create_kinds;
pub use differences::Differences;
pub use direct_change::DirectChangePreview;
pub use ensemble_title::EnsembleTitle;
pub use explanation::explanation_list;
pub use finding_shape::finding_shape;
pub use forbidden::Forbidden;
pub use known_names::{KnownNames, NamePicker, use_names};
pub use list::{figures, list_filter, paginate};
pub use log_line::LogLine;
pub use member_cards::MemberCards;
pub use member_name::{MemberName, member_class};
pub use operation_chip::OperationChip;
pub use operation_state::OperationBadge;
pub use overview_charts::OverviewCharts;
pub use page_title::PageTitle;
pub use palette::{PaletteState, palette_results};
pub use plan::{
    BulkPlanView, Confirming, PlanForm, PlanPreview, PlanView, diff_line, plan_page,
    use_confirming, values_to_deploy,
};
pub use policy_checks::PolicyChecks;
pub use quorum_bar::{LargeQuorumBar, MemberCell, QuorumBarView, QuorumLegend};
pub use reason_field::ReasonField;
pub use remedies::remedy_buttons;
pub use request_table::{RequestTable, request_state};
pub use runbook::runbook_link;
pub use search_row::SearchRow;
pub use submit_fields::{SubmitFields, provide_submit_input, submit_label, use_submit_input};
pub use time_axis::{
    Period, Plot, TimeAxis, TimeInput, TimeStrip, time_labels, vertical_line, zoned_time,
};
pub use time_bar::{TimeBar, form_target};
pub use verdict::VerdictPanel;
pub use zxid::{ZxidText, shared_digits};
