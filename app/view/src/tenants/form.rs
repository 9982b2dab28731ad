//! The forms for tenants and sharing, which the pages and REST share.

use menagerie_model::{
    EnsembleName,
    access::Scope,
    form_field::{Field, FieldError},
    kubernetes::quantity::Quantity,
    name::{MAX_LABEL_LEN, check_label},
    self_service::capacity::Resource,
    tenants::{
        MAX_CHROOT_BYTES, MAX_NAME_LEN, MAX_SPARE_LOGINS, MAX_TEAMS, Sharing, TenantField,
        TenantQuota,
    },
    znodes::{ZnodePath, change::ZnodeInputError},
};
use serde::{Deserialize, Serialize};

use crate::{checkbox, original::Original};

type Parsed<T> = Result<T, (Field, FieldError)>;

const DEFAULT_QUOTA: TenantQuota = TenantQuota { znodes: 10_000, bytes: 16 << 20 };
const DEFAULT_MAX_QUOTA: TenantQuota = TenantQuota { znodes: 100_000, bytes: 128 << 20 };
const DEFAULT_SPARE_LOGINS: u16 = 10;
/// Catches `64m`, which Kubernetes reads as thousandths of a byte.
const MIN_BYTES: u64 = 1 << 10;
const MAX_QUOTED_CHARS: usize = 200;

/// Formats a size as these forms read it.
pub fn format_bytes(bytes: u64) -> String {
    Resource::Memory.format(bytes)
}

/// A tenant to create. An empty limit is the shared ensemble's default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct NewTenantForm {
    /// `cluster/namespace/name`.
    pub shared_ensemble: String,
    pub namespace: String,
    pub name: String,
    pub znodes: String,
    pub bytes: String,
    pub path: String,
    /// Whether to see the plan.
    #[serde(with = "checkbox")]
    pub review: bool,
}

impl NewTenantForm {
    pub fn host(&self) -> Parsed<EnsembleName> {
        let field = Field::Tenant(TenantField::SharedEnsemble);
        match self.shared_ensemble.trim().parse() {
            Ok(Scope::Ensemble(host)) => Ok(host),
            _ if self.shared_ensemble.trim().is_empty() => Err((field, FieldError::Missing)),
            _ => Err((field, FieldError::NotOffered { value: quote(&self.shared_ensemble) })),
        }
    }

    pub fn tenant_name(&self, cluster: &str) -> Parsed<EnsembleName> {
        let name = EnsembleName::tenant(cluster, self.namespace.trim(), self.name.trim());
        check_label(name.short_name(), MAX_NAME_LEN)
            .map_err(|error| (Field::Name, FieldError::Label(error)))?;
        check_label(&name.namespace, MAX_LABEL_LEN)
            .map_err(|error| (Field::Namespace, FieldError::Label(error)))?;
        Ok(name)
    }

    pub fn chroot(&self) -> Parsed<Option<ZnodePath>> {
        if self.path.trim().is_empty() {
            return Ok(None);
        }
        let path = ZnodePath::parse_input(&self.path)
            .map_err(|error| (Field::Path, FieldError::Znode(ZnodeInputError::Path(error))))?;
        if path.as_str().len() > MAX_CHROOT_BYTES.into() {
            return Err((Field::Path, FieldError::TooLong { limit: MAX_CHROOT_BYTES }));
        }
        Ok(Some(path))
    }

    pub fn quota(&self, default: TenantQuota) -> Parsed<TenantQuota> {
        parse_quota(
            [(TenantField::Znodes, &self.znodes), (TenantField::Bytes, &self.bytes)],
            default,
        )
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TenantAction {
    Resize,
    Delete,
    /// Closes the znodes that others can reach.
    Close,
}

/// A change of a tenant. An empty limit stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct TenantChangeForm {
    /// A field called `action` would hide its form's attribute from scripts.
    #[serde(rename = "change", skip_serializing_if = "Option::is_none")]
    pub action: Option<TenantAction>,
    pub znodes: String,
    pub bytes: String,
    #[serde(with = "checkbox")]
    pub keep_znodes: bool,
}

impl TenantChangeForm {
    /// Empties the limits that the user left alone.
    #[must_use]
    pub fn edited(self, original: &Original) -> Self {
        original.rebase(&self, &Self::default(), &[])
    }

    pub fn quota(&self, current: TenantQuota) -> Parsed<TenantQuota> {
        parse_quota(
            [(TenantField::Znodes, &self.znodes), (TenantField::Bytes, &self.bytes)],
            current,
        )
    }
}

/// The terms on which an ensemble takes tenants. An empty number gets its default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct SharingForm {
    /// Namespaces or their scopes, separated by commas or white space. `*` stands for the whole
    /// cluster.
    pub teams: String,
    pub default_znodes: String,
    pub default_bytes: String,
    pub max_znodes: String,
    pub max_bytes: String,
    pub spare_logins: String,
}

impl SharingForm {
    /// Without `sharing`, the form has the defaults.
    pub fn new(sharing: Option<&Sharing>) -> Self {
        let (default, max) = sharing.map_or((DEFAULT_QUOTA, DEFAULT_MAX_QUOTA), |sharing| {
            (sharing.default_quota, sharing.max_quota)
        });
        let teams = sharing
            .iter()
            .flat_map(|sharing| &sharing.teams)
            .map(|team| team.parts()[1].unwrap_or("*"));
        Self {
            teams: teams.collect::<Vec<_>>().join(", "),
            default_znodes: default.znodes.to_string(),
            default_bytes: format_bytes(default.bytes),
            max_znodes: max.znodes.to_string(),
            max_bytes: format_bytes(max.bytes),
            spare_logins: sharing
                .map_or(DEFAULT_SPARE_LOGINS, |sharing| sharing.spare_logins)
                .to_string(),
        }
    }

    /// Only teams of the ensemble's `cluster` can reach its Service.
    pub fn to_sharing(&self, cluster: &str) -> Parsed<Sharing> {
        let maximum = [
            (TenantField::MaxZnodes, self.max_znodes.as_str()),
            (TenantField::MaxBytes, &self.max_bytes),
        ];
        let max_quota = parse_quota(maximum, DEFAULT_MAX_QUOTA)?;
        let fallback = TenantQuota {
            znodes: DEFAULT_QUOTA.znodes.min(max_quota.znodes),
            bytes: DEFAULT_QUOTA.bytes.min(max_quota.bytes),
        };
        let default_quota = parse_quota(
            [
                (TenantField::DefaultZnodes, &self.default_znodes),
                (TenantField::DefaultBytes, &self.default_bytes),
            ],
            fallback,
        )?;
        if default_quota.znodes > max_quota.znodes {
            return Err((
                Field::Tenant(TenantField::MaxZnodes),
                FieldError::TooSmall { min: default_quota.znodes.to_string() },
            ));
        }
        if default_quota.bytes > max_quota.bytes {
            return Err((
                Field::Tenant(TenantField::MaxBytes),
                FieldError::TooSmall { min: format_bytes(default_quota.bytes) },
            ));
        }
        let spare_logins = match self.spare_logins.trim().parse() {
            _ if self.spare_logins.trim().is_empty() => DEFAULT_SPARE_LOGINS,
            Ok(count @ 1..=MAX_SPARE_LOGINS) => count,
            _ => {
                return Err((
                    Field::Tenant(TenantField::SpareLogins),
                    FieldError::OutOfBounds { min: 1, max: MAX_SPARE_LOGINS },
                ));
            }
        };
        let teams = parse_teams(&self.teams, cluster)
            .map_err(|error| (Field::Tenant(TenantField::Teams), error))?;
        Ok(Sharing { teams, default_quota, max_quota, spare_logins })
    }
}

fn parse_teams(text: &str, cluster: &str) -> Result<Vec<Scope>, FieldError> {
    let mut teams = Vec::new();
    for entry in text
        .split(|c: char| c.is_whitespace() || matches!(c, ',' | ';' | '，' | '、'))
        .filter(|entry| !entry.is_empty())
    {
        let team = match entry.split_once('/').unwrap_or((cluster, entry)) {
            (named, "*") if named == cluster => Scope::Cluster(cluster.to_owned()),
            (named, namespace)
                if named == cluster && check_label(namespace, MAX_LABEL_LEN).is_ok() =>
            {
                Scope::Namespace(cluster.to_owned(), namespace.to_owned())
            }
            _ => return Err(FieldError::NotOffered { value: quote(entry) }),
        };
        if !teams.contains(&team) {
            teams.push(team);
        }
        if teams.len() > MAX_TEAMS.into() {
            return Err(FieldError::AtMost { limit: MAX_TEAMS });
        }
    }
    Ok(teams)
}

/// Takes the number of znodes, then the size.
fn parse_quota(
    [(count_field, count), (size_field, size)]: [(TenantField, &str); 2],
    default: TenantQuota,
) -> Parsed<TenantQuota> {
    let znodes = match count.trim().parse::<i32>() {
        _ if count.trim().is_empty() => default.znodes,
        Ok(znodes @ 1..) => znodes.unsigned_abs().into(),
        Ok(_) => {
            return Err((Field::Tenant(count_field), FieldError::TooSmall { min: "1".into() }));
        }
        Err(_) => {
            return Err((
                Field::Tenant(count_field),
                FieldError::NotANumber { value: quote(count) },
            ));
        }
    };
    let bytes = match Quantity::parse(size.trim()).map(Quantity::units) {
        _ if size.trim().is_empty() => default.bytes,
        Some(..MIN_BYTES) => {
            return Err((
                Field::Tenant(size_field),
                FieldError::TooSmall { min: format_bytes(MIN_BYTES) },
            ));
        }
        Some(bytes) if i64::try_from(bytes).is_ok() => bytes,
        _ => {
            return Err((
                Field::Tenant(size_field),
                FieldError::NotAQuantity { value: quote(size) },
            ));
        }
    };
    Ok(TenantQuota { znodes, bytes })
}

fn quote(text: &str) -> String {
    text.trim().chars().take(MAX_QUOTED_CHARS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sharing(teams: &str) -> Parsed<Sharing> {
        SharingForm { teams: teams.into(), ..SharingForm::default() }.to_sharing("alpha")
    }

    #[test]
    fn teams_are_namespaces_or_scopes_of_the_same_cluster() {
        let teams = sharing(" shop，alpha/billing\r\nshop, *").unwrap().teams;
        assert_eq!(
            teams.iter().map(ToString::to_string).collect::<Vec<_>>(),
            ["alpha/shop", "alpha/billing", "alpha"]
        );
        for other in ["beta/shop", "beta/*", "alpha/shop/zk", "Shop"] {
            assert_eq!(
                sharing(other),
                Err((
                    Field::Tenant(TenantField::Teams),
                    FieldError::NotOffered { value: other.into() }
                ))
            );
        }
    }

    #[test]
    fn saved_sharing_reads_back_the_same() {
        let saved = sharing("shop *").unwrap();
        assert_eq!(SharingForm::new(Some(&saved)).to_sharing("alpha"), Ok(saved));
    }

    #[test]
    fn default_quota_stays_within_a_small_maximum() {
        let mut form = SharingForm { max_znodes: "500".into(), ..SharingForm::default() };
        assert_eq!(
            form.to_sharing("alpha").unwrap().default_quota,
            TenantQuota { znodes: 500, ..DEFAULT_QUOTA }
        );
        form.default_znodes = "501".into();
        assert_eq!(form.to_sharing("alpha").unwrap_err().0, Field::Tenant(TenantField::MaxZnodes));
    }

    #[test]
    fn unusable_limit_names_its_field() {
        for (znodes, bytes, field) in [
            ("0", "", TenantField::Znodes),
            ("10,000", "", TenantField::Znodes),
            ("4000000000", "", TenantField::Znodes),
            ("", "64m", TenantField::Bytes),
            ("", "64 MB", TenantField::Bytes),
            ("", "99999999999999999E", TenantField::Bytes),
        ] {
            let form = TenantChangeForm {
                znodes: znodes.into(),
                bytes: bytes.into(),
                ..TenantChangeForm::default()
            };
            assert_eq!(
                form.quota(DEFAULT_QUOTA).unwrap_err().0,
                Field::Tenant(field),
                "{znodes} {bytes}"
            );
        }
    }
}
