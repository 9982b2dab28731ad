//! Each action with each of its parameters, and the roles that it takes.

use Level::{Admin, AdminOfCluster, Operator, TemporaryAdmin};
use menagerie_model::{
    EnsembleName,
    actions::{ActionKind, intent::Intent},
};
use serde_json::{Value, from_value, json};

/// An account's roles. Each level can do all that the earlier ones can, and every level views
/// everything.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Viewer,
    /// In the ensemble's namespace, like the next two.
    Operator,
    TemporaryAdmin,
    Admin,
    AdminOfCluster,
}

pub struct Case {
    /// The lowest level that may make the change.
    pub needs: Level,
    /// The REST body, without the reason.
    pub body: Value,
    /// The intent that a request stores.
    pub intent: Intent,
}

pub fn cases(namespace: &str) -> Vec<Case> {
    ActionKind::ON_MEMBERS.into_iter().flat_map(|action| cases_of(action, namespace)).collect()
}

fn cases_of(action: ActionKind, namespace: &str) -> Vec<Case> {
    let case = |needs, body, parameters| new_case(action, needs, body, parameters);
    match action {
        ActionKind::Data(_) => unreachable!("it has no plan page, and its own routes"),
        ActionKind::Create => creations(namespace),
        ActionKind::Scale => vec![
            case(Operator, json!({"members": 3}), json!({"to": 3})),
            case(
                Operator,
                json!({"members": 3, "observers": 1}),
                json!({"action": "scale_with_observers", "to": 3, "observers": 1}),
            ),
        ],
        ActionKind::Restart => vec![
            case(Operator, json!({"by": "owner"}), json!({"by": "owner"})),
            case(Operator, json!({"member": 1}), json!({"action": "restart_member", "myid": 1})),
        ],
        ActionKind::Delete => {
            vec![case(Operator, json!({"volumes": true}), json!({"volumes": true}))]
        }
        ActionKind::Upgrade => vec![case(
            Operator,
            json!({"version": "3.9.5"}),
            json!({"version": "3.9.5", "image": ""}),
        )],
        ActionKind::Configure => vec![case(
            Operator,
            json!({"settings": {"syncLimit": 7}, "later": true}),
            json!({"changes": [{"key": "syncLimit", "after": "7"}], "later": true}),
        )],
        ActionKind::PodTemplate => {
            vec![case(
                Operator,
                json!({"fields": {"cpu": "30m"}}),
                json!({"changes": [{"key": "cpu", "after": "30m"}]}),
            )]
        }
        ActionKind::Stop | ActionKind::Start | ActionKind::Repair | ActionKind::UndoAdoption => {
            vec![case(Operator, json!({}), json!({}))]
        }
        ActionKind::Replace => vec![case(Operator, json!({"member": 1}), json!({"myid": 1}))],
        ActionKind::ExpandVolumes => {
            vec![case(
                Operator,
                json!({"storage": "1Gi", "log": true}),
                json!({"volume": "log", "storage": "1Gi"}),
            )]
        }
        ActionKind::Adopt => vec![case(TemporaryAdmin, json!({}), json!({}))],
        // The ensemble has neither TLS nor SASL, so nothing can be turned off. `SecurityChange`'s
        // unit tests cover that.
        ActionKind::Security => vec![
            case(
                TemporaryAdmin,
                json!({
                    "tls": "menagerie",
                    "plaintext": false,
                    "memberSasl": true,
                    "requireSasl": true,
                }),
                json!({
                    "tls": {"on": "menagerie"},
                    "allows_plaintext": false,
                    "member_sasl": true,
                    "requires_sasl": true,
                }),
            ),
            case(
                TemporaryAdmin,
                json!({"removeUsers": ["app"], "rotate": ["super"], "retire": ["super"]}),
                json!({"remove_users": ["app"], "rotate": ["super"], "retire": ["super"]}),
            ),
            case(Admin, json!({"addUsers": ["app"]}), json!({"add_users": ["app"]})),
            case(Admin, json!({"tls": "secret/own"}), json!({"tls": {"on": {"secret": "own"}}})),
        ],
        ActionKind::Restore => {
            let restore = |needs, namespace: &str| {
                let source = EnsembleName::new("test", namespace, "zk");
                case(
                    needs,
                    json!({"source": source.to_string(), "time": "2027-01-01"}),
                    json!({"source": source, "at": 0}),
                )
            };
            let source = EnsembleName::new("test", "elsewhere", "zk");
            let body = json!({"source": source.to_string(), "time": "0x7", "backup": "2027-01-01"});
            let to_zxid = case(AdminOfCluster, body, json!({"source": source, "at": 0, "zxid": 7}));
            vec![restore(TemporaryAdmin, namespace), restore(AdminOfCluster, "elsewhere"), to_zxid]
        }
        ActionKind::Recover => {
            vec![case(TemporaryAdmin, json!({"lost": [1]}), json!({"lost": [1]}))]
        }
    }
}

fn creations(namespace: &str) -> Vec<Case> {
    let case = |needs, body, parameters| {
        let required = json!({
            "cluster": "test",
            "namespace": namespace,
            "name": "new",
            "members": 1,
            "version": "3.9.7",
        });
        let spec = json!({
            "members": 1,
            "version": "3.9.7",
            "image": "docker.io/local/zookeeper:3.9.7",
            "cpu": "20m",
            "memory": "256Mi",
            "heap_mb": 96,
            "storage": "100Mi",
        });
        new_case(ActionKind::Create, needs, merge(required, body), merge(spec, parameters))
    };
    let sizes = json!({
        "driver": "stateful_set",
        "preset": "development",
        "observers": 1,
        "cpu": "20m",
        "memory": "256Mi",
        "heapMb": 96,
        "storage": "100Mi",
        "storageClass": null,
        "volumes": "retain",
        "networkPolicy": false,
    });
    let pods = json!({
        "labels": "team=a",
        "annotations": "note=a",
        "nodeSelector": "",
        "tolerations": "",
        "antiAffinity": "",
        "nodeAffinity": "",
        "zoneSpread": "",
        "logLevel": "",
        "logFormat": "",
        "jvmOptions": "",
        "cpuLimit": "1",
        "imagePullSecrets": "registry",
        "priorityClass": "",
        "serviceAccount": "",
        "readOnlyRoot": "on",
    });
    let features = json!({
        "settings": "syncLimit=7",
        "metrics": true,
        "tls": "menagerie",
        "plaintext": false,
        "memberSasl": true,
    });
    let tls = |source| {
        json!({
            "tls": {
                "certificates": {"current": source},
                "members": "required",
                "allows_plaintext": false,
            },
        })
    };
    let own_ca = tls(json!({"secret": "own"}));
    let users = json!({"users": {"app": {"current": 1}}});
    vec![
        case(
            Operator,
            merge(merge(sizes, pods), merge(features, json!({"takeOver": true}))),
            json!({"takes_over": true, "observers": 1, "security": tls(json!("menagerie"))}),
        ),
        case(
            Operator,
            json!({"addUsers": "app", "requireSasl": true, "tls": "secret/own"}),
            json!({"security": merge(users.clone(), own_ca.clone())}),
        ),
        case(
            Admin,
            json!({"takeOver": true, "addUsers": "app"}),
            json!({"takes_over": true, "security": users}),
        ),
        case(
            Admin,
            json!({"takeOver": true, "tls": "secret/own"}),
            json!({"takes_over": true, "security": own_ca}),
        ),
    ]
}

fn new_case(action: ActionKind, needs: Level, body: Value, parameters: Value) -> Case {
    let intent: Intent =
        from_value(merge(json!({"action": action.into_str()}), parameters)).unwrap();
    assert_eq!(intent.action(), action);
    Case { needs, body, intent }
}

pub fn merge(mut object: Value, other: Value) -> Value {
    object.as_object_mut().unwrap().extend(from_value::<serde_json::Map<_, _>>(other).unwrap());
    object
}
