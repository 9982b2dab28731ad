use menagerie_model::znode::usage::Measure;

use super::{super::znode_usage::ZnodeUsageWords, count};

pub const ZNODE_USAGE: ZnodeUsageWords = ZnodeUsageWords {
    open: "Usage",
    title: |path| format!("Usage of {path}"),
    by: "Size by",
    measure: |measure| match measure {
        Measure::Bytes => "Bytes",
        Measure::Znodes => "Znodes",
        Measure::Children => "Children",
    },
    up: "Up",
    browse: "Open znode",
    branches: "Branches",
    name: "Name",
    total: "Total",
    rest: "Others",
    change: "Change",
    new: "new",
    since: |at| format!("Changes are relative to {at}."),
    no_earlier: "Changes are shown from tomorrow.",
    sampled: |read| format!("≈ marks estimates from a sample of {}.", count(read, "znode", "znodes")),
    bytes_are: "Bytes include paths and data.",
    partial: "These figures are lower bounds.",
    partial_so: "ACLs hide some znodes, or measuring took too long.",
    wide: |path, children, percent| {
        format!("{path} has {}: their list takes {percent}% of the default packet limit.", count(children, "child", "children"))
    },
    wide_so: "Above it, Java clients that list them lose their connection. Delete children, or raise jute.maxbuffer in the clients.",
};
