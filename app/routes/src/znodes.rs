//! URLs of the znode pages and their forms.

use menagerie_model::{
    EnsembleName,
    znode::{
        ZnodeQuery,
        change::{ZnodeDeed, ZnodeForm},
        compare::CompareQuery,
        search::FindQuery,
        usage_page::UsageQuery,
    },
};

use super::{Address, below, query};

/// Links to an ensemble's znode browser.
pub fn znodes(name: &EnsembleName, query: &ZnodeQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes"), query::of(query)))
}

/// Links to one znode in the znode browser.
pub fn znode(name: &EnsembleName, path: &str) -> Address {
    znodes(name, &ZnodeQuery { path: path.to_owned(), ..ZnodeQuery::default() })
}

/// Links to the form that changes a znode. The form posts to the same URL.
pub fn znode_change(name: &EnsembleName, deed: ZnodeDeed, path: &str) -> Address {
    let form = ZnodeForm { path: path.to_owned(), ..ZnodeForm::default() };
    Address(format!("{}{}", below(name, &format!("/znodes/{}", deed.key())), query::of(&form)))
}

/// Links to the search of a subtree.
pub fn find_znodes(name: &EnsembleName, query: &FindQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes/find"), query::of(query)))
}

/// Links to the sizes of the subtrees under a znode.
pub fn znode_usage(name: &EnsembleName, query: &UsageQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes/usage"), query::of(query)))
}

/// Returns the form target that adds or removes a bookmark.
pub fn bookmark_znode(name: &EnsembleName) -> Address {
    Address(below(name, "/znodes/bookmark"))
}

/// Links to the comparison of two subtrees.
pub fn compare_znodes(name: &EnsembleName, query: &CompareQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes/compare"), query::of(query)))
}

/// Links to the form that imports znodes from a file. The form posts to the same URL.
pub fn import_znodes(name: &EnsembleName) -> Address {
    Address(below(name, "/znodes/import"))
}

/// Returns the form target that copies znodes from one compared subtree to the other.
pub fn carry_znodes(name: &EnsembleName) -> Address {
    Address(below(name, "/znodes/carry"))
}

/// Returns the form target that undoes a znode change.
pub fn undo_znode_change(name: &EnsembleName, number: i64) -> Address {
    Address(below(name, &format!("/znodes/undo/{number}")))
}

/// Links to the download of a znode's data.
pub fn znode_data(name: &EnsembleName, path: &str) -> Address {
    znode_file(name, "/znode/data", path)
}

/// Links to the export of a subtree.
pub fn export_znodes(name: &EnsembleName, path: &str) -> Address {
    znode_file(name, "/znode/export", path)
}

fn znode_file(name: &EnsembleName, end: &str, path: &str) -> Address {
    let query = ZnodeQuery { path: path.to_owned(), ..ZnodeQuery::default() };
    Address(format!("/api/v1{}{}", below(name, end), query::of(&query)))
}
