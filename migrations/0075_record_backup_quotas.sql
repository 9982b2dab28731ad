-- The quotas at the time of a portable backup, which its restore sets again. Each has a path, and limits in ZooKeeper's own format.

alter table backup
    add column quota_paths text[] not null default '{}',
    add column quota_limits text[] not null default '{}',
    add check (cardinality(quota_paths) = cardinality(quota_limits));
