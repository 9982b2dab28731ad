//! The nouns that several messages count, each with its number: `1 voter`, `3 voters`.

pub fn backups(n: impl Into<u64>) -> String {
    count!(n, ["backup", "backups"], ["个备份"])
}

pub fn branches(n: impl Into<u64>) -> String {
    count!(n, ["branch", "branches"], ["个分支"])
}

pub fn children(n: impl Into<u64>) -> String {
    count!(n, ["child", "children"], ["个子节点"])
}

pub fn ensembles(n: impl Into<u64>) -> String {
    count!(n, ["ensemble", "ensembles"], ["个集群"])
}

pub fn members(n: impl Into<u64>) -> String {
    count!(n, ["member", "members"], ["个成员"])
}

pub fn objects(n: impl Into<u64>) -> String {
    count!(n, ["object", "objects"], ["个对象"])
}

pub fn volumes(n: impl Into<u64>) -> String {
    count!(n, ["volume", "volumes"], ["个卷"])
}

pub fn voters(n: impl Into<u64>) -> String {
    count!(n, ["voter", "voters"], ["个投票成员"])
}

pub fn znodes(n: impl Into<u64>) -> String {
    count!(n, ["znode", "znodes"], ["个 znode"])
}
