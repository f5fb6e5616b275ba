-- What a leader has to remember across a restart; see src/node/catalog/own_lead.h.

CREATE TABLE converge.own_lead (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    was_alone bool NOT NULL DEFAULT false,
    former_name text
);
COMMENT ON TABLE converge.own_lead IS
    'internal: whether this node leads without contact, and its name before a rename';
