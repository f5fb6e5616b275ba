# The direct upgrade of a group: all nodes are stopped, get today's library, are started, and run
# ALTER EXTENSION UPDATE.  Their links were paused, so both have changes that the other has yet to
# get, in the formats of their release.  test/t/upgrade/direct_*.pl run this for each release.
#
# With DUMP=1 it also writes the dump of that release, for tools/dump_release.sh.
package DirectUpgrade;

use strict;
use warnings;
use Converge;
use File::Basename qw(basename);
use Files qw(spew);
use Objects;
use Release;
use Specimens;
use Test::More;

my ($rows, $g, $one, $two);

# Run DDL on one node only.
sub locally
{
	my ($node, $sql) = @_;
	return $node->sql("SET ROLE $Converge::owner; $sql");
}

sub both_show
{
	my ($query, $expected, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	ok($_->happens($query, $expected), "$what, on " . $_->name) for $g->nodes;
	return;
}

sub rows_of
{
	my ($table) = @_;
	return "SELECT string_agg(concat(id, v), ' ' ORDER BY id) FROM $table";
}

# Check that a node has written a note in the form that releases before 0.5.0 had.
sub text_note_ok
{
	my ($node, $words) = @_;
	return is($node->sql("SELECT count(*) FROM converge.commands WHERE command ~ '^-- $words: '"),
		1, "the note \"$words\" waits in its old form");
}

# A case for convert_old_keys(): a key gets another type while the row 5 is deleted, and 3 is
# quarantined.  The last arguments are the key of the deleted row afterwards, and the table's rows.
sub converted_keys
{
	my ($table, $since, $type, $deleted, $expected) = @_;
	my $keys = join ';',
	  map { "SELECT key FROM converge.$_ WHERE relid = '$table'::regclass" }
	  qw(quarantine tombstones);
	my $unconverted;
	return {
		since => $since,
		tables => { $table => 'id int PRIMARY KEY, v text UNIQUE' },
		linked => sub {
			$g->pause;
			$one->sql(
				"INSERT INTO $table VALUES (1, 'x'), (5, 'y'); DELETE FROM $table WHERE id = 5");
			$two->write_after($one);
			$two->sql("INSERT INTO $table VALUES (3, 'x')");
			$g->resume;
			$g->wait_converged($table);
			$unconverted = $one->sql($keys);
			$one->as_owner->sql("ALTER TABLE $table ALTER id TYPE $type");
			$g->wait_converged($table);
			is($one->sql($keys), $unconverted,
				"the old release has left keys of $table unconverted")
			  if !$rows->has('0.8.0');
		},
		check => sub {
			isnt($one->sql($keys), $unconverted, "the stored keys of $table have changed");
			both_show(
				"SELECT converge.show_key(relid, key) ->> 'id' FROM converge.tombstones
				WHERE relid = '$table'::regclass",
				$deleted,
				"a deleted row of $table has its converted key");
			$one->sql("UPDATE $table SET v = 'z'");
			both_show(rows_of($table), $expected,
				"a quarantined row of $table returns with its converted key");
		}
	};
}

my $ARGUMENTS = q{SELECT encode(tgargs, 'escape') FROM pg_trigger
	WHERE tgrelid = 'coded'::regclass AND tgfoid = 'converge.capture'::regproc};

# The cases, each with the releases from "since" and before "until", and with what is done while the
# links are up, what is done while they are paused, and what is checked after the upgrade.
my @CASES = (

	# --- what the update scripts convert ---
	{
		# note_definitions(): 0.1.0 has kept no history, so a later rename would lose these rows
		tables => { renamed => 'id int PRIMARY KEY, v text' },
		unsent => sub { $two->sql(q{INSERT INTO renamed VALUES (1, 'b')}) },
		updated => sub {
			is( $_->sql(
					q{SELECT string_agg(attname, ' ' ORDER BY attnum) FROM converge.column_history
					WHERE relid = 'renamed'::regclass AND attname <> '_converge'}),
				'id v',
				'the columns of a table have a history on ' . $_->name) for $g->nodes;
			locally($_, 'ALTER TABLE renamed RENAME v TO w') for $g->nodes;
		},
		check =>
		  sub { both_show('SELECT id, w FROM renamed', '1|b', 'a row finds a renamed column') }
	},
	{
		# name_key_columns()
		until => '0.4.0',
		linked => sub {
			$rows->create($g, 'CREATE TABLE coded (code text NOT NULL UNIQUE, v text)');
			$g->all(q{SELECT converge.replicate('coded', key => 'coded_code_key')});
			is($one->sql($ARGUMENTS), '', 'the old trigger does not name its key')
			  if !$rows->has('0.3.0');
		},
		check => sub { both_show($ARGUMENTS, 'code\000', 'the trigger names its key') }
	},
	{
		# list_sequences()
		since => '0.2.0',
		tables => { ticket => 'id serial PRIMARY KEY, v text' },
		unsent => sub { $_->sql("INSERT INTO ticket (v) VALUES ('$_->{name}')") for $g->nodes },
		check => sub {
			both_show(
				q{SELECT step FROM converge.shared_sequences
				WHERE sequence = 'ticket_id_seq'::regclass}, 1, 'a sequence is listed as shared');
			$_->sql("INSERT INTO ticket (v) VALUES ('$_->{name}')") for $g->nodes;
			both_show(
				q{SELECT string_agg(id % 16 || v, ' ' ORDER BY v) FROM ticket},
				'1a 1a 2b 2b',
				'each node goes on with its own ids');
		}
	},
	converted_keys('retyped', '0.2.0', 'text', 5, '1z 3x'),
	converted_keys('doubled', '0.3.0', 'int USING id * 2', 10, '2z 6x'),

	# --- unsent entries ---
	{
		tables => { large => 'id int PRIMARY KEY, v text' },
		unsent => sub {
			$one->sql(
				q{INSERT INTO large SELECT i, repeat('a', 200) FROM generate_series(1, 6000) i;
				DELETE FROM large WHERE id > 4000});
		},
		check => sub {
			both_show(
				'SELECT count(*), sum(id), sum(length(v)) FROM large',
				'4000|8002000|800000',
				'large transactions have arrived');
		}
	},
	{
		since => '0.2.0',
		tables => { widened => 'id int PRIMARY KEY, v text' },
		unsent => sub {
			$one->as_owner->sql(
				q{ALTER TABLE widened ADD w int DEFAULT 7;
				INSERT INTO widened (id, v, w) VALUES (1, 'a', 8)});
			$two->sql(q{INSERT INTO widened VALUES (2, 'b')});
		},
		check => sub {
			both_show(
				'SELECT id, v, w FROM widened ORDER BY id',
				"1|a|8\n2|b|7",
				'a migration has arrived');
		}
	},
	{
		# since 0.5.0, migrations take turns instead
		since => '0.3.0',
		until => '0.5.0',
		tables => { contested => 'id int PRIMARY KEY, v int' },
		unsent => sub {
			$one->as_owner->sql('ALTER TABLE contested ALTER v SET DEFAULT 1');
			$two->write_after($one);
			$two->as_owner->sql('ALTER TABLE contested ALTER v SET DEFAULT 2');
		},
		check => sub {
			both_show(
				q{SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef
				WHERE adrelid = 'contested'::regclass}, 2, 'the later of two commands holds');
		}
	},
	{
		since => '0.2.0',
		tables => { readded => 'id int PRIMARY KEY, v text' },
		linked => sub { $one->sql(q{INSERT INTO readded SELECT generate_series(1, 3), 'first'}) },
		unsent => sub {
			my $again = q{ALTER TABLE readded DROP v; ALTER TABLE readded ADD v text DEFAULT 'new'};
			$two->sql(q{UPDATE readded SET v = 'old'; INSERT INTO readded VALUES (4, 'old')});
			$one->write_after($two);
			locally($one, "$again; UPDATE readded SET v = 'a' WHERE id = 2");
			$two->write_after($one);
			$two->sql(q{UPDATE readded SET v = 'late' WHERE id = 1});
			locally($two, "$again; UPDATE readded SET v = 'b' WHERE id = 3");
			text_note_ok($one, 'another column') if !$rows->has('0.3.0');
		},
		check => sub {
			both_show(
				rows_of('readded'),
				'1new 2a 3b 4new',
				'a column that was added again has only what was written to it');
			both_show('SELECT count(*) FROM converge.former_columns', 0,
				'no former column is left');
		}
	},
	{
		since => '0.3.0',
		tables => { emptied => 'id int PRIMARY KEY, v text' },
		linked => sub { $two->sql(q{INSERT INTO emptied VALUES (1, 'b')}) },
		unsent => sub {
			$one->sql(
				q{SELECT converge.unreplicate('emptied'); DELETE FROM emptied;
				SELECT converge.replicate('emptied')});
			text_note_ok($one, 'replicated again') if !$rows->has('0.5.0');
		},
		check =>
		  sub { both_show(rows_of('emptied'), '1b', 'a table that is replicated again is filled') }
	},
	{
		since => '0.4.0',
		tables => { recreated => 'id int PRIMARY KEY, v text' },
		unsent => sub {
			my $again = 'DROP TABLE recreated; CREATE TABLE recreated (id int PRIMARY KEY, v text)';
			$two->sql(q{INSERT INTO recreated VALUES (1, 'old')});
			$one->write_after($two);
			locally($one, "$again; INSERT INTO recreated VALUES (2, 'new')");
			$two->write_after($one);
			locally($two, $again);
			text_note_ok($one, 'created again') if !$rows->has('0.5.0');
		},
		check => sub {
			both_show(rows_of('recreated'), '2new',
				'a table that was created again has only its own rows');
		}
	});

# A third node joins.  Manually configured nodes have to become a group for that.
sub join_ok
{
	my @tables = @_;
	my $third = Converge::Node->new('c',
		Converge::new_server('c', conf => "converge.tombstone_retention = '1d'\n"), 'postgres');
	$third->start;
	Converge::create_roles($third->server);
	$third->sql("ALTER DATABASE postgres OWNER TO $Converge::owner; CREATE EXTENSION pg_converge");
	if (!$rows->has('0.4.0'))
	{
		$_->sql(sprintf "SELECT converge.form_group('%s user=replicator')", $_->conninfo)
		  for $g->nodes;
	}

	# a group captures all writes, and check() asks for this call where triggers cannot do that
	$g->all(
		q{SELECT converge.upgrade_triggers(oid) FROM pg_class
		WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'}) if !$rows->has('0.6.0');
	$third->runs_ok(
		sprintf(
			"SELECT converge.join_group('c', '%s user=replicator', '%s user=replicator',
				ddl => true)",
			$third->conninfo, $two->conninfo),
		'a new node joins');
	$rows->values_ok($third, 3, 'after a join');
	$third->as_owner->sql(
		q{CREATE TABLE later (id serial PRIMARY KEY, v text); INSERT INTO later (v) VALUES ('c')});
	both_show('SELECT v FROM later', 'c', 'the new node migrates and writes');
	is($third->content(@tables), $one->content(@tables), 'the new node has all rows and states');
	return;
}

sub run
{
	my ($built) = @_;
	my $release = basename($built);
	plan skip_all => 'does not apply: the release decides how its nodes are set up' if $ENV{SETUP};
	$rows = Specimens->new($release);
	$g = $rows->make($built);
	($one, $two) = $g->nodes;
	for my $node ($g->nodes)
	{
		is($node->sql('SELECT version FROM converge.node_info()'),
			$release, $node->name . " runs $release");
		$rows->values_ok($node, 1, "on $release");
	}
	spew("$ENV{TESTDIR}/test/dumps/$release.sql", $rows->portable_dump($one)) if $ENV{DUMP};

	my @cases =
	  grep { $rows->has($_->{since} // '0.1.0') && !($_->{until} && $rows->has($_->{until})) }
	  @CASES;
	my $step = sub { $_->{ $_[0] } && $_->{ $_[0] }->() for @cases };
	my %columns = map { %{ $_->{tables} // {} } } @cases;
	my @tables = sort keys %columns;
	$rows->create($g, join('', map { "CREATE TABLE $_ ($columns{$_});" } @tables), @tables);
	$step->('linked');
	$g->wait_converged(@tables);
	$rows->write_round($g, 2);
	$step->('unsent');

	$two->sql('CREATE DATABASE bare');
	$two->server->safe_psql('bare', 'CREATE EXTENSION pg_converge');

	Release::upgrade($g->nodes);
	Objects::same_ok(
		Objects::in($two->server, 'bare', 'ALTER EXTENSION pg_converge UPDATE'),
		Objects::after($two->server, 'new', 'CREATE EXTENSION pg_converge'),
		'the update gives the objects of a new database');
	is($two->sql('SELECT count(*) FROM large'), 0, 'the changes are still unsent after the update');
	$step->('updated');
	$rows->merged_ok($g, 2, 'with the unsent changes');
	$step->('check');
	both_show(
		q{SELECT string_agg(converge.show_key(relid, key) ->> 'id', ' ' ORDER BY key)
		FROM converge.quarantine WHERE relid = 'names'::regclass},
		'21 22', 'the duplicates are quarantined');
	both_show("SELECT converge.all_run('${\ Release::today() }')",
		't', 'all are known to be updated');

	$rows->write_round($g, 3);
	$rows->merged_ok($g, 3, 'with the writes of today');
	join_ok(@tables, $rows->tables);
	$one->sql("UPDATE $_ SET v = 'free' || id WHERE id > 10") for grep { /^names/ } $rows->tables;
	both_show(
		rows_of('names'),
		'1u3 2y 11free11 12free12 13free13 21n1 22n2 23n3',
		'quarantined rows return when their values are free');
	$g->converged_ok('all tables', @tables, $rows->tables);
	$_->sql('SELECT converge.acknowledge()') for $g->nodes;
	both_show(
		q{SELECT code, subject, finding FROM converge.diagnostics
		WHERE level <> 'ok' AND code <> 'durability_off'}, '', 'check() finds nothing');
	both_show('SELECT error FROM converge.command_results WHERE error IS NOT NULL',
		'', 'no command has failed');
	return done_testing();
}

1;
