-- Each rehearsal or copy of a move is an operation, which has the lease and the progress.
-- One that is under way at the upgrade has no operation, and so counts as interrupted. Its user repeats it.

alter table ensemble_move
    drop column claimed_until,
    drop column progress,
    drop column source_cluster,
    drop column target_cluster,
    drop column account,
    drop column token,
    -- The operation of the newest rehearsal or copy.
    add column operation uuid references operation (id);
