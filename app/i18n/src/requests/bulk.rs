//! Messages of bulk changes: the form, the plan and the progress.

use menagerie_model::{
    operations::ControlRequest,
    plan::PlanVerdict,
    requests::bulk::{BulkChange, ItemState},
    self_service::request_state::RequestState,
};

pub struct BulkMessages {
    pub title: &'static str,
    pub ensembles: &'static str,
    pub in_order: &'static str,
    pub ensembles_hint: &'static str,
    pub settings_hint: &'static str,
    pub concurrency_hint: &'static str,
    pub change_form: &'static str,
    pub leave_out_blocked: &'static str,
    pub canary: &'static str,
    pub left_out: &'static str,
    pub unchanged: &'static str,
    pub unavailable: &'static str,
    pub full_plan: &'static str,
    pub progress: &'static str,
    pub controls: &'static str,
    pub controls_hint: &'static str,
    pub aborted: &'static str,
    pub aborting: &'static str,
    pub aborted_by: &'static str,
    /// For example `Upgrade 12 ensembles to 3.9.4`.
    pub change: fn(&BulkChange) -> String,
    pub verdict: fn(PlanVerdict) -> &'static str,
    /// Takes the number of ensembles that change at once.
    pub order: fn(u16) -> String,
    /// Takes milliseconds.
    pub estimate: fn(u64) -> String,
    /// Takes the numbers of finished and of all ensembles.
    pub done: fn(usize, usize) -> String,
    pub state: fn(ItemState) -> &'static str,
    pub control: fn(ControlRequest) -> &'static str,
    /// Says what happens next, where that differs from other requests.
    pub outlook: fn(&BulkChange, RequestState) -> Option<String>,
}
