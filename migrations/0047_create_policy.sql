-- Policies limit what may be done to the ensembles of a scope. A plan reads at most four rows by their key: those of everything,
-- its cluster, its namespace and its ensemble.
create table policy (
    scope text collate "C" primary key check (scope ~ '^(\*|[A-Za-z0-9._-]+(/[A-Za-z0-9._-]+){0,2})$'),
    document jsonb not null check (document ->> 'scope' is not distinct from scope),
    -- Drawn again at each update and never reused, so that an editor also notices a policy that was deleted and created again.
    revision bigint generated always as identity,
    updated_by text not null,
    updated_at timestamptz not null
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on policy to menagerie_app;
    end if;
end
$$;
