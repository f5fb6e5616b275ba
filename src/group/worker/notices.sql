-- NOTIFY on one node, heard on all.

CREATE TABLE converge.notices (
    node_name text,
    channel text,
    payloads text[] NOT NULL,
    sent_at timestamptz NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (node_name, channel)
);
COMMENT ON TABLE converge.notices IS
    'latest notification of each node on the channels in converge.notify_channels';

CREATE FUNCTION converge.notice_arrived() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'notice_arrived';
COMMENT ON FUNCTION converge.notice_arrived() IS
    'trigger: delivers a notification that was sent on another node';
CREATE TRIGGER converge_notice AFTER INSERT OR UPDATE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.notice_arrived();
ALTER TABLE converge.notices ENABLE REPLICA TRIGGER converge_notice;
@replicated_table table=notices keys=1,2
