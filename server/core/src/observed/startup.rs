//! How an ensemble's servers are started.

use menagerie_model::{
    MyId,
    actions::adoption::Adoption,
    ensemble::{finding::SkippedBy, security::SecurityState},
};

/// The servers' startup options, inferred from the Kubernetes objects. Unknown ones have their
/// default value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Startup {
    /// The smallest heap among the servers, in MiB.
    pub heap_mb: Option<u32>,
    /// The heap and the memory limit in MiB, of a container whose heap is at least its limit.
    pub heap_above_limit: Option<(u32, u32)>,
    /// The source of the setting that disables ACL checks, if they are known to be off.
    pub acls_skipped: Option<SkippedBy>,
    /// Whether an AdminServer that has the commands `snapshot` and `restore` is known to accept at
    /// least one of them.
    pub snapshots_open: bool,
    /// Whether the servers have SASL logins, and aren't known to have FIPS mode turned off.
    pub has_sasl_in_fips_mode: bool,
    /// The TLS client port, if there is also a plaintext one.
    pub secure_port: Option<u16>,
    /// Ports that may accept TLS clients if the usual port is closed, most likely first.
    pub tls_candidates: Vec<u16>,
    /// The voters listed in an environment variable, if all of them are pods of the ensemble's only
    /// StatefulSet.
    pub listed_voters: Vec<MyId>,
    /// Set while members may start either in their original way or in Menagerie's.
    pub adoption: Option<Box<Adoption>>,
    /// Set if the template or a pod has TLS or SASL from Menagerie.
    pub security: Option<Box<SecurityState>>,
    /// The members that Menagerie has made observers, in order.
    pub observers: Vec<MyId>,
    /// The number of observers that an unfinished scaling was leading to.
    pub observer_target: Option<u16>,
}

impl Startup {
    /// Combines two parts of an ensemble. A problem in either applies to the result.
    pub fn merge(self, other: Self) -> Self {
        Self {
            heap_mb: self.heap_mb.into_iter().chain(other.heap_mb).min(),
            heap_above_limit: self.heap_above_limit.or(other.heap_above_limit),
            acls_skipped: self.acls_skipped.or(other.acls_skipped),
            snapshots_open: self.snapshots_open || other.snapshots_open,
            has_sasl_in_fips_mode: self.has_sasl_in_fips_mode || other.has_sasl_in_fips_mode,
            secure_port: self.secure_port.or(other.secure_port),
            listed_voters: Vec::new(),
            adoption: None,
            security: self.security.or(other.security),
            observers: if self.observers.is_empty() { other.observers } else { self.observers },
            observer_target: self.observer_target.or(other.observer_target),
            tls_candidates: if self.tls_candidates.is_empty() {
                other.tls_candidates
            } else {
                self.tls_candidates
            },
        }
    }
}
