//! Addresses of znodes.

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

/// An ensemble's znodes.
pub fn znodes(name: &EnsembleName, query: &ZnodeQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes"), query::of(query)))
}

/// A znode.
pub fn znode(name: &EnsembleName, path: &str) -> Address {
    znodes(name, &ZnodeQuery { path: path.to_owned(), ..ZnodeQuery::default() })
}

/// The form that changes a znode, and where it goes.
pub fn znode_change(name: &EnsembleName, deed: ZnodeDeed, path: &str) -> Address {
    let form = ZnodeForm { path: path.to_owned(), ..ZnodeForm::default() };
    Address(format!("{}{}", below(name, &format!("/znodes/{}", deed.key())), query::of(&form)))
}

/// A search below a znode.
pub fn find_znodes(name: &EnsembleName, query: &FindQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes/find"), query::of(query)))
}

/// How much the branches below a znode hold.
pub fn znode_usage(name: &EnsembleName, query: &UsageQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes/usage"), query::of(query)))
}

/// Where a bookmark is set or removed.
pub fn bookmark_znode(name: &EnsembleName) -> Address {
    Address(below(name, "/znodes/bookmark"))
}

/// Two trees beside each other.
pub fn compare_znodes(name: &EnsembleName, query: &CompareQuery) -> Address {
    Address(format!("{}{}", below(name, "/znodes/compare"), query::of(query)))
}

/// Znodes from a file, and where that goes.
pub fn import_znodes(name: &EnsembleName) -> Address {
    Address(below(name, "/znodes/import"))
}

/// Where znodes are written from one tree into the other.
pub fn carry_znodes(name: &EnsembleName) -> Address {
    Address(below(name, "/znodes/carry"))
}

/// Where a change of a znode is undone.
pub fn undo_znode_change(name: &EnsembleName, number: i64) -> Address {
    Address(below(name, &format!("/znodes/undo/{number}")))
}

/// A znode's bytes as a file.
pub fn znode_data(name: &EnsembleName, path: &str) -> Address {
    znode_file(name, "/znode/data", path)
}

/// A znode with everything below it as a file.
pub fn export_znodes(name: &EnsembleName, path: &str) -> Address {
    znode_file(name, "/znode/export", path)
}

fn znode_file(name: &EnsembleName, end: &str, path: &str) -> Address {
    let query = ZnodeQuery { path: path.to_owned(), ..ZnodeQuery::default() };
    Address(format!("/api/v1{}{}", below(name, end), query::of(&query)))
}
