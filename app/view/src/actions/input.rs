//! A user's input for an action on an existing ensemble, by form or through REST.

use menagerie_model::{
    MyId,
    actions::{ActionKind, intent::Intent, restart::RestartBy, size::SizeError},
    form_field::{Field, FieldError, InvalidField},
};
use serde::Deserialize;

use super::{
    expand_volumes::ExpandForm,
    pages::parse_observers,
    pod_template::form::PodForm,
    restore::{RecoverQuery, RestorePointForm},
    security::form::SecurityForm,
    settings::form::ConfigureForm,
};

macro_rules! inputs {
    ($($action:ident($Form:ty),)*) => {
        /// The input of one action. The service authorizes it before it validates it, and audits a
        /// refusal.
        #[derive(Clone, Debug)]
        pub enum ActionInput {
            /// Input that has nothing to validate.
            Intent(Intent),
            $($action(Box<$Form>),)*
        }

        impl ActionInput {
            pub const fn action(&self) -> ActionKind {
                match self {
                    Self::Intent(intent) => intent.action(),
                    $(Self::$action(_) => ActionKind::$action,)*
                }
            }
        }

        $(impl From<$Form> for ActionInput {
            fn from(form: $Form) -> Self {
                Self::$action(Box::new(form))
            }
        })*
    };
}

inputs! {
    Configure(ConfigureForm),
    ExpandVolumes(ExpandForm),
    PodTemplate(PodForm),
    Recover(RecoverQuery),
    Replace(ReplaceForm),
    Restart(RestartForm),
    Restore(RestorePointForm),
    Scale(ScaleForm),
    Security(SecurityForm),
}

impl From<Intent> for ActionInput {
    fn from(intent: Intent) -> Self {
        Self::Intent(intent)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct RestartForm {
    /// The key of the method.
    pub by: String,
    /// The ID of the only member to restart; empty for all.
    pub member: String,
}

impl RestartForm {
    /// Returns the method. An unknown one is a restart by Menagerie, which the fingerprint of
    /// another method's plan won't match.
    pub fn method(&self) -> RestartBy {
        RestartBy::from_key(&self.by).unwrap_or_default()
    }

    /// Returns the member. An invalid ID must not widen the restart to all members.
    pub fn member(&self) -> Result<Option<MyId>, InvalidField> {
        if self.member.is_empty() { Ok(None) } else { parse_member(&self.member).map(Some) }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct ReplaceForm {
    pub member: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct ScaleForm {
    /// The number of voters.
    pub to: String,
    /// Empty to keep the number of observers.
    pub observers: String,
}

impl ScaleForm {
    pub fn to_intent(&self) -> Result<Intent, InvalidField> {
        let to = SizeError::check(&self.to).map_err(|error| InvalidField {
            field: Field::Members,
            error: FieldError::Members(error),
        })?;
        let not_offered = |_| InvalidField {
            field: Field::Observers,
            error: FieldError::NotOffered { value: self.observers.clone() },
        };
        Ok(Intent::scale(to, parse_observers(&self.observers).map_err(not_offered)?))
    }
}

/// Parses a member's ID.
pub fn parse_member(input: &str) -> Result<MyId, InvalidField> {
    let input = input.trim();
    if !input.is_empty() && input.bytes().all(|byte| byte.is_ascii_digit()) {
        let error = FieldError::OutOfBounds { min: 0, max: MyId::MAX };
        return input.parse().map_err(|_| InvalidField { field: Field::Member, error });
    }
    Err(InvalidField {
        field: Field::Member,
        error: FieldError::NotANumber { value: input.to_owned() },
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_member_is_neither_member_zero_nor_all_members() {
        let member = |member: &str| {
            RestartForm { member: member.into(), ..RestartForm::default() }
                .member()
                .map_err(|invalid| invalid.error)
        };
        assert_eq!([member(""), member(" 2 "), member("0")], [Ok(None), Ok(Some(2)), Ok(Some(0))]);
        assert_eq!(member("two"), Err(FieldError::NotANumber { value: "two".into() }));
        assert_eq!(member(" "), Err(FieldError::NotANumber { value: String::new() }));
        assert_eq!(member("65536"), Err(FieldError::OutOfBounds { min: 0, max: 65_535 }));
        assert_eq!(RecoverQuery { lost: "1, 3,".into() }.members(), Ok(vec![1, 3]));
        assert!(RecoverQuery { lost: "1,x".into() }.members().is_err());
    }
}
