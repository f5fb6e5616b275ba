# Runs cases of RestoreCases.pm on a server without pg_converge, and on a member of a group.  The
# member and its peer must end with the plain server's rows and schema.  How each table replicates,
# and who is a peer, changes after the dump, and must stay so unless the table is created anew.
#
#   RestoreJudge->new->case_ok($case);
package RestoreJudge;

use strict;
use warnings;
use parent 'Configured';
use Dumps qw(dump_of);
use IPC::Run ();
use PostgreSQL::Test::Utils qw(append_to_file slurp_file);
use RestoreCases;
use Test::More;

my @members = qw(member peer);

my $schema = <<'SQL';
CREATE SCHEMA shop;
SET LOCAL search_path = shop;
CREATE TABLE customer (id serial PRIMARY KEY, name text);
CREATE TABLE note (id int PRIMARY KEY, of int REFERENCES customer);
CREATE INDEX lookup ON note (of);
CREATE TABLE payment (amount int);
CREATE TABLE hit (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE hit_0 PARTITION OF hit DEFAULT;
CREATE TABLE stock (id int PRIMARY KEY, sold int);
CREATE TABLE visit (id int PRIMARY KEY);
CREATE VIEW names AS SELECT name FROM customer;
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER touch BEFORE UPDATE ON note FOR EACH ROW EXECUTE FUNCTION touch();
COMMENT ON TABLE note IS 'calls';
GRANT SELECT ON note TO PUBLIC;
INSERT INTO customer VALUES (1, 'ann'), (2, 'bob');
INSERT INTO note VALUES (1, 1), (2, 2);
INSERT INTO payment VALUES (10), (10);
INSERT INTO hit VALUES (1), (2);
INSERT INTO stock VALUES (1, 0);
SQL

# What happens between the dump and the restore.
my %change = (
	'empty' => 'DROP SCHEMA shop CASCADE',
	'equal' => 'SELECT',
	'rows missing' => 'DELETE FROM note WHERE id = 2; DELETE FROM payment; DELETE FROM hit;
		DROP INDEX lookup; CREATE INDEX lookup ON note (id, of)',
	'rows added' => 'INSERT INTO note VALUES (3, 1); INSERT INTO payment VALUES (30)',
	'a table dropped' => 'DROP TABLE note; INSERT INTO hit VALUES (3)',
	'a newer view' => 'CREATE VIEW newer AS SELECT id, amount FROM note, payment;
		DELETE FROM note; INSERT INTO hit VALUES (3)');

# What a member does before the dump, and after it.  The first of each is for the owner.
my @before_dump = (
	q{SELECT converge.set_strategy('shop.stock', 'sold', 'max')},
	q{SELECT converge.grant_peer('courier'), converge.revoke_peer('driver')});
my @after_dump = (
	q{SELECT converge.set_table_options('shop.stock', on_delete => 'delete_wins');
	SELECT converge.set_strategy('shop.stock', 'sold', 'counter');
	SELECT converge.make_local('shop.visit')},
	q{SELECT converge.revoke_peer('courier'), converge.grant_peer('driver')});

# For each table: its name, its OID, that of its schema, and how it replicates.
my $replication = <<'SQL';
SELECT relname, c.oid, relnamespace, concat_ws(' ', coalesce(granularity, 'local'), on_delete,
	(SELECT string_agg(strategy, ' ') FROM converge.strategies WHERE "table" = c.oid),
	(SELECT string_agg(tgenabled::text, '') FROM pg_trigger
		WHERE tgrelid = c.oid AND tgname ~ 'converge'))
FROM pg_class c LEFT JOIN converge.tables ON "table" = c.oid
WHERE relnamespace = to_regnamespace('shop') AND relkind IN ('r', 'p') AND NOT relispartition
SQL

my $peers = <<'SQL';
SELECT 'peer role ' || rolname || ' for ' || proname FROM pg_roles, pg_proc p
WHERE pronamespace = 'converge'::regnamespace AND proname IN ('hello', 'pull', 'fetch')
	AND has_function_privilege(rolname, p.oid, 'EXECUTE')
SQL

# A reader keeps a statement waiting for longer than the sessions of a restore may be apart.
my $has_waited = q{SELECT count(*) FROM pg_stat_activity WHERE state = 'active'
	AND application_name IN ('pg_restore', 'psql') AND query_start < now() - interval '2.5 s'};

# A line for each object and for the rows of each table, without what pg_converge adds.
my $content = <<'SQL';
WITH n AS (SELECT to_regnamespace('shop')::oid),
c AS (SELECT * FROM pg_class WHERE relnamespace = (TABLE n)),
lines (line) AS (
	SELECT concat_ws(' ', relname, relowner::regrole, relacl, relispartition,
		obj_description(oid, 'pg_class'), pg_get_indexdef(oid), pg_get_viewdef(oid)) FROM c
	UNION ALL SELECT concat_ws(' ', relname, attname, atttypid::regtype, attnotnull, atthasdef)
		FROM c JOIN pg_attribute ON attrelid = oid
		WHERE attnum > 0 AND NOT attisdropped AND relkind IN ('r', 'p')
	UNION ALL SELECT conname || ' ' || pg_get_constraintdef(oid) FROM pg_constraint
		WHERE connamespace = (TABLE n) AND conname <> 'protected'
	UNION ALL SELECT pg_get_triggerdef(t.oid) FROM pg_trigger t JOIN c ON c.oid = tgrelid
		WHERE NOT tgisinternal
	UNION ALL SELECT proname || ' ' || proowner::regrole FROM pg_proc WHERE pronamespace = (TABLE n)
	UNION ALL SELECT 'rows of ' || relname || (xpath('//v/text()', query_to_xml(format(
		$$SELECT array(SELECT to_jsonb(t) - '_converge' FROM %s t ORDER BY 1)::text AS v$$,
		oid::regclass), false, false, '')))[1]::text FROM c WHERE relkind = 'r')
SELECT line FROM lines WHERE line !~ 'converge' ORDER BY 1
SQL

# Gives the plain server a member's protection: a filled table takes no rows while it has no key.
my $protect = <<'SQL';
DO $$
DECLARE
	t regclass;
	filled bool;
BEGIN
	FOR t IN SELECT oid FROM pg_class WHERE relnamespace = to_regnamespace('shop') AND relkind = 'r'
	LOOP
		EXECUTE format('SELECT EXISTS (TABLE %s)', t) INTO filled;
		CONTINUE WHEN NOT filled;
		EXECUTE format('ALTER TABLE %s ADD CONSTRAINT protected CHECK (has_key(tableoid))
			NOT VALID', t);
	END LOOP;
END $$
SQL

sub new
{
	my ($class) = @_;
	my $self = $class->SUPER::new(@members);
	$self->configure($_, \@members) for @members;
	$self->node($_)->sql('CREATE ROLE courier; CREATE ROLE driver') for @members;
	$self->{plain} = Converge::new_server('plain', conf => "shared_preload_libraries = ''\n");
	$self->{plain}->start;
	Converge::create_roles($self->{plain});
	$self->create_database('plain');

	# in this schema, no dump has it
	$self->node('plain')->sql(
		'CREATE FUNCTION pg_catalog.has_key(oid) RETURNS bool
		RETURN EXISTS (SELECT FROM pg_index WHERE indrelid = $1 AND indisprimary)');
	$self->form_group;
	return $self;
}

sub form_group
{
	my ($self) = @_;
	$self->node($_)->sql('CREATE EXTENSION pg_converge') for @members;
	$self->{consent} = 'off';
	return $self->group(@members);
}

sub sync
{
	my ($self) = @_;
	return $self->node('peer')->sql(q{SELECT converge.wait_for_sync('20s')}) eq 't'
	  || die "the peer does not catch up\n";
}

sub content { my ($self, $name) = @_; return $self->node($name)->sql($content) }

sub tables
{
	my ($self, $name) = @_;
	return {
		map { /^(.*)\|(.*)\|(.*)\|(.*)/ ? ($1 => { oid => $2, schema => $3, how => $4 }) : () }
		  split /\n/,
		$self->node($name)->sql($replication)
	};
}

# Returns how a table must replicate after a restore.  "old" is what tables() said of it before.
sub right_replication
{
	my ($case, $name, $old, $new) = @_;
	return $old->{how} if $old && $old->{oid} == $new->{oid};

	# a schema knows its local tables by name, and the drop of a restore saves the options
	return 'local' if $name eq 'visit' && $old && $old->{schema} == $new->{schema};
	return 'column lww AAA' if $name ne 'stock';
	return join ' ', 'column', $old ? 'delete_wins' : 'lww',
	  $case->{'--no-security-labels'} ? () : 'max', 'AAA';
}

# Runs @before_dump or @after_dump on the member.
sub configure_member
{
	my ($self, $by_owner, $by_superuser) = @_;
	$self->sync;
	$self->node('member')->as_owner->sql($by_owner);
	return $self->node('member')->sql($by_superuser);
}

sub set_consent
{
	my ($self, $value) = @_;
	return if $self->{consent} eq $value;
	$self->node($_)->set('converge.accept_superuser_ddl', $value) for @members;
	$self->{consent} = $value;
	return;
}

# Creates the schema anew, dumps it and changes it.  Returns the command that restores the dump.
sub prepare
{
	my ($self, $name, $case) = @_;
	my $node = $self->node($name);
	my $file = PostgreSQL::Test::Utils::tempdir() . '/dump';
	my ($dump, $load) = RestoreCases::options($case);
	my $login = $case->{role} eq 'owner' ? $node->as_owner : $node;
	my @role = $case->{role} eq 'superuser as owner' ? $Converge::owner : ();

	# a plain server would stop at the drop of a partition's key, which a member skips
	my $stops = $case->{clean} && $case->{mode} =~ /transaction|exit|STOP/;
	$node->as_owner->sql(
		'BEGIN;' . ($stops ? $schema =~ s/hit \(id int\K PRIMARY KEY//r : $schema) . 'COMMIT');
	$self->configure_member(@before_dump) if $name eq 'member';
	dump_of($node, @$dump, '-f', $file);
	$self->configure_member(@after_dump) if $name eq 'member';
	$node->as_owner->sql("SET search_path = shop; $change{ $case->{state} }");

	# an empty script, or this restore might pass for a job of the last one
	$login->sql(
		q{SELECT set_config('search_path', '', false); SET check_function_bodies = off;
		DROP TABLE IF EXISTS public.nothing});
	if ($case->{tool} =~ /edited/)
	{
		append_to_file("$file.sql", slurp_file($file) =~ s/'search_path', '\K/shop/r);
		$file .= '.sql';
	}
	return [ 'psql', '-Xqd', $login->connstr, @$load, (map { "-cSET ROLE $_" } @role), "-f$file" ]
	  if $case->{tool} =~ /psql/;
	if ($case->{objects} eq '--use-list')
	{
		IPC::Run::run([ 'pg_restore', '--list', $file ], '>', \my $list);
		append_to_file("$file.list", join '', grep { /note|lookup/ } split /^/, $list);
		push @$load, "$file.list";
	}
	return [ 'pg_restore', '-d', $login->connstr, @$load, (map { "--role=$_" } @role), $file ];
}

sub has_tables
{
	my ($case) = @_;
	return $case->{part} =~ /^$|schema-only|pre-data/
	  && $case->{objects} !~ /index|function|trigger/;
}

# Returns whether filled tables without a key are protected.  Selected rows alone are an addition.
sub is_protected
{
	my ($case) = @_;
	return has_tables($case) || $case->{objects} =~ /^$|exclude-table/;
}

sub lacks_consent
{
	my ($case) = @_;
	return $case->{role} eq 'superuser'
	  && (!$case->{'--use-set-session-authorization'} || $case->{'--no-owner'});
}

# Returns why a case is known to end otherwise than on the plain server, if it is.  The nodes must
# then stay as they were.
sub known_difference
{
	my ($case) = @_;
	return
	  'without consent, a superuser creates nothing but indexes and constraints on other nodes'
	  if lacks_consent($case)
	  && !$case->{clean}
	  && $case->{state} =~ /empty|dropped/
	  && (has_tables($case) || $case->{objects} =~ /function/);
	return 'without consent, a superuser drops no foreign key or trigger of a node'
	  if lacks_consent($case) && $case->{clean} && $case->{part} =~ /post-data/;
	return;
}

# Runs a command, and returns its messages.  A reader on the node that is named, if any, has a lock
# on the table that a dump defines last, until that has kept another session waiting for a while.
sub run_beside
{
	my ($self, $command, $name) = @_;
	my $node = $name && $self->node($name);
	my $reader =
		 $node
	  && $node->sql(q{SELECT to_regclass('shop.customer')})
	  && $node->server->background_psql($node->dbname);
	$reader->query_safe('BEGIN; SELECT FROM shop.customer') if $reader;
	delete local $ENV{PGAPPNAME};
	my $run = IPC::Run::start($command, '>', \my $output, '2>', \my $errors,
		IPC::Run::timeout($Converge::timeout));
	if ($reader)
	{
		Converge::wait_until(
			'the restore has ended, or has waited',
			sub {
				$run->pump_nb if $run->pumpable;
				return !$run->pumpable || $self->node('member')->sql($has_waited);
			});
		$reader->quit;
	}
	$run->finish;
	return $errors;
}

# Runs a case, and returns how the nodes differ from what is right, or ''.
sub differences
{
	my ($self, $case) = @_;
	$self->set_consent($case->{role} =~ /consent/ ? 'on' : 'off');
	$self->node('plain')->sql('DROP SCHEMA IF EXISTS shop CASCADE');
	my %command = map { $_ => $self->prepare($_, $case) } qw(plain member);
	my $is_refused = lacks_consent($case) && $case->{clean} && has_tables($case);
	$self->node('plain')->sql($protect) if is_protected($case);
	$self->sync;
	my $reason = known_difference($case);
	my $before = $reason && $self->content('peer');
	my %tables = map { $_ => $self->tables($_) } @members;
	my %peers = map { $_ => $self->node($_)->sql($peers) } @members;
	my $reads = $case->{reader} && ($case->{reader} =~ /peer/ ? 'peer' : 'member');

	for my $name ($is_refused ? () : 'plain', 'member')
	{
		my $errors = $self->run_beside($command{$name}, $name eq 'member' && $reads);
		note "$name: $_" for $errors =~ /(?:ERROR|WARNING): .*/g;
	}
	$self->sync;
	my ($expected, $found) = ($self->content('plain'), '');
	if ($reason && $self->content('peer') ne $expected)
	{
		note "excused: $reason";
		$expected = $before;
	}
	for my $name (@members)
	{
		my %count;
		my $now = $self->tables($name);
		$count{$_}++ for map { split /\n/ } $self->content($name), $self->node($name)->sql($peers);
		$count{$_}-- for map { split /\n/ } $expected, $peers{$name};
		for my $table (keys %$now)
		{
			my $right = right_replication($case, $table, $tables{$name}{$table}, $now->{$table});
			$count{"$table as $now->{$table}{how}"}++;
			$count{"$table as $right"}--;
		}

		# psql stops at the refusal, which an edited path puts off until the foreign keys are gone
		delete @count{ grep { /FOREIGN KEY/ } keys %count }
		  if $is_refused && $case->{tool} =~ /edited/ && $case->{mode} =~ /STOP/;
		$found .= "$name " . ($count{$_} > 0 ? 'has' : 'lacks') . " $_\n"
		  for grep { $count{$_} } sort keys %count;
	}
	return $found;
}

# Empties the group, or replaces it if a case has broken it.
sub clean_up
{
	my ($self) = @_;
	my $member = $self->node('member');
	return if eval {
		($self->{consent} eq 'on' ? $member : $member->as_owner)
		  ->sql('DROP SCHEMA IF EXISTS shop CASCADE');
		$self->sync && $self->node('peer')->sql(q{SELECT to_regnamespace('shop')}) eq '';
	};
	note "forming a new group: $@";
	$self->create_database($_) for @members;
	return $self->form_group;
}

sub case_ok
{
	my ($self, $case) = @_;
	my $found = eval { $self->differences($case) };
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	is($found // $@, '', RestoreCases::name($case));
	return $self->clean_up;
}

1;
