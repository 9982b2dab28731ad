//! Selects the children that represent their siblings. Does no I/O.

use std::{
    collections::BinaryHeap,
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
};

use menagerie_model::znode::ZnodePath;

use crate::name_list::NameSink;

/// A znode in the sample.
#[derive(Clone)]
pub struct Sampled {
    pub path: ZnodePath,
    /// The number of znodes in the tree that this one represents.
    pub weight: f64,
    /// The index of the root's child that contains this znode. `None` until that child is counted.
    pub branch: Option<usize>,
}

impl Sampled {
    pub fn root(path: &ZnodePath) -> Self {
        Self { path: path.clone(), weight: 1.0, branch: None }
    }
}

/// A sample of one parent's children, selected by path hash. Naming patterns can't bias it, and an unchanged tree always gives the same
/// estimate.
pub struct Sampler {
    pub parent: Sampled,
    /// The total number of children.
    pub children: u64,
    /// The total length of the children's names.
    pub name_bytes: u64,
    max_chosen: usize,
    chosen: BinaryHeap<(u64, String)>,
}

impl Sampler {
    pub fn new(parent: &Sampled, max_chosen: usize) -> Self {
        Self { parent: parent.clone(), children: 0, name_bytes: 0, max_chosen, chosen: BinaryHeap::new() }
    }

    pub fn into_sample(self) -> impl Iterator<Item = Sampled> {
        let Sampled { path, weight, branch } = self.parent;
        let weight = weight * (self.children as f64 / self.chosen.len() as f64);
        self.chosen.into_sorted_vec().into_iter().map(move |(_, name)| Sampled { path: path.child(&name), weight, branch })
    }
}

impl NameSink for Sampler {
    fn add(&mut self, name: &str) {
        self.children += 1;
        self.name_bytes += name.len() as u64;
        let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one((&self.parent.path, name));
        if self.chosen.len() < self.max_chosen {
            self.chosen.push((hash, name.to_owned()));
        } else if let Some(mut highest) = self.chosen.peek_mut().filter(|highest| hash < highest.0) {
            *highest = (hash, name.to_owned());
        }
    }
}

/// Returns the maximum number of children to sample per parent. Parents with few children contribute all of them, and the others share the
/// rest of `budget`.
pub fn quota(mut children: Vec<usize>, level: usize) -> usize {
    children.sort_unstable();
    let mut left = level;
    for (index, own) in children.iter().enumerate() {
        let share = left / (children.len() - index);
        if *own > share {
            return share.max(1);
        }
        left -= own;
    }
    level
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wide_parents_share_remaining_budget() {
        assert_eq!([quota(vec![3, 5], 100), quota(vec![900, 10, 300], 100), quota(vec![2; 200], 100)], [100, 45, 1]);
    }

    #[test]
    fn sample_is_unbiased_by_name_order_or_pattern() {
        let mut names: Vec<String> = (0..20_000).map(|n| format!("item-{n:05}")).collect();
        let sample_of = |names: &[String]| {
            let mut sampler = Sampler::new(&Sampled::root(&ZnodePath::root()), 2_000);
            names.iter().for_each(|name| sampler.add(name));
            sampler.into_sample()
        };
        let sample: Vec<Sampled> = sample_of(&names).collect();
        assert_eq!(sample.iter().map(|znode| znode.weight).sum::<f64>(), 20_000.0);
        let tenths: f64 = sample.iter().filter(|znode| znode.path.as_str().ends_with('0')).map(|znode| znode.weight).sum();
        assert!((1_500.0..2_500.0).contains(&tenths), "{tenths}");
        names.reverse();
        assert!(sample_of(&names).zip(&sample).all(|(again, first)| again.path == first.path));
    }
}
