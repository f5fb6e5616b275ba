# The forms of commands in test/forms/, and what dumps say about them.
#
# A file has blocks of SQL.  Each begins with "-- form: NAME", or in fixtures.sql "-- fixture:
# NAME", and may go on with these lines:
#
#   -- given: item mood    the fixtures that it works on
#   -- since: 16           the first version of PostgreSQL that has it
#   -- as: superuser       who runs it, if not the owner of the database;
#                          "both" makes two forms of it
#   -- only: new           its fixtures cannot be older than the group
#   -- varies: REGEXP      names that a restored server chooses otherwise; only the nodes must agree
#   -- errors: 1           so many of its statements fail on a plain server, too
#
# What follows "-- elsewhere:" is run on the other node, once that has caught up.
#
# Each run of a form has a schema of its own, which is the search path and is called @this.  A
# second schema, @other, and a role, @role, are there if it names them.  The owner is a member of
# that role.
package Forms;

use strict;
use warnings;
use Dumps qw(dump_of);
use File::Basename;
use PostgreSQL::Test::Utils qw(slurp_file);

my $folder = dirname(__FILE__) . '/../forms';

# The name of a run, which begins the names of its schemas and its role.
our $run_name = qr/f\d+_(?:plain|(?:old|new)_[a-z])/;

sub _blocks
{
	my ($file) = @_;
	my (undef, @parts) = split /^-- (?:form|fixture): /m, slurp_file("$folder/$file");
	my @blocks;
	for my $part (@parts)
	{
		my %block = (given => '', since => 0, as => '', only => '', errors => 0);
		($block{name}, my $body) = split /\n/, $part, 2;
		$block{$1} = $2 while $body =~ s/\A-- (given|since|as|only|varies|errors): (.*)\n//;
		@block{qw(sql elsewhere)} = split /^-- elsewhere:\n/m, $body;
		push @blocks, \%block;
	}
	return @blocks;
}

sub subjects
{
	return grep { $_ ne 'fixtures' } map { basename($_, '.sql') } glob "$folder/*.sql";
}

# The forms of a subject, each with the SQL of its fixtures.
sub of_subject
{
	my ($subject) = @_;
	my %fixture = map { $_->{name} => $_->{sql} } _blocks('fixtures.sql');
	my @forms = map {
		$_->{as} eq 'both'
		  ? ($_, { %$_, name => "$_->{name}, by a superuser", as => 'superuser' })
		  : $_
	} _blocks("$subject.sql");
	for my $form (@forms)
	{
		$form->{name} = "$subject: $form->{name}";
		$form->{fixtures} = join '', map { $fixture{$_} // die "no fixture $_\n" } split ' ',
		  $form->{given};
	}
	return @forms;
}

# By the name of a form: whether it is "local" or "refused", and the message that it gives.
sub exceptions
{
	my %exception;
	for my $line (grep { !/^(?:#|$)/ } split /\n/, slurp_file("$folder/exceptions"))
	{
		my ($name, $outcome, $message) = split /\s*\|\s*/, $line;
		$exception{$name} = { outcome => $outcome, message => $message };
	}
	return %exception;
}

# By the name of a form: what it costs more than on a plain server, "writes" or "waits".
sub costs
{
	my %costs;
	for my $line (grep { !/^(?:#|$)/ } split /\n/, slurp_file("$folder/costs"))
	{
		my ($name, $cost) = split /\s*\|\s*/, $line;
		$costs{$name}{$cost} = 1;
	}
	return %costs;
}

# By the name of a run: for each of its tables, by OID, the name and where its row versions are.
sub row_versions
{
	my ($node) = @_;
	my %tables;
	for my $line (split /\n/, $node->sql(<<'SQL'))
SELECT format($$SELECT %L, %s, %L, string_agg(%s || '/' || ctid || xmin, ' ') FROM ONLY %s$$,
		relnamespace::regnamespace, oid, relname, relfilenode, oid::regclass)
  FROM pg_class WHERE relkind = 'r' AND relnamespace::regnamespace::text ~ '^f\d' \gexec
SQL
	{
		my ($schema, $oid, $name, $versions) = split /\|/, $line, -1;
		$tables{$1}{$oid} = { name => $name, versions => $versions } if $schema =~ /^($run_name)/;
	}
	return \%tables;
}

# For each of a run's tables that still exists, by its name: how many of its row versions are gone.
sub rows_written
{
	my ($before, $after) = @_;
	my %written;
	for my $oid (grep { $after->{$_} } keys %$before)
	{
		my %kept = map { $_ => 1 } split ' ', $after->{$oid}{versions};
		$written{ $before->{$oid}{name} } = grep { !$kept{$_} } split ' ',
		  $before->{$oid}{versions};
	}
	return %written;
}

# A temporary function that returns the tables of a run whose writers would have to wait now.  The
# writers of a partition need its parent too.
our $waiting_tables = <<'SQL';
CREATE FUNCTION pg_temp.waiting(run text) RETURNS SETOF name
	LANGUAGE plpgsql SET lock_timeout = 1 AS $$
DECLARE t oid; waits oid[] = '{}';
BEGIN
	FOR t IN SELECT oid FROM pg_class WHERE relkind IN ('r', 'p')
		AND relnamespace::regnamespace::text IN (run, run || '_other')
	LOOP
		BEGIN
			EXECUTE format('DELETE FROM ONLY %s WHERE false', t::regclass);
			RAISE 'undo';
		EXCEPTION
			WHEN lock_not_available THEN waits = waits || t;
			WHEN raise_exception THEN
		END;
	END LOOP;
	RETURN QUERY WITH RECURSIVE tree (oid) AS (SELECT unnest(waits) UNION
			SELECT c.oid FROM tree JOIN pg_inherits ON inhparent = tree.oid
				JOIN pg_class c ON c.oid = inhrelid AND relispartition)
		SELECT relname FROM tree JOIN pg_class USING (oid);
END$$;
SQL

# The rows of a COPY in a dump, sorted and without row states.
sub _rows
{
	my ($copy, @lines) = @_;
	my ($table, $list) = $copy =~ /^COPY (\S+) (?:\((.*)\))?/;
	my @columns = split /, /, $list // '';
	my @kept = grep { $columns[$_] ne '_converge' } 0 .. $#columns;
	my @rows = sort map { join '|', (split /\t/, $_, -1)[@kept] } grep { $_ ne '\\.' } @lines;
	return "$table (@columns[@kept])", map { "$table: $_" } @rows;
}

# The lines of an entry of a dump, without what is ours.  Nodes draw different values of a sequence,
# and show an increment of 1 as the number of sequence offsets.
sub _lines
{
	my ($heading, @lines) = @_;
	return () if $heading =~ /converge|_birth_idx|Type: SEQUENCE SET/;
	@lines = grep { !/^(?:--|\\unrestrict|$)|^SET default_/ } @lines;
	return _rows(@lines) if $heading =~ /^Data for/;
	return map { s/,$//r =~ s/^(    INCREMENT BY -?)16$/${1}1/r }
	  grep { !/_converge\b|FOR pg_converge/ } @lines;
}

# All that a database has, as text by the name of a run.
sub contents
{
	my ($node) = @_;
	my (undef, @entries) = split /^-- (?=(?:Data for )?Name: )/m,
	  dump_of($node, '--exclude-schema=converge');
	my %entries;
	for my $entry (@entries)
	{
		my ($heading, @lines) = split /\n/, $entry;
		my ($run) = $heading =~ /($run_name)/ or next;
		@lines = _lines($heading, @lines) or next;
		push @{ $entries{$run} }, join "\n", $heading, @lines;
	}
	my $rows_of_views = <<'SQL';
SELECT format('SELECT %L || x::text FROM %s x', oid::regclass || ': ', oid::regclass)
  FROM pg_class WHERE relkind = 'm' AND relispopulated \gexec
SQL
	for my $row (split /\n/, $node->sql($rows_of_views))
	{
		push @{ $entries{$1} }, $row if $row =~ /^($run_name)/;
	}
	return {
		map { $_ => join("\n", sort @{ $entries{$_} }) =~ s/$run_name/this/gr }
		  keys %entries
	};
}

1;
