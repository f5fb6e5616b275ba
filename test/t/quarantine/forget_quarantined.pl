# Deleted rows are forgotten once nobody can still write to them, and a row that
# is quarantined keeps what belongs to it from being forgotten: a key that is set
# quarantined here may be inserted and deleted here again, and the two meet later.
# Who has forgotten a delete says so to those who have not.
use strict;
use warnings;
use Converge;
use Test::More;

my $rounds = $ENV{ROUNDS} || ($ENV{TIER} eq 'long' ? 25 : 3);

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE u (id int PRIMARY KEY, code int UNIQUE);
CREATE PROCEDURE work(n int) LANGUAGE plpgsql AS $$
BEGIN
	FOR i IN 1 .. n LOOP
		BEGIN
			INSERT INTO u VALUES ((random() * 50)::int, (random() * 13)::int);
		EXCEPTION WHEN unique_violation THEN
			DELETE FROM u WHERE code = i % 13;
		END;
		COMMIT;
	END LOOP;
END $$;
SQL
$g->replicate('u');

# --- S by the log ---------------------------------------------------------------
# tombstone_retention is 0 in these tests.  The manager of b, who would find out
# by itself what may be forgotten, stands still.
$a->sql('INSERT INTO u VALUES (1000, 1000)');
$g->converged_ok('a row', 'u');
my ($manager) = $b->worker_pids('manager');
$b->freeze($manager);
$a->sql('DELETE FROM u WHERE id = 1000');
ok($a->wait_for('SELECT count(*) FROM converge.tombstones', '0'), 'a knows that its delete is everywhere, and forgets it');
is($b->sql('SELECT count(*) FROM converge.tombstones'), '1', 'b has it still');
$a->sql('INSERT INTO u VALUES (1000, 1001)');
$g->converged_ok('who inserts the key again says so, and the new row knows nothing of the old one anywhere', 'u');
$b->thaw($manager);

# --- quarantined rows ---------------------------------------------------------------
for my $round (1 .. $rounds)
{
	my @load = map { IPC::Run::start([ 'psql', '-X', '-q', '-d', $_->connstr, '-c', 'CALL work(1500)' ], '<', \undef) } $a, $b;
	$_->finish for @load;
	$g->converged_ok("round $round: both claim the same codes for other keys", 'u')
	  or last;
}

# it keeps what it can still meet, and no more
$g->all('CREATE TABLE queue (id int PRIMARY KEY)');
$g->replicate('queue');
$g->pause;
$a->sql('INSERT INTO u VALUES (2000, 2000)');
$b->sql('INSERT INTO u VALUES (2001, 2000)');
$g->resume;
ok($_->wait_for('SELECT count(*) FROM converge.quarantine WHERE reason = \'unique\'', qr/^[1-9]/), 'a row is quarantined on ' . $_->name) for $a, $b;
$a->sql('INSERT INTO queue SELECT generate_series(1, 100)');
$a->sql('DELETE FROM queue');
$g->converged_ok('a queue is worked off', 'queue');
ok($_->wait_for("SELECT count(*) FROM converge.tombstones WHERE relid = 'queue'::regclass", '0'), 'what was deleted there is forgotten on ' . $_->name) for $a, $b;

# Only a race leaves a tombstone beside a quarantined row of its key.  They are matched by the hash
# of the key, so one that is given that hash stands in for it.  It must be a new one, which cannot
# be dropped meanwhile, and the row must be the latest, which no round can still bring back.
$g->pause;
$a->sql('INSERT INTO u VALUES (3000, 3000), (3001, 3001)');
$a->sql("DELETE FROM u WHERE id = $_") for 3000, 3001;
my $twin = $a->sql(<<'SQL');
UPDATE converge.tombstones SET keyhash = (SELECT keyhash FROM converge.quarantine ORDER BY converge.changed_at(state) DESC LIMIT 1)
	WHERE ctid = (SELECT ctid FROM converge.tombstones WHERE relid = 'u'::regclass ORDER BY converge.changed_at(state) DESC LIMIT 1)
	RETURNING key
SQL
$g->resume;
$a->wait_for("SELECT count(*) FROM converge.tombstones WHERE keyhash NOT IN (SELECT keyhash FROM converge.quarantine)", '0');
is($a->sql("SELECT count(*) FROM converge.tombstones WHERE key = '$twin'"), '1', 'a tombstone stays while a row of its key is quarantined');

# of several rows that wait for one code, each delete brings back one
Converge::wait_until('no row waits for a code',
	sub { $a->sql('DELETE FROM u; SELECT count(*) FROM converge.quarantine') eq '0' });
$g->converged_ok('all is deleted', 'u');
ok($_->wait_for('SELECT count(*) FROM converge.quarantine', '0'), 'nothing is quarantined any more on ' . $_->name) for $a, $b;
ok($_->wait_for('SELECT count(*) FROM converge.tombstones', '0'), 'and what was deleted is forgotten on ' . $_->name) for $a, $b;

done_testing();
