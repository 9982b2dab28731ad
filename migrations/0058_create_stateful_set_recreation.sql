-- StatefulSets that Menagerie has deleted and created again, to change an immutable field. The new object has another UID, but is the
-- same ensemble. An annotation couldn't prove that, because anyone who reuses the name could copy it.
create table stateful_set_recreation (
    operation uuid primary key,
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    -- Both are those of the ensemble's first StatefulSet.
    ensemble_uid text not null,
    created_at timestamptz not null,
    -- The old object, until the new one has adopted the pods.
    manifest jsonb,
    -- Set just before Menagerie sends the deletion. An earlier deletion was someone else's, and is not undone.
    is_deleting boolean not null,
    new_uid text unique,
    check (manifest is not null or new_uid is not null)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update on stateful_set_recreation to menagerie_app;
    end if;
end
$$;
