//! URLs of the znode pages and their forms.

use menagerie_model::EnsembleName;
use menagerie_view::znodes::{
    ZnodeQuery,
    change::{action::ZnodeAction, form::ZnodeForm},
    compare::CompareQuery,
    search::FindQuery,
    usage::UsageQuery,
};

use super::{Href, ensemble_path, query};

/// Links to an ensemble's znode browser.
pub fn znodes(name: &EnsembleName, query: &ZnodeQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/znodes"), query::suffix(query)))
}

/// Links to one znode in the znode browser.
pub fn znode(name: &EnsembleName, path: &str) -> Href {
    znodes(name, &ZnodeQuery { path: path.to_owned(), ..ZnodeQuery::default() })
}

/// Links to the form that changes a znode. The form posts to the same URL.
pub fn znode_change(name: &EnsembleName, action: ZnodeAction, path: &str) -> Href {
    let form = ZnodeForm { path: path.to_owned(), ..ZnodeForm::default() };
    Href(format!(
        "{}{}",
        ensemble_path(name, &format!("/znodes/{}", action.into_str())),
        query::suffix(&form)
    ))
}

/// Links to the preview of deleting the children that the form's filter selects.
pub fn clear_znode(name: &EnsembleName, form: &ZnodeForm) -> Href {
    Href(format!(
        "{}{}",
        ensemble_path(name, "/znodes/clear"),
        query::suffix(&form.to_clear_query())
    ))
}

/// Links to the search of a subtree.
pub fn find_znodes(name: &EnsembleName, query: &FindQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/znodes/find"), query::suffix(query)))
}

/// Links to the sizes of the subtrees under a znode.
pub fn znode_usage(name: &EnsembleName, query: &UsageQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/znodes/usage"), query::suffix(query)))
}

/// Returns the form target that adds or removes a bookmark.
pub fn bookmark_znode(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/znodes/bookmark"))
}

/// Links to the comparison of two subtrees.
pub fn compare_znodes(name: &EnsembleName, query: &CompareQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/znodes/compare"), query::suffix(query)))
}

/// Links to the form that imports znodes from a file. The form posts to the same URL.
pub fn import_znodes(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/znodes/import"))
}

/// Returns the form target that copies znodes from one compared subtree to the other.
pub fn copy_znodes(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/znodes/carry"))
}

/// Returns the form target that undoes a znode change.
pub fn undo_znode_change(name: &EnsembleName, number: i64) -> Href {
    Href(ensemble_path(name, &format!("/znodes/undo/{number}")))
}

/// Links to the download of a znode's data.
pub fn znode_data(name: &EnsembleName, path: &str) -> Href {
    znode_file(name, "/znode/data", path)
}

/// Links to the export of a subtree. It leads to the download, or back to the znode with what stops
/// the export.
pub fn export_znodes(name: &EnsembleName, path: &str) -> Href {
    let query = ZnodeQuery { path: path.to_owned(), ..ZnodeQuery::default() };
    Href(format!("{}{}", ensemble_path(name, "/znodes/export"), query::suffix(&query)))
}

/// Links to the download of a subtree.
pub fn download_znodes(name: &EnsembleName, path: &str) -> Href {
    znode_file(name, "/znode/export", path)
}

fn znode_file(name: &EnsembleName, suffix: &str, path: &str) -> Href {
    let query = ZnodeQuery { path: path.to_owned(), ..ZnodeQuery::default() };
    Href(format!("/api/v1{}{}", ensemble_path(name, suffix), query::suffix(&query)))
}
