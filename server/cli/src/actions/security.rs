//! The `security` subcommand's arguments and request body.

use clap::Args;
use menagerie_wire::ChangeSecurity;

use crate::Confirm;

/// Arguments of `security`. Without options, it finishes an unfinished change.
#[derive(Args, Debug)]
pub struct Security {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `off`, or the source of the certificate: `menagerie`, `secret/NAME`, `issuer/NAME` or
    /// `cluster-issuer/NAME`.
    #[arg(long)]
    pub tls: Option<String>,
    /// Whether the plaintext client port stays open.
    #[arg(long)]
    pub plaintext: Option<bool>,
    /// Whether members authenticate each other.
    #[arg(long)]
    pub member_sasl: Option<bool>,
    /// Whether clients without SASL are refused.
    #[arg(long)]
    pub require_sasl: Option<bool>,
    /// Add a user with a generated password.
    #[arg(long, value_name = "USER")]
    pub add_user: Vec<String>,
    /// Remove a user.
    #[arg(long, value_name = "USER")]
    pub remove_user: Vec<String>,
    /// Give a user, or `super`, a second password.
    #[arg(long, value_name = "USER")]
    pub rotate: Vec<String>,
    /// End the older password of a user, or of `super`.
    #[arg(long, value_name = "USER")]
    pub retire: Vec<String>,
    #[command(flatten)]
    pub confirm: Confirm,
}

impl Security {
    pub(crate) fn body(&self, reason: String, plan: Option<String>) -> ChangeSecurity {
        ChangeSecurity {
            tls: self.tls.clone(),
            plaintext: self.plaintext,
            member_sasl: self.member_sasl,
            require_sasl: self.require_sasl,
            add_users: self.add_user.clone(),
            remove_users: self.remove_user.clone(),
            rotate: self.rotate.clone(),
            retire: self.retire.clone(),
            reason,
            plan,
        }
    }
}
