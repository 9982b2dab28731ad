use super::*;

fn path(n: usize) -> ZnodePath {
    ZnodePath::parse(&format!("/n{n}")).unwrap()
}

fn batch_sizes(writes: &[Write]) -> Vec<usize> {
    split_batches(writes, usize::MAX).iter().map(|batch| batch.len()).collect()
}

#[test]
fn batches_are_filled_to_the_write_limit() {
    let delete = |n| Write::Delete { path: path(n), version: 0, czxid: None };
    assert_eq!(batch_sizes(&[]), [0usize; 0]);
    assert_eq!(batch_sizes(&(0..1_000).map(delete).collect::<Vec<_>>()), [1_000]);
    assert_eq!(batch_sizes(&(0..2_500).map(delete).collect::<Vec<_>>()), [1_000, 1_000, 500]);
}

#[test]
fn large_data_and_acls_split_batches() {
    let set = |n| Write::Set {
        path: path(n),
        data: Some(vec![0; 400_000]),
        version: 0,
        czxid: None,
        final_version: None,
    };
    let acl = |n| Write::Acl { path: path(n), acl: [].into(), version: 0, czxid: None };
    assert_eq!(batch_sizes(&[set(1), set(2), set(3), set(4), set(5)]), [2, 2, 1]);
    assert_eq!(batch_sizes(&[set(1), acl(2), acl(3), set(4), set(5)]), [1, 1, 1, 2]);
}

#[test]
fn write_round_trips_through_json() {
    let write = Write::Create {
        path: path(1),
        data: Some(vec![0, 255]),
        acl: vec!["world:anyone:r".parse().unwrap()],
        mode: ZnodeMode::Persistent,
        ttl_s: None,
        sequence: None,
        final_version: None,
    };
    assert_eq!(
        serde_json::from_str::<Write>(&serde_json::to_string(&write).unwrap()).unwrap(),
        write
    );
}
