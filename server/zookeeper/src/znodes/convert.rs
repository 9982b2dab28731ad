//! Conversions between the client library's types and the model's.

use menagerie_model::{
    Timestamp, Zxid,
    znodes::{Acl, Stat},
};
use zookeeper_client::{Acl as ClientAcl, AuthId, Permission, Stat as ClientStat};

pub fn stat(stat: &ClientStat) -> Stat {
    let owner =
        (stat.ephemeral_owner != 0).then(|| format!("{:#x}", stat.ephemeral_owner.cast_unsigned()));
    Stat {
        czxid: Zxid(stat.czxid.cast_unsigned()),
        mzxid: Zxid(stat.mzxid.cast_unsigned()),
        pzxid: Zxid(stat.pzxid.cast_unsigned()),
        ctime: Timestamp::from_ms(stat.ctime),
        mtime: Timestamp::from_ms(stat.mtime),
        version: stat.version,
        cversion: stat.cversion,
        aversion: stat.aversion,
        ephemeral_owner: owner,
        // The relay marks null data with a length of -1.
        data_length: stat.data_length.max(0),
        num_children: stat.num_children,
    }
}

pub fn acl(acl: &ClientAcl) -> Acl {
    let has = |permission| acl.permission().has(permission);
    Acl {
        scheme: acl.scheme().to_owned(),
        id: acl.id().to_owned(),
        read: has(Permission::READ),
        write: has(Permission::WRITE),
        create: has(Permission::CREATE),
        delete: has(Permission::DELETE),
        admin: has(Permission::ADMIN),
    }
}

pub fn client_acl(acl: &Acl) -> ClientAcl {
    let granted = [
        (acl.read, Permission::READ),
        (acl.write, Permission::WRITE),
        (acl.create, Permission::CREATE),
        (acl.delete, Permission::DELETE),
        (acl.admin, Permission::ADMIN),
    ];
    let granted = granted
        .into_iter()
        .filter(|(granted, _)| *granted)
        .fold(Permission::NONE, |all, (_, permission)| all | permission);
    ClientAcl::new(granted, AuthId::new(&acl.scheme, &acl.id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acl_conversion_round_trips() {
        for text in
            ["world:anyone:cdrwa", "digest:ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=:rw", "ip:10.0.0.0/8:d"]
        {
            assert_eq!(acl(&client_acl(&text.parse().unwrap())).to_string(), text);
        }
    }
}
