# A copy takes so long that the member's log has a gap afterwards.  The resync that closes it is
# still under way when the join ends, and loses nothing.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => ['a']);
my ($a) = $g->nodes;
my $app = $a->as_owner;

# A node does not get past a row of "tolled" while the advisory lock of its id is held there.
$app->sql(<<'SQL');
CREATE FUNCTION toll(int) RETURNS bool LANGUAGE plpgsql IMMUTABLE AS
	$$ BEGIN PERFORM pg_advisory_xact_lock_shared($1); RETURN true; END $$;
CREATE TABLE tolled (id int PRIMARY KEY CHECK (toll(id)));
CREATE TABLE big (id int PRIMARY KEY, pad text);
INSERT INTO tolled VALUES (1);
INSERT INTO big SELECT i, repeat('x', 1900) FROM generate_series(1, 800) i;
SQL

my $server = Converge::new_server('b');
$server->start;
Converge::create_roles($server);
my $b = Converge::Node->new('b', $server, 'postgres');
$b->sql('ALTER DATABASE postgres OWNER TO application; CREATE EXTENSION pg_converge');

# A publication of all tables has those in which a copy keeps its progress, too.
$b->sql('SET client_min_messages = error; CREATE PUBLICATION everything FOR ALL TABLES');
my ($holder, $caller) = map { $server->background_psql('postgres', on_error_stop => 0) } 1, 2;
$holder->query_safe('SELECT pg_advisory_lock(i) FROM generate_series(1, 4) i');

sub held_at
{
	my ($id) = @_;
	return $b->wait_for(
		"SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objid = $id AND NOT granted",
		1);
}
sub let_pass { my ($id) = @_; return $holder->query_safe("SELECT pg_advisory_unlock($id)") }

# Rows that are in no log, and fill several messages.
sub write_in_gap
{
	my ($id) = @_;
	$app->sql("INSERT INTO tolled VALUES ($id)");
	$app->sql("UPDATE big SET pad = repeat('$id', 1900) WHERE id % 10 = $id");
	return cut_log($a);
}

sub has_all_rows
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$b->wait_for(resync_of('a', 'state'), 'done');
	return ok($b->content(qw(tolled big)) eq $a->content(qw(tolled big)), $what);
}

$caller->query_until(
	qr/started/,
	sprintf "\\echo started\nSELECT converge.join_group('b', '%s user=replicator', "
	  . "'%s user=replicator', ddl => true);\n",
	$b->conninfo,
	$a->conninfo);
held_at(1);
$app->sql('INSERT INTO tolled VALUES (2)');
let_pass(1);
held_at(2);
write_in_gap(3);
$a->wait_for('SELECT state FROM converge.stat_peers', 'streaming');
let_pass(2);
held_at(3);
is($b->sql('SELECT state FROM converge.stat_join'),
	'catching up', 'a resync begins before the join has ended');

# The join does not wait for a member that is out of touch.
$a->pause('b');
$b->wait_for('SELECT state FROM converge.stat_join', 'done');
is($b->sql(resync_of('a', 'state')), 'merging', 'the end of the join leaves the resync alone');
let_pass(3);
has_all_rows('the resync brings all rows');
$a->resume('b');
$caller->quit;

# --- whoever drops a spool, its resync does not go on with what is left
$b->pause('a');
write_in_gap(4);
$b->resume('a');
held_at(4);
$b->sql(
	"BEGIN; DELETE FROM converge.resync_spool;
	UPDATE converge.resyncs SET state = 'canceled'; COMMIT"
);
let_pass(4);
has_all_rows('a resync that is canceled under its receiver starts over');
$holder->quit;

done_testing();
