//! The input of a bulk change, and its validation.

use menagerie_model::{
    EnsembleName,
    access::Scope,
    actions::{
        ActionKind,
        bulk::{BulkError, BulkField},
    },
    form_field::{Field, FieldError, InvalidField},
};
use serde::{Deserialize, Serialize};

use crate::actions::settings::form::{ConfigureForm, SettingInput};

pub const MAX_ENSEMBLES: u16 = 100;
pub const MAX_CONCURRENCY: u16 = 10;

/// The raw input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct BulkForm {
    /// Each as `cluster/namespace/name`, in the order in which they start.
    pub ensembles: Vec<String>,
    /// `restart`, `upgrade` or `configure`.
    pub action: String,
    /// For an upgrade.
    pub version: String,
    /// For a configuration change. An empty value restores the default.
    pub settings: Vec<SettingInput>,
    /// One of the ensembles; empty for the first.
    pub canary: String,
    /// Empty for one at a time.
    pub concurrency: String,
}

/// A valid [`BulkForm`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BulkSpec {
    /// Distinct, with the canary first.
    pub ensembles: Vec<EnsembleName>,
    pub action: BulkAction,
    pub concurrency: u16,
}

/// The action for each ensemble. Settings always restart the members, or the canary would prove
/// nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BulkAction {
    Restart,
    Upgrade { version: String },
    Configure(ConfigureForm),
}

impl BulkAction {
    pub const KINDS: [ActionKind; 3] =
        [ActionKind::Restart, ActionKind::Upgrade, ActionKind::Configure];

    pub const fn kind(&self) -> ActionKind {
        match self {
            Self::Restart => ActionKind::Restart,
            Self::Upgrade { .. } => ActionKind::Upgrade,
            Self::Configure(_) => ActionKind::Configure,
        }
    }
}

impl BulkForm {
    /// Validates the form. Fails with the first invalid field.
    pub fn check(&self) -> Result<BulkSpec, InvalidField> {
        Ok(BulkSpec {
            ensembles: self.parse_ensembles()?,
            action: self.parse_action()?,
            concurrency: self.parse_concurrency()?,
        })
    }

    /// Returns the distinct ensembles, with the canary first.
    pub fn parse_ensembles(&self) -> Result<Vec<EnsembleName>, InvalidField> {
        if !(1..=usize::from(MAX_ENSEMBLES)).contains(&self.ensembles.len()) {
            return Err(BulkError::SelectionSize.into());
        }
        let mut names = Vec::new();
        for text in &self.ensembles {
            let Ok(Scope::Ensemble(name)) = text.parse() else {
                return Err(BulkError::NotAnEnsemble { value: text.clone() }.into());
            };
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let canary = self.canary.trim();
        if !canary.is_empty() {
            let not_selected =
                || BulkField::Canary.invalid(FieldError::NotOffered { value: canary.to_owned() });
            let index = names
                .iter()
                .position(|name| name.to_string() == canary)
                .ok_or_else(not_selected)?;
            names[..=index].rotate_right(1);
        }
        Ok(names)
    }

    fn parse_action(&self) -> Result<BulkAction, InvalidField> {
        let version = self.version.trim();
        match ActionKind::from_key(&self.action) {
            Some(ActionKind::Restart) => Ok(BulkAction::Restart),
            Some(ActionKind::Upgrade) if version.is_empty() => {
                Err(InvalidField { field: Field::Version, error: FieldError::Missing })
            }
            Some(ActionKind::Upgrade) => Ok(BulkAction::Upgrade { version: version.to_owned() }),
            Some(ActionKind::Configure) if self.settings.is_empty() => {
                Err(BulkField::Settings.invalid(FieldError::Missing))
            }
            Some(ActionKind::Configure) => Ok(BulkAction::Configure(ConfigureForm {
                inputs: self.settings.clone(),
                ..ConfigureForm::default()
            })),
            _ => {
                Err(BulkField::Action
                    .invalid(FieldError::NotOffered { value: self.action.clone() }))
            }
        }
    }

    fn parse_concurrency(&self) -> Result<u16, InvalidField> {
        let text = self.concurrency.trim();
        match text.parse() {
            _ if text.is_empty() => Ok(1),
            Ok(concurrency @ 1..=MAX_CONCURRENCY) => Ok(concurrency),
            _ => Err(BulkField::Concurrency
                .invalid(FieldError::OutOfBounds { min: 1, max: MAX_CONCURRENCY })),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn form_puts_canary_first_and_names_invalid_field() {
        let ensembles = ["a/n/x", "a/n/y", " a/n/x", "a/n/z"].map(String::from).into();
        let valid = BulkForm {
            ensembles,
            action: "restart".into(),
            canary: "a/n/z".into(),
            ..BulkForm::default()
        };
        assert_eq!(
            valid
                .check()
                .unwrap()
                .ensembles
                .iter()
                .map(|name| name.name.as_str())
                .collect::<Vec<_>>(),
            ["z", "x", "y"]
        );
        let valid = || valid.clone();
        for (form, field) in [
            (BulkForm { ensembles: Vec::new(), ..valid() }, "ensembles"),
            (BulkForm { ensembles: vec!["a/n/z".into(); 101], ..valid() }, "ensembles"),
            (BulkForm { ensembles: vec!["a/n".into()], ..valid() }, "ensembles"),
            (BulkForm { canary: "a/n/other".into(), ..valid() }, "canary"),
            (BulkForm { action: "delete".into(), ..valid() }, "action"),
            (BulkForm { action: "upgrade".into(), ..valid() }, "version"),
            (BulkForm { action: "configure".into(), ..valid() }, "settings"),
            (BulkForm { concurrency: "0".into(), ..valid() }, "concurrency"),
            (BulkForm { concurrency: "11".into(), ..valid() }, "concurrency"),
        ] {
            assert_eq!(form.check().unwrap_err().field.key(), field, "{form:?}");
        }
    }
}
