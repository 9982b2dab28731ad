//! The trees that are measured, and their files.

use std::{
    fs::File,
    io::{BufRead, BufReader, BufWriter, Write},
    path::Path,
};

use clap::ValueEnum;
use serde::{Deserialize, Serialize};

use crate::BenchResult;

pub const ROOT: &str = "/bulk";
pub const COPY: &str = "/copy";
pub const DATA_BYTES: usize = 100;
const BUSHY_CHILDREN: usize = 8;
const DEEP_LEVELS: usize = 100;

#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Shape {
    /// One parent has all the others.
    Wide,
    /// Each parent has eight children.
    Bushy,
    /// Chains of 100 znodes.
    Deep,
}

/// A line of an export. Its path is at or below [`ROOT`], wherever the tree is.
#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Record {
    pub path: String,
    pub text: String,
    pub acl: Vec<String>,
}

impl Record {
    /// Returns its path in the tree at `top`.
    pub fn path_in(&self, top: &str) -> String {
        self.path.replacen(ROOT, top, 1)
    }
}

/// Returns a tree that is sorted, and so has parents first. Neighbours differ in data and ACL.
pub fn generate(shape: Shape, znodes: usize, data_bytes: usize) -> Vec<Record> {
    let mut tree: Vec<Record> = Vec::with_capacity(znodes);
    for index in 0..znodes {
        let path = match (index.checked_sub(1), shape) {
            (None, _) => ROOT.to_owned(),
            (Some(previous), Shape::Bushy) => {
                format!("{}/n{index:07}", tree[previous / BUSHY_CHILDREN].path)
            }
            (Some(previous), Shape::Deep) if !previous.is_multiple_of(DEEP_LEVELS) => {
                format!("{}/d", tree[previous].path)
            }
            (Some(_), Shape::Wide | Shape::Deep) => format!("{ROOT}/n{index:07}"),
        };
        let random: Vec<u8> = (0..data_bytes / 2).map(|_| rand::random()).collect();
        let acl = vec![format!("ip:10.0.0.{}:r", 1 + index % 3), "world:anyone:cdrwa".to_owned()];
        tree.push(Record { path, text: hex::encode(random), acl });
    }
    tree.sort();
    tree
}

pub fn write_file(file: &Path, tree: &[Record]) -> BenchResult {
    let mut writer = BufWriter::new(File::create(file)?);
    for record in tree {
        serde_json::to_writer(&mut writer, record)?;
        writer.write_all(b"\n")?;
    }
    Ok(writer.flush()?)
}

pub fn read_file(file: &Path) -> BenchResult<Vec<Record>> {
    let mut tree = Vec::new();
    for line in BufReader::new(File::open(file)?).lines() {
        tree.push(serde_json::from_str(&line?)?);
    }
    Ok(tree)
}
