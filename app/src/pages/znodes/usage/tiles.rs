//! The squarified treemap layout of Bruls, Huizing and van Wijk: tiles are added to a row along the
//! shorter side as long as that makes them more square.

/// A rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tile {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

/// Divides `free` into one tile per size. Sizes must be positive, and give the best result in
/// descending order.
pub fn squarify(mut sizes: &[f64], mut free: Tile) -> Vec<Tile> {
    let mut tiles = Vec::with_capacity(sizes.len());
    while !sizes.is_empty() {
        let total = sizes.iter().sum::<f64>();
        let short = free.width.min(free.height);
        let long = free.width.max(free.height);
        let worst_ratio = |row: &[f64]| {
            let sum: f64 = row.iter().sum();
            row.iter()
                .map(|size| (short * size / sum) / (long * sum / total))
                .map(|ratio| ratio.max(1.0 / ratio))
                .fold(1.0, f64::max)
        };
        let (row, rest) = sizes.split_at(
            (1..sizes.len())
                .find(|&n| worst_ratio(&sizes[..=n]) > worst_ratio(&sizes[..n]))
                .unwrap_or(sizes.len()),
        );
        let sum: f64 = row.iter().sum();
        let is_column = free.width >= free.height;
        let mut strip = free.cut(long * sum / total, is_column);
        tiles.extend(row.iter().map(|size| strip.cut(short * size / sum, !is_column)));
        sizes = rest;
    }
    tiles
}

impl Tile {
    /// Cuts a strip of `length` off the left side or the top, and returns it.
    fn cut(&mut self, length: f64, from_left: bool) -> Self {
        let original = *self;
        if from_left {
            self.x += length;
            self.width -= length;
            Self { width: length, ..original }
        } else {
            self.y += length;
            self.height -= length;
            Self { height: length, ..original }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const AREA: Tile = Tile { x: 0.0, y: 0.0, width: 6.0, height: 4.0 };

    #[test]
    fn tiles_are_proportional_and_disjoint() {
        let overlap = |a: &Tile, b: &Tile| {
            ((a.x + a.width).min(b.x + b.width) - a.x.max(b.x)).max(0.0)
                * ((a.y + a.height).min(b.y + b.height) - a.y.max(b.y)).max(0.0)
        };
        for sizes in [vec![5.0], vec![1e9, 1.0, 1.0], (1..90).map(|n| 1.0 / f64::from(n)).collect()]
        {
            let tiles = squarify(&sizes, AREA);
            for (index, size) in sizes.iter().enumerate() {
                assert!(
                    (overlap(&tiles[index], &AREA) - 24.0 * size / sizes.iter().sum::<f64>()).abs()
                        < 1e-9
                );
                assert!(tiles[..index].iter().all(|other| overlap(&tiles[index], other) < 1e-9));
            }
        }
    }

    #[test]
    fn equal_sizes_become_squares() {
        assert!(
            squarify(&[1.0; 6], AREA).iter().all(|tile| (tile.width, tile.height) == (2.0, 2.0))
        );
    }
}
