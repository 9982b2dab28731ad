//! Deduplicates values and identifies each by an index.

use std::{
    collections::{HashMap, hash_map::Entry},
    hash::Hash,
    ops::Index,
};

pub struct Ids<T> {
    all: Vec<T>,
    known: HashMap<T, usize>,
}

impl<T: Clone + Eq + Hash> Ids<T> {
    pub fn new() -> Self {
        Self { all: Vec::new(), known: HashMap::new() }
    }

    pub fn of(&mut self, thing: T) -> usize {
        match self.known.entry(thing) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(new) => {
                self.all.push(new.key().clone());
                *new.insert(self.all.len() - 1)
            }
        }
    }

    pub fn iter(&self) -> std::slice::Iter<'_, T> {
        self.all.iter()
    }

    pub fn len(&self) -> usize {
        self.all.len()
    }
}

impl<T> Index<usize> for Ids<T> {
    type Output = T;

    fn index(&self, id: usize) -> &T {
        &self.all[id]
    }
}
