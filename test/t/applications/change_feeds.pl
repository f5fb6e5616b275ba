# Who reads the changes of one node gets those of all, and can tell whose they are.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	local_ddl => 1,
	conf => "wal_level = logical\nmax_wal_senders = 5\nmax_replication_slots = 8\n");
my ($a, $b, $c) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE item (id int PRIMARY KEY, "Name" text, twice int GENERATED ALWAYS AS (id * 2) STORED);
CREATE TABLE outside (id int PRIMARY KEY, v text);
CREATE TABLE sale (year int, id int, PRIMARY KEY (year, id)) PARTITION BY LIST (year);
CREATE TABLE sale_1 PARTITION OF sale FOR VALUES IN (1);
CREATE TABLE keyless (v text);
SQL
$g->replicate(qw(item sale keyless));
$g->all(
	q{SELECT converge.replicate('outside', state => 'outside'),
	converge.move_state('item', 'column')}
);
$g->converged_ok('after the tables are created', qw(item sale keyless outside));

# --- a publication -----------------------------------------------------------------------------
my (undef, $n, $said) = $a->try(q{SELECT converge.publish('Feed')});
is($n, 3, 'tables are published');
like(
	$said,
	qr/NOTICE:  some tables were not published: public.keyless/,
	'a table that could then not be updated is not published');
is( $a->sql(
		q{SELECT string_agg(tablename || ':' || attnames::text, ' ' ORDER BY tablename)
		FROM pg_publication_tables WHERE pubname = 'Feed'}
	),
	'item:{id,Name} outside:{id,v} sale:{year,id}',
	'the publication omits our own columns and tables');
$a->sql('ALTER TABLE item ADD price int');
$_->sql('ALTER TABLE item ADD price int') for $b, $c;
is( $a->sql(
		q{SELECT converge.publish('Feed');
		SELECT attnames FROM pg_publication_tables WHERE tablename = 'item'}
	),
	"3\n{id,Name,price}",
	'publishing again adds a new column');

# --- whose changes they are -----------------------------------------------------------------------
$a->set('converge.mark_origins', 'on');
$a->wait_ready;
ok( $a->wait_for(
		q{SELECT count(*) FROM pg_stat_activity WHERE backend_type LIKE 'pg_converge receiver%'},
		'2'),
	'the receivers are back');
$a->sql(q{SELECT pg_create_logical_replication_slot('native', 'pgoutput')});
my $json = -e $a->server->config_data('--pkglibdir') . '/wal2json.so';
if ($json)
{
	$a->allow_output_plugin('wal2json');
	$a->sql(q{SELECT pg_create_logical_replication_slot('json', 'wal2json')});
}
for my $node ($a, $b, $c)
{
	my $name = $node->name;
	$node->sql("INSERT INTO item (id, \"Name\") VALUES ("
		  . ord($name)
		  . ", '$name'); INSERT INTO sale VALUES (1, "
		  . ord($name)
		  . ')');
}
$g->converged_ok('after each node has written', qw(item sale));
my $loop = 'INSERT INTO outside SELECT i, $$%s$$ FROM generate_series(%d, %d) i';
$b->sql(sprintf $loop, 'b', 1, 50);
$b->sql(sprintf 'INSERT INTO outside VALUES (%d, $$b$$)', $_) for 51 .. 70;
$c->sql(sprintf 'INSERT INTO outside VALUES (%d, $$c$$)', $_) for 151 .. 170;
$g->converged_ok('after further writes', 'outside');

my $messages =
	q{SELECT pg_logical_slot_get_binary_changes('native', NULL, NULL, 'proto_version', }
  . q{'1', 'publication_names', '"Feed"')};
my %seen;
my $from = 'a';
for
  my $data (map { /,"?\\\\?x([0-9a-f]+)"?\)$/ ? pack 'H*', $1 : () } split /\n/, $a->sql($messages))
{
	my $kind = substr $data, 0, 1;
	$from = 'a' if $kind eq 'B';
	$from = unpack 'x9 Z*', $data if $kind eq 'O';
	$seen{$from}++ if $kind eq 'I';
}
is( join(' ', map { "$_=$seen{$_}" } sort keys %seen),
	'a=2 b=72 c=22',
	'pgoutput says which node has written each row, once');
SKIP:
{
	skip 'there is no wal2json', 2 unless $json;
	my $changes =
	  q{SELECT data::jsonb FROM pg_logical_slot_peek_changes('json', NULL, NULL, 'format-version',
		'2', 'include-origin', 'true', %s)};
	is( $a->sql(
			sprintf
			  "SELECT string_agg(concat(o, '=', n), ' ' ORDER BY o) FROM (SELECT coalesce(roname,
				'a') o, count(*) n FROM ($changes) d LEFT JOIN pg_replication_origin
				ON roident = (data->>'origin')::int WHERE data->>'action' = 'I' GROUP BY 1) s",
			q{'filter-tables', 'converge.*', 'include-transaction', 'false'}),
		'a=2 b=72 c=22',
		'wal2json has the number of the origin');
	is( $a->sql(
			sprintf "SELECT count(*) FROM ($changes) d
				WHERE data->>'action' = 'I' AND data->>'schema' = 'converge'",
			q{'filter-tables', 'converge.*'}),
		'0',
		'wal2json leaves our tables out');
}
is($a->sql('SELECT string_agg(roname, \' \' ORDER BY roname) FROM pg_replication_origin'),
	'b c', 'origins are called as the nodes');
is($b->sql('SELECT count(*) FROM pg_replication_origin'),
	'0', 'no origins are made where nobody wants them');

# --- NOTIFY ---------------------------------------------------------------------------------------
$g->all('CREATE TABLE rights (who text PRIMARY KEY, may_write bool)');
$g->replicate('rights');
$_->set('converge.notify_channels', 'rights_changed, "Other", probe') for $a, $b, $c;
$a->fails_ok(
	q{SET converge.notify_channels = 'a b'},
	'22023',
	qr/invalid value for parameter/,
	'channels are a list of names');
$_->wait_ready for $a, $b, $c;

# A manager listens only once it has restarted with the setting.
for my $node ($a, $b, $c)
{
	ok( $node->wait_for(
			"NOTIFY probe; SELECT count(*) FROM converge.notices WHERE node_name = '"
			  . $node->name . "'",
			'1'),
		$node->name . ' listens');
}
{
	my $pair = Converge->new_group(names => [qw(x y)], one_server => 1);
	my ($x, $y) = $pair->nodes;
	$x->sql('ALTER DATABASE ' . $x->dbname . " SET client_encoding = 'LATIN1'");
	$x->server->restart;
	$x->wait_ready;
	$x->sql("ALTER SYSTEM SET converge.notify_channels = 'prices'");
	$x->server->reload;
	ok( $x->wait_for(
			"SELECT pg_notify('prices', chr(233) || chr(164));
			SELECT payloads[1] = chr(233) || chr(164) FROM converge.notices",
			"\nt"),
		'channels take effect on reload, and payloads do not depend on the encoding of clients');
}
$a->sql("INSERT INTO rights VALUES ('bob', true)");
my %listener = map { $_->name => $_->server->background_psql('postgres') } $a, $b, $c;
$_->query_safe('LISTEN rights_changed; LISTEN "Other"; LISTEN not_named') for values %listener;

# what a session has heard, in order, with what it read right after that
sub heard
{
	my ($name, $n) = @_;
	my ($deadline, $text) = (time + $Converge::timeout, '');
	while ((() = $text =~ /notification/g) < $n && time < $deadline)
	{
		$text .= $listener{$name}->query(q{SELECT 'may write: ' || may_write FROM rights}) . "\n";
		select undef, undef, undef, 0.05;
	}
	return $text . $listener{$name}->query(q{SELECT 'may write: ' || may_write FROM rights});
}
$a->sql(
	q{CREATE FUNCTION tell() RETURNS trigger
		LANGUAGE plpgsql AS $$BEGIN PERFORM pg_notify('rights_changed', NEW.who);
		RETURN NULL; END$$;
	CREATE TRIGGER tell AFTER UPDATE ON rights FOR EACH ROW EXECUTE FUNCTION tell()});
$a->sql(
	q{BEGIN; UPDATE rights SET may_write = false; NOTIFY "Other", 'first'; NOTIFY "Other", 'second';
	NOTIFY not_named; COMMIT}
);
for my $name (qw(a b c))
{
	my $text = heard($name, $name eq 'a' ? 4 : 3);
	my %told;
	$told{"$1 $2"}++ while $text =~ /notification "(\w+)"(?: with payload "(\w+)")?/g;
	is( join(', ', map { "$_: $told{$_}" } sort keys %told),
		'Other first: 1, Other second: 1, '
		  . ($name eq 'a' ? 'not_named : 1, ' : '')
		  . 'rights_changed bob: 1',
		"$name is told once");
	like($text, qr/may write: false\n?$/, 'a notified listener finds the rows');
}
$b->sql("NOTIFY rights_changed, 'last'");
like(
	heard($_, 1),
	qr/"rights_changed" with payload "last"/,
	"$_ hears what b says, and nothing more of what was") for qw(a b c);
$_->quit for values %listener;
$g->converged_ok('no notification goes round in a circle', 'rights');
done_testing();
