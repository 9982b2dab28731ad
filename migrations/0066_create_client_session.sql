-- The client behind each session that was seen. Transactions name only the session, and members forget it when it ends.
create table client_session (
    ensemble_uid text not null,
    session bigint not null,
    address text,
    pod_namespace text,
    pod text,
    workload text,
    user_name text,
    -- Whether a replica of Menagerie opened it.
    is_own boolean not null,
    seen_at timestamptz not null,
    primary key (ensemble_uid, session),
    check ((pod is null) = (pod_namespace is null))
);

create index client_session_seen_at on client_session (seen_at);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on client_session to menagerie_app;
    end if;
end
$$;
