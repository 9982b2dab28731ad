//! Classifies the page at a URL, which determines its keyboard shortcuts.

/// A kind of page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageKind {
    /// A list with a search.
    List,
    /// An ensemble, with its actions.
    Ensemble,
    /// A form or a plan that the user can cancel.
    Plan,
    Operation,
    /// Znodes, which can be edited.
    Znodes,
    Other,
}

/// Returns the kind of page at a path, given without the base path.
pub fn page_kind(path: &str) -> PageKind {
    match path.trim_matches('/').split('/').collect::<Vec<_>>()[..] {
        ["" | "changes" | "operations" | "audit" | "access"]
        | ["ensembles", _, _, _, "changes" | "operations" | "audit"] => PageKind::List,
        ["ensembles", _, _, _] => PageKind::Ensemble,
        ["ensembles", _, _, _, "znodes"] => PageKind::Znodes,
        [
            "ensembles",
            _,
            _,
            _,
            "manifest" | "settings" | "tenant" | "sharing" | "clients" | "backups" | "move"
            | "timeline" | "logs" | "alerts" | "status-links",
        ]
        | ["ensembles", _, _, _, "znodes", "find" | "compare" | "usage"] => PageKind::Other,
        ["ensembles", ..] => PageKind::Plan,
        ["operations", _] => PageKind::Operation,
        _ => PageKind::Other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_determines_page_kind() {
        for (path, kind) in [
            ("/", PageKind::List),
            ("/operations", PageKind::List),
            ("/operations/0199c0de", PageKind::Operation),
            ("/ensembles/alpha/orders/zk-orders", PageKind::Ensemble),
            ("/ensembles/alpha/orders/zk-orders/restart", PageKind::Plan),
            ("/ensembles/alpha/orders/zk-orders/znodes", PageKind::Znodes),
            ("/ensembles/alpha/orders/zk-orders/znodes/write", PageKind::Plan),
            ("/packages", PageKind::Other),
        ] {
            assert_eq!(page_kind(path), kind, "{path}");
        }
    }
}
