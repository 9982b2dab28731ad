//! Keeps circles out of the imports between this crate's top-level modules.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use proc_macro2::{Delimiter, TokenStream, TokenTree};

type Graph = BTreeMap<String, BTreeSet<String>>;

/// Returns a file's code, without its comments and its tests.
fn code(path: &Path) -> Vec<TokenTree> {
    let source = fs::read_to_string(path).unwrap();
    let source = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let lines: Vec<_> =
        source.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    lines.join("\n").parse::<TokenStream>().unwrap().into_iter().collect()
}

/// Returns the first name of each path in a use tree.
fn first_names(tree: &TokenTree) -> Vec<String> {
    let TokenTree::Group(group) = tree else { return vec![tree.to_string()] };
    let tokens = Vec::from_iter(group.stream());
    tokens
        .split(|token| token.to_string() == ",")
        .filter_map(|path| path.first())
        .flat_map(first_names)
        .collect()
}

/// Collects the names that paths take from the crate's root, in a module that is `depth` levels
/// below it.
fn root_names(tokens: &[TokenTree], depth: usize, names: &mut BTreeSet<String>) {
    let text: Vec<_> = tokens
        .iter()
        .map(
            |token| {
                if let TokenTree::Ident(name) = token { name.to_string() } else { String::new() }
            },
        )
        .collect();
    for (index, token) in tokens.iter().enumerate() {
        let supers = text[index..].iter().step_by(3).take_while(|name| *name == "super").count();
        let skipped = if text[index] == "crate" { 3 } else { 3 * supers };
        if (text[index] == "crate" || supers == depth)
            && matches!(tokens.get(index + 1), Some(TokenTree::Punct(_)))
        {
            names.extend(tokens.get(index + skipped).into_iter().flat_map(first_names));
        }
        if let TokenTree::Group(group) = token {
            root_names(&Vec::from_iter(group.stream()), depth, names);
        }
    }
}

fn names_below(path: &Path, depth: usize, names: &mut BTreeSet<String>) {
    if path.is_dir() && !path.ends_with("tests") {
        fs::read_dir(path)
            .unwrap()
            .for_each(|entry| names_below(&entry.unwrap().path(), depth + 1, names));
    } else if path.extension().is_some_and(|extension| extension == "rs")
        && !path.ends_with("tests.rs")
    {
        root_names(&code(path), depth, names);
    }
}

/// Returns the module that declares each name that the root re-exports.
fn reexports(root: &Path) -> BTreeMap<String, String> {
    let is_use_tree = |token: &TokenTree| {
        matches!(
            token,
            TokenTree::Group(group) if group.delimiter() == Delimiter::Brace
        )
    };
    let Some(TokenTree::Group(tree)) = code(&root.join("lib.rs")).into_iter().find(is_use_tree)
    else {
        panic!("no re-exports")
    };
    let tokens = Vec::from_iter(tree.stream());
    let mut modules = BTreeMap::new();
    for path in tokens.split(|token| token.to_string() == ",").filter(|path| !path.is_empty()) {
        let text = TokenStream::from_iter(path.to_vec()).to_string();
        let types = text
            .split(|c: char| !c.is_alphanumeric())
            .filter(|name| name.starts_with(char::is_uppercase));
        modules.extend(types.map(|name| (name.to_owned(), path[0].to_string())));
    }
    modules
}

fn imports() -> Graph {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let reexports = reexports(&root);
    let mut graph = Graph::new();
    for path in fs::read_dir(&root)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| !path.ends_with("lib.rs"))
    {
        let module = path.file_stem().unwrap().to_str().unwrap().to_owned();
        let mut names = BTreeSet::new();
        names_below(&path, 1, &mut names);
        let used = names
            .into_iter()
            .map(|name| reexports.get(&name).cloned().unwrap_or(name))
            .filter(|name| *name != module);
        graph.entry(module.clone()).or_default().extend(used);
    }
    graph
}

/// Removes the modules that are part of no circle, nor lead from one to another.
fn circles(mut graph: Graph) -> Graph {
    loop {
        let before = graph.clone();
        graph.values_mut().for_each(|used| used.retain(|module| before.contains_key(module)));
        graph.retain(|module, used| {
            !used.is_empty() && before.values().any(|used| used.contains(module))
        });
        if graph == before {
            return graph;
        }
    }
}

#[test]
fn modules_import_each_other_in_one_direction() {
    assert_eq!(circles(imports()), Graph::new());
}

#[test]
fn import_of_the_errors_by_a_subject_is_a_circle() {
    let mut graph = imports();
    graph.get_mut("ensemble").unwrap().insert("error".into());
    assert!(circles(graph).contains_key("actions"));
}
