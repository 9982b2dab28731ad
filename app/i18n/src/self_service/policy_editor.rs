//! Messages of the pages that list, show and edit policies.

use menagerie_model::self_service::policy::PolicyField;

use crate::Explained;

pub struct PolicyEditorMessages {
    pub title: &'static str,
    pub intro: &'static str,
    pub empty: Explained,
    pub add: &'static str,
    pub edit: &'static str,
    pub restrictions: &'static str,
    pub changed: &'static str,
    pub first_page: &'static str,
    pub policy_of: fn(&str) -> String,
    pub unreadable: &'static str,
    pub no_policy: Explained,
    pub also_applies: &'static str,
    pub unrestricted: &'static str,
    pub read_only: &'static str,
    pub delete: &'static str,
    pub delete_hint: &'static str,
    /// The heading of a section of the form, as are the next six fields.
    pub team: &'static str,
    pub sizes: &'static str,
    pub data: &'static str,
    pub ceilings: Explained,
    pub rules: Explained,
    pub times: Explained,
    pub pods: Explained,
    pub scope_hint: &'static str,
    pub hint: fn(PolicyField) -> Option<&'static str>,
    pub review: &'static str,
    pub review_title: &'static str,
    pub columns: ComparisonColumns,
    pub overruled: fn(&str) -> String,
    pub unlisted_version: &'static str,
    pub unchanged: &'static str,
    pub conflict: Explained,
    pub reason_hint: &'static str,
    pub save: &'static str,
    pub back: &'static str,
}

pub struct ComparisonColumns {
    pub setting: &'static str,
    pub before: &'static str,
    pub after: &'static str,
}
