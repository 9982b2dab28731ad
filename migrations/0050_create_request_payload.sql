-- A requested znode change or restore holds data and ACLs. They may be secret, so they are kept apart from the request, which stays
-- listed, and only for as long as it can still run.

create table request_payload (
    request uuid primary key references change_request (id) on delete cascade,
    -- JSON, or its ciphertext if an encryption key is configured.
    payload text not null
);

create function erase_request_payload() returns trigger language plpgsql as $$
begin
    delete from request_payload where request = new.id;
    return null;
end
$$;

-- A trigger covers every way in which a request ends.
create trigger change_request_erases_payload after update of state on change_request
    for each row when (new.state not in ('pending', 'approved', 'started')) execute function erase_request_payload();

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, delete on request_payload to menagerie_app;
    end if;
end
$$;
