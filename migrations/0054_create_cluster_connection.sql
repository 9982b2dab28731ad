-- Kubernetes clusters that were added in the console. Every replica watches them besides those of its configuration file.

create table cluster_connection (
    name text primary key check (name <> ''),
    server text not null check (server like 'https://%'),
    -- PEM; empty for the system's authorities.
    certificate_authority text not null,
    -- Empty for all namespaces.
    namespace text not null,
    -- Encrypted together with the server and the authority, so that editing this row can't send it elsewhere.
    encrypted_token text not null check (encrypted_token <> '')
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on cluster_connection to menagerie_app;
    end if;
end
$$;
