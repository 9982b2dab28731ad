//! Messages of the pages that publish and change OpenSaola packages.

use menagerie_model::opensaola::{
    PackageAction, PackageBlocker, PackageCheck, PackageErrorKind, PackageWrite,
};

pub struct PublishMessages {
    /// The link on the packages page.
    pub link: &'static str,
    pub title: fn(&str) -> String,
    pub note: fn(&str) -> String,
    pub file: &'static str,
    pub file_hint: fn(usize) -> String,
    pub submit: &'static str,
    pub result: &'static str,
    pub valid: fn(&PackageCheck) -> String,
    pub valid_detail: &'static str,
    pub invalid: fn(usize) -> String,
    pub invalid_detail: &'static str,
    pub errors: &'static str,
    pub file_column: &'static str,
    pub error_column: &'static str,
    pub archive: &'static str,
    pub describe_error: fn(&PackageErrorKind) -> String,
    pub name: &'static str,
    pub versions: &'static str,
    pub size: &'static str,
    pub size_text: fn(usize, usize) -> String,
    pub contents: &'static str,
    pub definitions: &'static str,
    pub definitions_detail: &'static str,
    pub replaces: &'static str,
    pub replaces_nothing: &'static str,
    /// The effect on the ensembles that use the replaced package. Takes their number.
    pub replaces_detail: fn(usize) -> String,
    pub missing_baselines: fn(&[String]) -> String,
    pub confirm: &'static str,
    pub publish: &'static str,
    pub action: PackageActionMessages,
    pub update: PackageUpdateMessages,
}

/// The page that moves an ensemble to the enabled package.
pub struct PackageUpdateMessages {
    pub breadcrumb: &'static str,
    pub title: fn(&str) -> String,
    pub link: &'static str,
    pub from: &'static str,
    pub to: &'static str,
    pub requested: &'static str,
    pub platform_message: &'static str,
    pub detail: &'static str,
    pub revert_detail: &'static str,
    pub submit: &'static str,
    pub revert: &'static str,
    pub leave: &'static str,
}

/// The pages that enable, disable, remove or heal a package.
pub struct PackageActionMessages {
    /// The text of an action's button or link.
    pub label: fn(PackageAction) -> &'static str,
    pub title: fn(PackageAction, &str) -> String,
    /// Explains an action's effects.
    pub detail: fn(PackageAction) -> &'static str,
    pub writes: &'static str,
    pub write: fn(&PackageWrite) -> String,
    pub replaces: fn(&str) -> String,
    pub blocked: &'static str,
    pub blocker: fn(&PackageBlocker) -> String,
    pub reason: &'static str,
    pub reason_hint: &'static str,
    pub confirm_name: fn(&str) -> String,
    pub confirm_name_hint: &'static str,
    pub back: &'static str,
    pub actions: &'static str,
    /// Confirms a completed action. Takes the action's key in URLs and the package's name.
    pub done: fn(&str, &str) -> String,
    pub done_detail: &'static str,
    pub waiting: fn(&str) -> String,
    pub waiting_advice: &'static str,
}
