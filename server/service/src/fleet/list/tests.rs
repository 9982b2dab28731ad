use menagerie_i18n::Messages;
use menagerie_model::ensemble::finding::Finding;
use menagerie_model::{IntoEnumIterator, Maintenance};
use menagerie_state::example::{StatusBuilder, status};

use super::*;

fn fleet_page(examples: Vec<StatusBuilder>, query: FleetQuery) -> FleetPage {
    let statuses: Vec<_> = examples.into_iter().map(|example| Arc::new(example.status())).collect();
    page(&statuses, &query, Some(&HashMap::new()), vec![], Timestamp::from_ms(0))
}

fn names(page: &FleetPage) -> Vec<&str> {
    page.rows.iter().map(|row| row.name.name.as_str()).collect()
}

fn query_with(change: impl FnOnce(&mut FleetQuery)) -> FleetQuery {
    let mut query = FleetQuery::default();
    change(&mut query);
    query
}

#[test]
fn default_order_is_worst_first_then_by_name() {
    let page = fleet_page(
        vec![status("b"), status("a"), status("c").health(Health::NoQuorum)],
        FleetQuery::default(),
    );
    assert_eq!(names(&page), ["c", "a", "b"]);
    assert_eq!(
        (page.tally.all, page.tally.count(Health::NoQuorum), page.tally.count(Health::Healthy)),
        (3, 1, 2)
    );
}

#[test]
fn unhealthy_row_shows_two_worst_findings_per_language() {
    let findings = vec![
        Finding::NoLeader,
        Finding::SingleMember,
        Finding::MemberLags { myid: 2, behind: 7 },
        Finding::NoLeader,
    ];
    let reason = |health| {
        let unhealthy =
            EnsembleStatus { findings: findings.clone(), ..status("a").health(health).status() };
        page(&[Arc::new(unhealthy)], &FleetQuery::default(), None, vec![], Timestamp::from_ms(0))
            .rows
            .remove(0)
            .summary
    };
    for language in Language::iter() {
        let facts = Messages::for_language(language)
            .finding
            .join_facts(&[&findings[0], &findings[2]], Timestamp::from_ms(0));
        assert_eq!(language.select(&reason(Health::NoQuorum)), &facts);
    }
    assert_eq!(reason(Health::Healthy), ["", ""]);
}

#[test]
fn search_needs_all_terms_in_name_namespace_pod_or_node() {
    let all = || vec![status("orders"), status("search").namespace("shop").on_node("worker-7")];
    for (q, expected) in [
        ("ORD", vec!["orders"]),
        ("shop", vec!["search"]),
        ("orders-2", vec!["orders"]),
        ("worker-7 search", vec!["search"]),
        ("worker-7 orders", vec![]),
    ] {
        assert_eq!(
            names(&fleet_page(all(), query_with(|query| query.q = q.into()))),
            expected,
            "{q}"
        );
    }
}

#[test]
fn filters_narrow_rows_but_not_totals() {
    let page = fleet_page(
        vec![status("a").cluster("beta"), status("b").version("3.7.2"), status("c")],
        query_with(|query| query.version = "3.7.2".into()),
    );
    assert_eq!(names(&page), ["b"]);
    assert_eq!((page.matched, page.tally.all), (1, 3));
    assert_eq!(
        page.facets.versions.iter().map(|c| (c.value.as_str(), c.count)).collect::<Vec<_>>(),
        [("3.7.2", 1), ("3.9.4", 2)]
    );
}

#[test]
fn invalid_query_values_are_ignored() {
    let junk = FleetQuery {
        health: "purple".into(),
        driver: "bus".into(),
        size: "three".into(),
        operation: "walking".into(),
        sort: "'; drop table".into(),
        dir: "sideways".into(),
        page: "-7".into(),
        ..FleetQuery::default()
    };
    let page = fleet_page(vec![status("a"), status("b")], junk);
    assert_eq!((names(&page), page.page), (vec!["a", "b"], 1));
}

#[test]
fn unknown_values_sort_last_in_both_directions() {
    let all = || {
        vec![
            status("none").znodes(None),
            status("few").znodes(Some(5)),
            status("many").znodes(Some(500)),
        ]
    };
    for (dir, order) in [
        ("", ["many", "few", "none"]),
        ("desc", ["many", "few", "none"]),
        ("asc", ["few", "many", "none"]),
    ] {
        let query = query_with(|query| (query.sort, query.dir) = ("znodes".into(), dir.into()));
        assert_eq!(names(&fleet_page(all(), query)), order, "{dir}");
    }
}

#[test]
fn pagination_has_100_rows_and_clamps_to_last_page() {
    let all = || (0..1010).map(|n| status(&format!("zk-{n:04}"))).collect::<Vec<_>>();
    let second = fleet_page(all(), query_with(|query| query.page = "2".into()));
    assert_eq!((second.rows.len(), second.matched, names(&second)[0]), (100, 1010, "zk-0100"));
    let beyond = fleet_page(all(), query_with(|query| query.page = "99".into()));
    assert_eq!((beyond.rows.len(), beyond.page), (10, 11));
}

#[test]
fn search_without_match_suggests_only_similar_name() {
    let near = fleet_page(
        vec![status("zk-orders"), status("zk-search")],
        query_with(|query| query.q = "zk-oders".into()),
    );
    assert_eq!(near.nearest.map(|name| name.name), Some("zk-orders".into()));
    let far = fleet_page(vec![status("zk-orders")], query_with(|query| query.q = "qqqqqq".into()));
    assert_eq!((far.matched, far.nearest), (0, None));
}

#[test]
fn versions_sort_numerically_newest_first() {
    let query = query_with(|query| query.sort = "version".into());
    let page = fleet_page(
        vec![
            status("old").version("3.4.14"),
            status("new").version("3.10.0"),
            status("mid").version("3.9.4"),
        ],
        query,
    );
    assert_eq!(names(&page), ["new", "mid", "old"]);
}

#[test]
fn fault_tolerance_is_absent_when_health_is_unknown() {
    let page =
        fleet_page(vec![status("a").health(Health::Unknown), status("b")], FleetQuery::default());
    assert_eq!(page.rows.iter().map(|row| row.survives).collect::<Vec<_>>(), [None, Some(1)]);
}

#[test]
fn page_without_postgres_marks_operations_unknown() {
    let page = page(
        &[Arc::new(status("a").status())],
        &FleetQuery::default(),
        None,
        vec![],
        Timestamp::from_ms(0),
    );
    assert!(page.operations_unknown);
    assert_eq!(page.rows.len(), 1);
}

#[test]
fn maintenance_counts_as_changing_not_unhealthy() {
    let all = || {
        vec![
            status("lost").health(Health::NoQuorum),
            status("new").health(Health::NoQuorum).maintenance(Maintenance::Creating),
            status("well"),
        ]
    };
    let page = fleet_page(all(), FleetQuery::default());
    assert_eq!(names(&page), ["lost", "new", "well"]);
    assert_eq!(
        (page.tally.count(Health::NoQuorum), page.tally.changing, page.tally.in_maintenance()),
        (1, 1, 1)
    );
    assert_eq!(
        names(&fleet_page(all(), query_with(|query| query.health = "no_quorum".into()))),
        ["lost"],
        "the rows match the tile's count"
    );
    assert_eq!(
        names(&fleet_page(all(), query_with(|query| query.operation = "running".into()))),
        ["new"]
    );
    let all: Vec<_> = all().into_iter().map(|status| Arc::new(status.status())).collect();
    let query = query_with(|query| query.health = "no_quorum".into());
    assert_eq!(rows_after(all.iter(), &query, None, None, 9).1, 2, "REST filters by health alone");
}
