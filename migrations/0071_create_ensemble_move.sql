-- A move copies the znodes of one ensemble into another. Each source keeps its newest.

create table ensemble_move (
    source_uid text primary key,
    target_uid text not null,
    source_cluster text not null,
    target_cluster text not null,
    -- Whose permissions the copy uses. The account and the token may be gone by then.
    account uuid not null,
    token uuid,
    stage text not null check (stage in ('rehearsing', 'waiting', 'copying', 'switching', 'done', 'cancelled')),
    state jsonb not null,
    -- The target's znodes as the move has left them. Null while it writes, and after it was interrupted.
    target_zxid bigint,
    target_digest bigint check ((target_digest is null) = (target_zxid is null)),
    -- Changes with every claim and every decision of a user, and so stops the replica that held the move before.
    revision uuid not null,
    claimed_until timestamptz,
    progress bigint not null default 0
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on ensemble_move to menagerie_app;
    end if;
end
$$;
