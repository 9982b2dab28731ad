-- A change to znodes that takes more than one transaction is read first, and stored in parts with its undo. So is an uploaded file.

create table znode_spool (
    id uuid primary key,
    ensemble_uid text not null,
    account uuid not null,
    -- The spool that this one reads: an upload, or the change that it undoes.
    source uuid,
    -- What the user selected, encrypted if there is a key. Null in an upload, and once it has expired.
    selection text,
    state jsonb not null,
    changed_at timestamptz not null,
    -- All but the undo is removed after this time, unless an open operation or request needs it. Null once that is done.
    expires_at timestamptz
);

create index znode_spool_expiring on znode_spool (expires_at) where expires_at is not null;

create table znode_part (
    spool uuid not null references znode_spool,
    kind text not null check (kind in ('records', 'writes', 'finishing', 'undo', 'skipped')),
    number integer not null check (number >= 0),
    -- Either the content, or its key in the backup store.
    content bytea,
    file text,
    is_encrypted boolean not null,
    primary key (spool, kind, number),
    constraint znode_part_has_one_place check ((content is null) <> (file is null))
);

-- The parts are compressed already.
alter table znode_part alter column content set storage external;

-- The spool with the undo of a change that ran as an operation.
alter table znode_change add column undo_spool uuid references znode_spool on delete set null;
create index znode_change_by_spool on znode_change (undo_spool) where undo_spool is not null;

create view znode_spool_in_use as
    with needed as (
        select (plan #>> '{intent,change,znodes,job}')::uuid as id from operation where ended_at is null
        union
        select (subject #>> '{direct,effect,znodes,job}')::uuid from change_request where due_at is not null
    )
    select used.id from znode_spool s join needed using (id), unnest(array[s.id, s.source]) as used (id)
    where used.id is not null;

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on znode_spool, znode_part to menagerie_app;
        grant select on znode_spool_in_use to menagerie_app;
    end if;
end
$$;
