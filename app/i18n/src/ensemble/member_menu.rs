//! Messages of a member's menu.

use menagerie_model::MyId;

pub struct MemberMenuMessages {
    pub open: fn(MyId) -> String,
    pub restart: &'static str,
    pub replace: &'static str,
    pub logs: &'static str,
    pub not_granted: &'static str,
}
