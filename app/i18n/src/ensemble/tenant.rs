//! Messages of a tenant's overview.

pub struct TenantOverviewMessages {
    pub title: &'static str,
    pub no_actions: &'static str,
    pub host: &'static str,
    pub chroot: &'static str,
    pub user: &'static str,
    pub secret: &'static str,
    pub secret_hint: &'static str,
    pub quota: &'static str,
    pub znodes: &'static str,
    pub bytes: &'static str,
    /// Takes the limit.
    pub of_limit: fn(&str) -> String,
}
