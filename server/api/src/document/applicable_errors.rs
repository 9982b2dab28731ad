//! Decides which of the shared error responses each operation lists.

use utoipa::openapi::HttpMethod;

/// Returns whether the response called `name` applies to an operation.
pub(super) fn applies_to(name: &str, method: &HttpMethod, path: &str, has_if_match: bool) -> bool {
    let is_post = *method == HttpMethod::Post;
    let is_put = *method == HttpMethod::Put;
    let is_delete = *method == HttpMethod::Delete;
    let is_access = ["/people", "/tokens", "/bindings", "/group-rules", "/credentials", "/me"]
        .iter()
        .any(|part| path.contains(part));
    let is_operator = path.contains("/clusters/{cluster}/operators");
    let is_backup =
        ["/backup", "/backups", "/backup-mode", "/backup-schedule", "/restores", "/snapshot"]
            .iter()
            .any(|suffix| path.ends_with(suffix))
            || path.contains("/moves")
            || path.contains("/exact-backup")
            || path.contains("/earlier-backups/")
            || path.ends_with("/backup-store/scans")
            || path.contains("/rehearsal");
    let is_package = path.contains("/clusters/{cluster}/packages") || is_operator;
    let is_update = path.ends_with("/package");
    let is_tenant = path.contains("/tenant") || path.ends_with("/sharing");
    let is_request = path.contains("/requests/{id}");
    let is_object = path.contains("/objects/");
    let reads_object = path.ends_with("/manifest") || path.contains("/logs");
    let is_archive = path.ends_with("/clusters/{cluster}/packages");
    match name {
        "Invalid" | "Changed" | "NoPackage" if path.contains("/cluster-connections/") => true,
        "Invalid" | "Changed" | "NoEnsemble" if path.contains("/addresses/") => true,
        "Invalid" | "Changed" | "NoGrant"
            if path.ends_with("/allowed-addresses") && (is_post || is_delete) =>
        {
            true
        }
        "TenantConflict" => is_tenant && (is_post || path.ends_with("/sharing")),
        "Conflict" if is_tenant => false,
        "OutsideKubernetes" => reads_object,
        "Meaningless" | "Unknown" | "TooFast" | "Broken" | "Away" => true,
        "NoEnsemble" if path.ends_with("/bulk-changes") => true,
        "NoZnode" | "BadPath"
            if path.ends_with("/exact-backup/export")
                || path.ends_with("/exact-backup/compare") =>
        {
            true
        }
        "NoRequest" => is_request,
        "DecisionForbidden" | "RequestConflict" => is_request && is_post,
        "Forbidden" | "Conflict" if is_request && is_post => false,
        "NoGrant" | "Invalid" | "Changed" | "Conflict" if path.ends_with("/policy") => true,
        "Conflict" if path.ends_with("/policies") => true,
        "Changed" if is_post && path.ends_with("/teams") => true,
        "Invalid" if is_put && path.ends_with("/me/email") => true,
        "Invalid" | "Changed" if (is_put || is_delete) && path.contains("/alert-receivers/") => {
            true
        }
        "Changed" if is_delete && path.contains("/alert-hosts/") => true,
        "NoObject" => reads_object || is_object,
        "Unreadable" => reads_object,
        "Forbidden" => !is_package && !is_update && !path.contains("/znode") && !reads_object,
        "NoPackage" => is_package && !is_operator,
        "NoOperatorThere" | "OperatorConflict" => is_operator,
        "RefusedForPackage" => is_package || is_update,
        "PackageConflict" => (is_package && !is_operator) || is_update,
        "NoArchive" | "ArchiveTooLarge" | "Unclean" => is_archive,
        "NoEnsemble" => {
            path.contains("{namespace}")
                && !is_operator
                && !is_object
                && !path.contains("/znode")
                && !reads_object
        }
        "NoZnode" | "BadPath" | "Denied" => path.contains("/znode"),
        "NoOperation" => path.contains("/operations/{id}"),
        "NoGrant" => {
            (is_access && (path.contains("{id}") || is_post))
                || (path.contains("/alert") && path.contains("{id}"))
        }
        "BackupConflict" => is_backup,
        "Conflict" => {
            is_post
                && !is_backup
                && !is_access
                && !is_package
                && !is_update
                && !path.contains("/znode")
        }
        "ZnodeConflict" => (is_post || path.ends_with("/result")) && path.contains("/znode"),
        "LastAdministrator" => is_access && (is_post || is_delete),
        "Changed" => has_if_match,
        "TooLarge" | "NoJson" | "Invalid" => (is_post || is_put) && !is_archive,
        _ => false,
    }
}
