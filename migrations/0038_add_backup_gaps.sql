-- What a backup lacks beside denied branches, and which backups retention must keep.

alter table backup
    -- Znodes whose ACL was read with hidden digests.
    add column hidden_digests bigint not null default 0,
    -- The next backup was at most half as large.
    add column precedes_drop boolean not null default false;

update backup set precedes_drop = true
from (
    select cluster, namespace, ensemble, span, lead(znodes) over (partition by cluster, namespace, ensemble order by span) as next_znodes
    from backup where state = 'done'
) as later
where (backup.cluster, backup.namespace, backup.ensemble, backup.span) = (later.cluster, later.namespace, later.ensemble, later.span)
    and backup.znodes > 1 and later.next_znodes * 2 <= backup.znodes;
