//! Deduplicates values and identifies each by an index.

use std::{
    collections::{HashMap, hash_map::Entry},
    hash::Hash,
    ops::Index,
};

pub struct Interner<T> {
    values: Vec<T>,
    ids: HashMap<T, usize>,
}

impl<T: Clone + Eq + Hash> Interner<T> {
    pub fn new() -> Self {
        Self { values: Vec::new(), ids: HashMap::new() }
    }

    pub fn intern(&mut self, value: T) -> usize {
        match self.ids.entry(value) {
            Entry::Occupied(entry) => *entry.get(),
            Entry::Vacant(vacant) => {
                self.values.push(vacant.key().clone());
                *vacant.insert(self.values.len() - 1)
            }
        }
    }

    pub fn iter(&self) -> std::slice::Iter<'_, T> {
        self.values.iter()
    }

    pub fn len(&self) -> usize {
        self.values.len()
    }
}

impl<T> Index<usize> for Interner<T> {
    type Output = T;

    fn index(&self, id: usize) -> &T {
        &self.values[id]
    }
}
