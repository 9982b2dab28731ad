//! The security form, which the page, REST and the create form share.

use crate::{actions::errors::Errors, checkbox, original::Original};
use menagerie_model::{
    actions::security::{MAX_USERS, SecurityChange, SecurityField, TlsChoice},
    ensemble::security::{CertificateSource, MENAGERIE_USER, SUPER_USER},
    form_field::{Field, FieldError, InvalidField},
    name::{MAX_LABEL_LEN, check_label},
};
use serde::{Deserialize, Serialize};

const MAX_USER_LEN: u8 = 32;

/// Leaves room for the ensemble's name in the name of a Certificate.
const MAX_SOURCE_LEN: u16 = 180;

/// The raw input. An empty field changes nothing. It is sent in the URL, so it must contain no
/// secrets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct SecurityForm {
    /// `off`, or the kind of a [`CertificateSource`]. Its name follows after a slash, or is in
    /// `tls_name`.
    pub tls: String,
    pub tls_name: String,
    /// `yes` or `no`, like the next two.
    pub plaintext: String,
    pub member_sasl: String,
    pub require_sasl: String,
    /// User names, separated by commas or white space, like the next three.
    pub add_users: String,
    pub remove_users: String,
    pub rotate: String,
    pub retire: String,
    /// Whether to see the plan.
    #[serde(with = "checkbox")]
    pub review: bool,
}

impl SecurityForm {
    /// Returns the form that asks for no change, and so finishes an unfinished one.
    pub fn for_review() -> Self {
        Self { review: true, ..Self::default() }
    }

    /// Builds the form that requests exactly this change.
    pub fn from_change(change: &SecurityChange) -> Self {
        Self {
            tls: change.tls.as_ref().map(TlsChoice::key).unwrap_or_default(),
            plaintext: Self::flag(change.allows_plaintext),
            member_sasl: Self::flag(change.member_sasl),
            require_sasl: Self::flag(change.requires_sasl),
            add_users: change.add_users.join(","),
            remove_users: change.remove_users.join(","),
            rotate: change.rotate.join(","),
            retire: change.retire.join(","),
            ..Self::for_review()
        }
    }

    /// Empties the choices that the user left alone. The kind and the name of a certificate's
    /// source only count together.
    #[must_use]
    pub fn edited(mut self, original: &Original) -> Self {
        if original.is_untouched(SecurityField::Tls.into_str(), &self.tls)
            && original.is_untouched(SecurityField::TlsName.into_str(), &self.tls_name)
        {
            self.tls.clear();
            self.tls_name.clear();
        }
        let flags = [
            (SecurityField::Plaintext, &mut self.plaintext),
            (SecurityField::MemberSasl, &mut self.member_sasl),
            (SecurityField::RequireSasl, &mut self.require_sasl),
        ];
        for (field, input) in flags {
            if original.is_untouched(field.into_str(), input) {
                input.clear();
            }
        }
        self
    }

    /// Formats the value of a field that is `yes`, `no` or empty.
    pub fn flag(value: Option<bool>) -> String {
        value.map_or("", |is_on| if is_on { "yes" } else { "no" }).to_owned()
    }

    /// Returns each field's name and value.
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let fields = [
            (SecurityField::Tls, &self.tls),
            (SecurityField::TlsName, &self.tls_name),
            (SecurityField::Plaintext, &self.plaintext),
            (SecurityField::MemberSasl, &self.member_sasl),
            (SecurityField::RequireSasl, &self.require_sasl),
            (SecurityField::AddUsers, &self.add_users),
            (SecurityField::RemoveUsers, &self.remove_users),
            (SecurityField::Rotate, &self.rotate),
            (SecurityField::Retire, &self.retire),
        ];
        fields
            .into_iter()
            .map(|(field, value)| (field.into_str(), value.clone()))
            .chain([("review", checkbox::value(self.review).to_owned())])
            .collect()
    }

    /// Returns the requested change, or all validation errors.
    pub fn to_change(&self) -> Result<SecurityChange, Vec<InvalidField>> {
        let mut errors = Errors::default();
        let change = SecurityChange {
            tls: self
                .parse_tls()
                .unwrap_or_else(|(field, error)| errors.record(Field::Security(field), Err(error))),
            allows_plaintext: errors
                .record(Field::Security(SecurityField::Plaintext), parse_flag(&self.plaintext))
                .unwrap_or_default(),
            member_sasl: errors
                .record(Field::Security(SecurityField::MemberSasl), parse_flag(&self.member_sasl))
                .unwrap_or_default(),
            requires_sasl: errors
                .record(Field::Security(SecurityField::RequireSasl), parse_flag(&self.require_sasl))
                .unwrap_or_default(),
            add_users: errors
                .record(
                    Field::Security(SecurityField::AddUsers),
                    parse_users(&self.add_users, &[SUPER_USER, MENAGERIE_USER]),
                )
                .unwrap_or_default(),
            remove_users: errors
                .record(
                    Field::Security(SecurityField::RemoveUsers),
                    parse_users(&self.remove_users, &[SUPER_USER, MENAGERIE_USER]),
                )
                .unwrap_or_default(),
            rotate: errors
                .record(Field::Security(SecurityField::Rotate), parse_users(&self.rotate, &[]))
                .unwrap_or_default(),
            retire: errors
                .record(Field::Security(SecurityField::Retire), parse_users(&self.retire, &[]))
                .unwrap_or_default(),
        };
        // Removing and adding a user at once would look like a reset of the password, and be none.
        if let Some(user) = change.add_users.iter().find(|user| change.remove_users.contains(user))
        {
            errors.add(
                Field::Security(SecurityField::AddUsers),
                FieldError::AlsoRemoved { value: user.clone() },
            );
        }
        if errors.0.is_empty() { Ok(change) } else { Err(errors.0) }
    }

    fn parse_tls(&self) -> Result<Option<TlsChoice>, (SecurityField, FieldError)> {
        let (kind, name, name_field) = match self.tls.split_once('/') {
            Some((kind, name)) => (kind, name, SecurityField::Tls),
            None => (self.tls.as_str(), self.tls_name.as_str(), SecurityField::TlsName),
        };
        let name = || parse_object_name(name.trim()).map_err(|error| (name_field, error));
        let source = match kind.trim().to_ascii_lowercase().as_str() {
            "" => return Ok(None),
            "off" => return Ok(Some(TlsChoice::Off)),
            "menagerie" => CertificateSource::Menagerie,
            "secret" => CertificateSource::Secret(name()?),
            "issuer" => CertificateSource::Issuer(name()?),
            "cluster-issuer" | "clusterissuer" => CertificateSource::ClusterIssuer(name()?),
            _ => {
                return Err((
                    SecurityField::Tls,
                    FieldError::NotOffered { value: self.tls.trim().to_owned() },
                ));
            }
        };
        Ok(Some(TlsChoice::On(source)))
    }
}

fn parse_flag(text: &str) -> Result<Option<bool>, FieldError> {
    match text.trim() {
        "" => Ok(None),
        "yes" => Ok(Some(true)),
        "no" => Ok(Some(false)),
        value => Err(FieldError::NotOffered { value: value.to_owned() }),
    }
}

fn parse_object_name(name: &str) -> Result<String, FieldError> {
    match name.len() {
        0 => Err(FieldError::Missing),
        len if len > MAX_SOURCE_LEN.into() => Err(FieldError::TooLong { limit: MAX_SOURCE_LEN }),
        _ => name
            .split('.')
            .try_for_each(|label| check_label(label, MAX_LABEL_LEN))
            .map(|()| name.to_owned())
            .map_err(FieldError::Label),
    }
}

/// Returns the names in order and without repeats. Each becomes part of a Secret's name.
fn parse_users(text: &str, reserved: &[&str]) -> Result<Vec<String>, FieldError> {
    let mut users: Vec<String> = Vec::new();
    for user in text
        .split(|c: char| c.is_whitespace() || ",;，、".contains(c))
        .filter(|user| !user.is_empty())
    {
        check_label(user, MAX_USER_LEN).map_err(FieldError::Label)?;
        if reserved.contains(&user) {
            return Err(FieldError::Reserved { value: user.to_owned() });
        }
        if let Err(index) = users.binary_search_by(|other| other.as_str().cmp(user)) {
            users.insert(index, user.to_owned());
        }
        // One more for the super-user.
        if users.len() > usize::from(MAX_USERS) + 1 {
            return Err(FieldError::AtMost { limit: MAX_USERS });
        }
    }
    Ok(users)
}
