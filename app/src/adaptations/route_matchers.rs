//! Path matchers for the router.

use leptos_router::{
    ParamSegment, PartialPathMatch, PathSegment, PossibleRouteMatch, StaticSegment, WildcardSegment,
};
use menagerie_routes as routes;

/// The base path. URLs in the browser start with it, but those that reach the server don't.
#[derive(Clone, Copy, Debug)]
pub struct Base;

impl PossibleRouteMatch for Base {
    fn optional(&self) -> bool {
        false
    }

    fn test<'a>(&self, path: &'a str) -> Option<PartialPathMatch<'a>> {
        let (base, rest) = routes::split_base(path);
        Some(PartialPathMatch::new(rest, Vec::new(), base))
    }

    fn generate_path(&self, _path: &mut Vec<PathSegment>) {}
}

/// A route pattern. Segments that start with a colon are parameters, and one that starts with a
/// star takes the rest of the path.
#[derive(Clone, Copy, Debug)]
pub struct Pattern(pub &'static str);

impl Pattern {
    fn segments(self) -> impl Iterator<Item = &'static str> {
        self.0.split('/').filter(|segment| !segment.is_empty())
    }
}

impl PossibleRouteMatch for Pattern {
    fn optional(&self) -> bool {
        false
    }

    fn test<'a>(&self, path: &'a str) -> Option<PartialPathMatch<'a>> {
        let mut rest = path;
        let mut params = Vec::new();
        for segment in self.segments() {
            let matched = match segment.split_at_checked(1) {
                Some((":", name)) => ParamSegment(name).test(rest)?,
                Some(("*", name)) => WildcardSegment(name).test(rest)?,
                _ => StaticSegment(segment).test(rest)?,
            };
            rest = matched.remaining();
            params.extend(matched.params());
        }
        Some(PartialPathMatch::new(rest, params, path.strip_suffix(rest)?))
    }

    fn generate_path(&self, path: &mut Vec<PathSegment>) {
        let to_segment = |segment: &'static str| match segment.split_at_checked(1) {
            Some((":", name)) => PathSegment::Param(name.into()),
            Some(("*", name)) => PathSegment::Splat(name.into()),
            _ => PathSegment::Static(segment.into()),
        };
        path.extend(self.segments().map(to_segment));
    }
}
