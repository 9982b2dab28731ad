//! The page on which users request temporary roles.

use menagerie_model::{Timestamp, access::BindingRow};
use serde::{Deserialize, Serialize};

/// The form that binds or requests a role.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct RoleForm {
    /// The key of a role.
    pub role: String,
    pub scope: String,
    /// A [`RoleDuration`]. An administrator leaves it empty to bind a role permanently.
    pub duration: String,
}

/// The viewer's own roles.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RolesPage {
    pub rows: Vec<BindingRow>,
    /// The names of the others who can act as this account, because they set its password or issued
    /// one of its tokens.
    pub controllers: Vec<String>,
    /// The scopes that the form offers.
    pub scopes: Vec<String>,
    /// Whether the viewer may see the users page.
    pub can_admin: bool,
    /// The server's time when the page was built.
    pub now: Timestamp,
}
