//! Formats tenants and shared ensembles for the terminal.

use menagerie_model::znodes::escape_invisible;
use menagerie_wire::{
    IsolationCheck, SharedEnsemble, Sharing, Tenant, TenantChange, TenantQuota, ZnodesClosed,
};

use crate::{
    table::{connected_clients, or_dash, table},
    words::key,
};

fn describe_quota(quota: &TenantQuota) -> String {
    format!("{} znodes, {}", quota.znodes, quota.bytes)
}

fn describe_check(check: &IsolationCheck) -> String {
    format!("{}: {}", key(check.outcome), check.message)
}

pub(crate) fn describe_change(change: &TenantChange) -> Vec<String> {
    let mut lines = vec![
        format!("{} at {}, with {}", change.ensemble, change.chroot, describe_quota(&change.quota)),
        change.effect.clone(),
    ];
    lines.extend(
        change.used.iter().map(|used| {
            format!("znodes in the chroot: {}, with {} bytes", used.znodes, used.bytes)
        }),
    );
    lines.extend(change.isolation.iter().map(describe_check));
    lines.extend(
        change
            .connected
            .iter()
            .map(|connected| format!("connected: {}", connected_clients(connected))),
    );
    lines.extend(change.tenant.iter().map(|tenant| format!("Secret: {}", tenant.secret)));
    lines
}

pub(super) fn describe_tenant(tenant: &Tenant) -> String {
    let mut lines = vec![
        format!(
            "{} on {}: {}, {}",
            tenant.ensemble,
            tenant.shared_ensemble,
            tenant.stage.into_str(),
            tenant.health.into_str()
        ),
        format!("connect string: {}", or_dash(tenant.connect_string.as_ref())),
        format!("Secret: {}", tenant.secret),
        format!("user in ACLs: sasl:{}", tenant.user),
        format!("quota: {}", describe_quota(&tenant.quota)),
    ];
    lines.extend(
        tenant
            .used
            .iter()
            .map(|used| format!("used: {} znodes, {} bytes", used.znodes, used.bytes)),
    );
    if tenant.rotating {
        lines.push("An older password is still valid.".to_owned());
    }
    lines.extend(tenant.failure.clone());
    lines.join("\n")
}

pub(super) fn describe_sharing(sharing: &Sharing) -> String {
    let teams = sharing
        .terms
        .as_ref()
        .map(|terms| terms.teams.join(", "))
        .filter(|teams| !teams.is_empty());
    let mut lines = vec![format!("shared with: {}", teams.as_deref().unwrap_or("nobody"))];
    if let Some(terms) = &sharing.terms {
        lines.push(format!(
            "default quota: {} znodes, {}",
            or_dash(terms.default_znodes),
            or_dash(terms.default_bytes.as_ref())
        ));
        lines.push(format!(
            "maximum quota: {} znodes, {}",
            or_dash(terms.max_znodes),
            or_dash(terms.max_bytes.as_ref())
        ));
        lines.push(format!(
            "spare logins: {}; a refill adds {} and removes {}",
            sharing.ready_logins,
            sharing.add_users.len(),
            sharing.remove_users.len()
        ));
    }
    if sharing.needs_isolation {
        lines.push(
            "The members don't keep tenants apart yet. A refill makes them do so.".to_owned(),
        );
    }
    lines.extend(sharing.isolation.iter().map(describe_check));
    if !sharing.tenants.is_empty() {
        lines.push(tenants_table(&sharing.tenants));
    }
    lines.join("\n")
}

pub(super) fn tenants_table(tenants: &[Tenant]) -> String {
    let mut table = table(&["TENANT", "ON", "STAGE", "HEALTH", "ZNODES", "QUOTA"]);
    for Tenant { ensemble, shared_ensemble, stage, health, used, quota, .. } in tenants {
        table.add_row([
            ensemble,
            shared_ensemble,
            &key(stage),
            &key(health),
            &or_dash(used.as_ref().map(|used| used.znodes)),
            &describe_quota(quota),
        ]);
    }
    table.trim_fmt()
}

pub(super) fn offers_table(offers: &[SharedEnsemble]) -> String {
    let mut table = table(&["ENSEMBLE", "NAMESPACES", "DEFAULT", "MAXIMUM"]);
    for offer in offers {
        let namespaces =
            if offer.namespaces.is_empty() { "*".to_owned() } else { offer.namespaces.join(", ") };
        table.add_row([
            &offer.ensemble,
            &namespaces,
            &describe_quota(&offer.default_quota),
            &describe_quota(&offer.max_quota),
        ]);
    }
    table.trim_fmt()
}

pub(super) fn describe_closing(closed: &ZnodesClosed) -> String {
    let mut lines = vec![closed.effect.clone()];
    lines.extend(closed.paths.iter().map(|path| format!("open: {}", escape_invisible(path))));
    if closed.znodes > 0 {
        lines.push(format!("may lose access: {}", connected_clients(&closed.affected)));
    }
    lines.extend(closed.changes.iter().map(|number| format!("closed as change {number}")));
    lines.join("\n")
}
