//! Standard environment variables of the local user.

use std::{env, path::PathBuf};

/// Returns the files in `KUBECONFIG`, or `~/.kube/config`.
pub fn kubeconfigs() -> Vec<PathBuf> {
    match env::var_os("KUBECONFIG").filter(|paths| !paths.is_empty()) {
        Some(paths) => {
            env::split_paths(&paths).filter(|path| !path.as_os_str().is_empty()).collect()
        }
        None => dirs::home_dir().map(|home| home.join(".kube/config")).into_iter().collect(),
    }
}

/// Returns the directories in `PATH`.
pub fn path_dirs() -> Vec<PathBuf> {
    env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect()
}
