//! Selects the children that represent their siblings. Does no I/O.

use std::{
    collections::BinaryHeap,
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
};

use menagerie_model::znodes::ZnodePath;

use crate::name_list::NameSink;

/// A znode in the sample.
#[derive(Clone)]
pub struct SampledZnode {
    pub path: ZnodePath,
    /// The number of znodes in the tree that this one represents.
    pub weight: f64,
    /// The index of the root's child that contains this znode. `None` until that child is counted.
    pub branch: Option<usize>,
}

impl SampledZnode {
    pub fn root(path: &ZnodePath) -> Self {
        Self { path: path.clone(), weight: 1.0, branch: None }
    }
}

/// A sample of one parent's children, selected by path hash. Naming patterns can't bias it, and an
/// unchanged tree always gives the same estimate.
pub struct Sampler {
    pub parent: SampledZnode,
    /// The total number of children.
    pub children: u64,
    /// The total length of the children's names.
    pub name_bytes: u64,
    max_samples: usize,
    samples: BinaryHeap<(u64, String)>,
}

impl Sampler {
    pub fn new(parent: &SampledZnode, max_samples: usize) -> Self {
        Self {
            parent: parent.clone(),
            children: 0,
            name_bytes: 0,
            max_samples,
            samples: BinaryHeap::new(),
        }
    }

    pub fn into_sample(self) -> impl Iterator<Item = SampledZnode> {
        let SampledZnode { path, weight, branch } = self.parent;
        let weight = weight * (self.children as f64 / self.samples.len() as f64);
        self.samples.into_sorted_vec().into_iter().map(move |(_, name)| SampledZnode {
            path: path.child(&name),
            weight,
            branch,
        })
    }
}

impl NameSink for Sampler {
    fn add(&mut self, name: &str) {
        self.children += 1;
        self.name_bytes += name.len() as u64;
        let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one((&self.parent.path, name));
        if self.samples.len() < self.max_samples {
            self.samples.push((hash, name.to_owned()));
        } else if let Some(mut highest) = self.samples.peek_mut().filter(|highest| hash < highest.0)
        {
            *highest = (hash, name.to_owned());
        }
    }
}

/// Returns the maximum number of children to sample per parent. Parents with few children
/// contribute all of them, and the others share the rest of `budget`.
pub fn per_parent_limit(mut children: Vec<usize>, budget: usize) -> usize {
    children.sort_unstable();
    let mut remaining = budget;
    for (index, count) in children.iter().enumerate() {
        let share = remaining / (children.len() - index);
        if *count > share {
            return share.max(1);
        }
        remaining -= count;
    }
    budget
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wide_parents_share_remaining_budget() {
        assert_eq!(
            [
                per_parent_limit(vec![3, 5], 100),
                per_parent_limit(vec![900, 10, 300], 100),
                per_parent_limit(vec![2; 200], 100)
            ],
            [100, 45, 1]
        );
    }

    #[test]
    fn sample_is_unbiased_by_name_order_or_pattern() {
        let mut names: Vec<String> = (0..20_000).map(|n| format!("item-{n:05}")).collect();
        let sample_of = |names: &[String]| {
            let mut sampler = Sampler::new(&SampledZnode::root(&ZnodePath::root()), 2_000);
            names.iter().for_each(|name| sampler.add(name));
            sampler.into_sample()
        };
        let sample: Vec<SampledZnode> = sample_of(&names).collect();
        assert_eq!(sample.iter().map(|znode| znode.weight).sum::<f64>(), 20_000.0);
        let tenths: f64 = sample
            .iter()
            .filter(|znode| znode.path.as_str().ends_with('0'))
            .map(|znode| znode.weight)
            .sum();
        assert!((1_500.0..2_500.0).contains(&tenths), "{tenths}");
        names.reverse();
        assert!(sample_of(&names).zip(&sample).all(|(second, first)| second.path == first.path));
    }
}
