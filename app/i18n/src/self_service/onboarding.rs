//! Messages of the form that onboards a team.

use menagerie_model::access::Role;
use menagerie_view::self_service::onboarding::TeamWarning;

use crate::Explained;

pub struct OnboardingMessages {
    pub title: &'static str,
    pub intro: &'static str,
    pub people: Explained,
    pub role_hint: fn(Role) -> &'static str,
    pub more_roles: &'static str,
    pub rules: Explained,
    pub change_rules: &'static str,
    pub create_accounts: &'static str,
    pub new_account: fn(&str) -> String,
    pub group: fn(&str) -> String,
    pub warning: fn(TeamWarning) -> &'static str,
    pub submit: fn(&str) -> String,
    pub done: fn(&str) -> String,
    pub done_hint: &'static str,
    pub passwords: Explained,
    pub open_team: &'static str,
}
