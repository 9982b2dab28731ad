//! The input of a bulk change, and its validation.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::{
    EnsembleName,
    access::Scope,
    action::{
        ActionKind,
        setting::{ConfigureForm, SettingInput},
    },
    form_field::{Field, FieldError, InvalidField},
};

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

/// What to do to each ensemble. Settings always restart the members, or the canary would prove nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BulkAction {
    Restart,
    Upgrade { version: String },
    Configure(ConfigureForm),
}

impl BulkAction {
    pub const KINDS: [ActionKind; 3] = [ActionKind::Restart, ActionKind::Upgrade, ActionKind::Configure];

    pub const fn kind(&self) -> ActionKind {
        match self {
            Self::Restart => ActionKind::Restart,
            Self::Upgrade { .. } => ActionKind::Upgrade,
            Self::Configure(_) => ActionKind::Configure,
        }
    }
}

/// A field that only bulk changes have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum BulkField {
    Ensembles,
    Action,
    Settings,
    Canary,
    Concurrency,
}

impl BulkField {
    /// Returns the field's name in forms.
    pub const fn key(self) -> &'static str {
        self.into_str()
    }
}

impl BulkField {
    pub const fn invalid(self, error: FieldError) -> InvalidField {
        InvalidField { field: Field::Bulk(self), error }
    }
}

/// The reason that a selection of ensembles can't be changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BulkError {
    /// None, or more than [`MAX_ENSEMBLES`].
    SelectionSize,
    NotAnEnsemble {
        value: String,
    },
    /// The first ensemble whose plan is blocked.
    Blocked {
        ensemble: Box<EnsembleName>,
    },
    NothingToChange,
}

impl From<BulkError> for InvalidField {
    fn from(error: BulkError) -> Self {
        BulkField::Ensembles.invalid(FieldError::Bulk(error))
    }
}

impl BulkForm {
    /// Validates the form. Fails with the first invalid field.
    pub fn check(&self) -> Result<BulkSpec, InvalidField> {
        Ok(BulkSpec { ensembles: self.parse_ensembles()?, action: self.parse_action()?, concurrency: self.parse_concurrency()? })
    }

    /// Returns the distinct ensembles, with the canary first.
    pub fn parse_ensembles(&self) -> Result<Vec<EnsembleName>, InvalidField> {
        if !(1..=usize::from(MAX_ENSEMBLES)).contains(&self.ensembles.len()) {
            return Err(BulkError::SelectionSize.into());
        }
        let mut names = Vec::new();
        for text in &self.ensembles {
            let Ok(Scope::Ensemble(name)) = text.parse() else { return Err(BulkError::NotAnEnsemble { value: text.clone() }.into()) };
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let canary = self.canary.trim();
        if !canary.is_empty() {
            let not_selected = || BulkField::Canary.invalid(FieldError::NotOffered { value: canary.to_owned() });
            let index = names.iter().position(|name| name.to_string() == canary).ok_or_else(not_selected)?;
            names[..=index].rotate_right(1);
        }
        Ok(names)
    }

    fn parse_action(&self) -> Result<BulkAction, InvalidField> {
        let version = self.version.trim();
        match ActionKind::from_key(&self.action) {
            Some(ActionKind::Restart) => Ok(BulkAction::Restart),
            Some(ActionKind::Upgrade) if version.is_empty() => Err(InvalidField { field: Field::Version, error: FieldError::Missing }),
            Some(ActionKind::Upgrade) => Ok(BulkAction::Upgrade { version: version.to_owned() }),
            Some(ActionKind::Configure) if self.settings.is_empty() => Err(BulkField::Settings.invalid(FieldError::Missing)),
            Some(ActionKind::Configure) => {
                Ok(BulkAction::Configure(ConfigureForm { inputs: self.settings.clone(), ..ConfigureForm::default() }))
            }
            _ => Err(BulkField::Action.invalid(FieldError::NotOffered { value: self.action.clone() })),
        }
    }

    fn parse_concurrency(&self) -> Result<u16, InvalidField> {
        let text = self.concurrency.trim();
        match text.parse() {
            _ if text.is_empty() => Ok(1),
            Ok(concurrency @ 1..=MAX_CONCURRENCY) => Ok(concurrency),
            _ => Err(BulkField::Concurrency.invalid(FieldError::OutOfBounds { min: 1, max: MAX_CONCURRENCY })),
        }
    }
}
