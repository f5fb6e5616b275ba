-- Whether this node is catching up after a restore; see src/group/members/catch_up.c.

CREATE TABLE converge.behind (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton)
);
COMMENT ON TABLE converge.behind IS
    'internal: has a row while the writers of a restored or promoted node wait';
