# What is done to an application while it lives: migrations, and what administrators do.
package Worlds::Changes;

use strict;
use warnings;
use Worlds::Kinds;

sub definition
{
	my ($c) = @_;
	return "$c->{name} $KIND{ $c->{kind} }[0]" . ($c->{default} ? " DEFAULT $c->{default}" : '');
}

sub view
{
	my ($t) = @_;
	return
		"CREATE VIEW see_$t->{name} AS SELECT "
	  . listed(sub { $_->{name} }, ', ', @{ $t->{columns} })
	  . " FROM $t->{name}";
}

# Columns that no key and no constraint needs.
sub free
{
	my ($t) = @_;
	return grep { !$t->{fixed}{ $_->{name} } } @{ $t->{columns} };
}

# Does a foreign key lead to or from the table?
sub is_related
{
	my ($self, $t) = @_;
	return $t->{parent} || scalar grep { ($_->{parent} // '') eq $t->{name} } @{ $self->{tables} };
}

sub has_kind
{
	my ($self, @kinds) = @_;
	my %has = map { $_->{kind} => 1 } map { @{ $_->{columns} } } @{ $self->{tables} };
	return scalar grep { $has{$_} } @kinds;
}

sub add_column
{
	my ($self, $t, $c) = @_;
	push @{ $t->{columns} }, $c;
	$t->{grown} = 1;
	return 'ADD COLUMN ' . definition($c);
}

# New types for a kind of column: the new kind, and the end of the command.
my %RETYPED = (
	numeric => [ [ int => 'int USING %s * 100' ], [ int => 'int' ], [ money => 'numeric(12,2)' ] ],
	money => [ [ numeric => 'numeric' ], [ int => 'int' ] ],
	date => [ [ time => 'timestamp' ] ],
	int => [
		[ bigint => 'bigint USING %s + 1' ],
		[ bigint => 'bigint' ],
		[ text => 'text' ],
		[ numeric => 'numeric' ]
	],
	time => [ [ moment => 'timestamptz' ], [ date => 'date' ] ],
	varchar => [ [ text => 'text' ] ],
	text => [ [ text => 'text USING upper(%s)' ], [ textc => 'text COLLATE "C"' ] ],
	json => [ [ jsonb => 'jsonb' ] ],
	mood => [ [ text => 'text' ] ],
	bool => [ [ int => 'int USING %s::int' ] ]);

# Migrations that succeed whatever the rows are.
my %WAYS = (
	add => sub {
		my ($self, $t) = @_;
		my $kind = pick(grep { $_ ne 'address' } @KINDS);
		my @new = map { $self->column('m' . ++$self->{added}, $kind) } 1 .. pick(1, 2, 2);
		$_->{default} = chance(0.5) && !is_filled($_) && $KIND{$kind}[1]->(3) for @new;
		return "ALTER TABLE $t->{name} " . join ', ', map { $self->add_column($t, $_) } @new;
	},
	drop => sub {
		my ($self, $t) = @_;
		my $c = pick(free($t)) // return;
		@{ $t->{columns} } = grep { $_ != $c } @{ $t->{columns} };
		return "ALTER TABLE $t->{name} DROP COLUMN $c->{name}";
	},
	rename => sub {
		my ($self, $t) = @_;
		my $c = pick(free($t)) // return;
		my $old = $c->{name};
		$c->{name} = 'r' . ++$self->{added};
		return "ALTER TABLE $t->{name} RENAME $old TO $c->{name}";
	},
	reuse => sub {
		my ($self, $t) = @_;
		my $c = pick(free($t)) // return;
		my $new = $self->column($c->{name}, $c->{kind});
		$c->{name} = 'old' . ++$self->{added};
		return (
			"ALTER TABLE $t->{name} RENAME $new->{name} TO $c->{name}",
			"ALTER TABLE $t->{name} " . $self->add_column($t, $new));
	},
	again => sub {
		my ($self, $t) = @_;
		my $c = pick(free($t)) // return;
		@{ $t->{columns} } = grep { $_ != $c } @{ $t->{columns} };
		return (
			"ALTER TABLE $t->{name} DROP COLUMN $c->{name}",
			"ALTER TABLE $t->{name} "
			  . $self->add_column($t, $self->column($c->{name}, pick($c->{kind}, 'text'))));
	},
	swap => sub {
		my ($self, $t) = @_;
		my %by_kind;
		push @{ $by_kind{ $_->{kind} } }, $_ for free($t);
		my ($two) = grep { @$_ > 1 } map { $by_kind{$_} } sort keys %by_kind;
		return if !$two;
		my ($x, $y) = map { $_->{name} } @$two;
		($two->[0]{name}, $two->[1]{name}) = ($y, $x);
		return map { "ALTER TABLE $t->{name} RENAME $_" } "$x TO swapping", "$y TO $x",
		  "swapping TO $y";
	},
	type => sub {
		my ($self, $t) = @_;
		my $c = pick(grep { $RETYPED{ $_->{kind} } && !$_->{default} } free($t)) // return;
		($c->{kind}, my $how) = @{ pick(@{ $RETYPED{ $c->{kind} } }) };
		return "ALTER TABLE $t->{name} ALTER COLUMN $c->{name} TYPE " . $how =~ s/%s/$c->{name}/r;
	},
	base => sub {
		my ($self) = @_;
		my @alter;
		for my $t (@{ $self->{tables} })
		{
			my @columns = grep { $_->{kind} eq 'amount' } @{ $t->{columns} };
			return if grep { $t->{fixed}{ $_->{name} } } @columns or @columns && $t->{view};
			push @alter,
			  map { [ "ALTER TABLE $t->{name} ALTER $_->{name} TYPE", $_->{name} ] } @columns;
		}
		return if !@alter;
		my $base = $self->{amount} = $self->{amount} eq 'numeric' ? 'bigint' : 'numeric';
		return (
			map({ "$_->[0] $base USING $_->[1]::$base" } @alter),
			'DROP DOMAIN amount',
			"CREATE DOMAIN amount AS $base",
			map { "$_->[0] amount" } @alter);
	},
	label => sub {
		my ($self) = @_;
		return if !$self->has_kind(qw(mood moods)) || $self->{labels}++;
		return ("ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'", "ALTER TYPE mood ADD VALUE 'ok'");
	},
	key => sub {
		my ($self, $t) = @_;
		my $c = $t->{columns}[0];
		return if $t->{audited} || $t->{keyless};    # its trigger names the column
		return "ALTER TABLE $t->{name} ALTER $c->{name} TYPE bigint"
		  if $c->{kind} eq 'int' && chance(0.5);
		my $old = $c->{name};
		$t->{fixed}{ $t->{key}[0] = $c->{name} = 'k' . ++$self->{added} . 'r' } = 1;
		return "ALTER TABLE $t->{name} RENAME $old TO $c->{name}";
	},
	attribute => sub {
		my ($self) = @_;
		return if !$self->has_kind('address') || $self->{attribute}++;
		return pick(
			'ALTER TYPE address RENAME ATTRIBUTE street TO road',
			'ALTER TYPE address DROP ATTRIBUTE street'),
		  'ALTER TYPE address ADD ATTRIBUTE street text';
	},
	index => sub {
		my ($self, $t) = @_;
		my $c = pick(grep { $KIND{ $_->{kind} }[3] } @{ $t->{columns} });
		return "CREATE INDEX ON $t->{name} "
		  . pick(
			"($c->{name} DESC)",
			"USING hash ($c->{name})",
			"(($c->{name} IS NULL))",
			"($t->{key}[0]) WHERE $c->{name} IS NOT NULL");
	},);

# Migrations that depend on the rows, so that nodes which are apart would end with different
# definitions.
my %STRICT = (
	constraint => sub {
		my ($self, $t) = @_;
		my ($c) = grep { $KIND{ $_->{kind} }[3] } free($t) or return;
		my ($name, @values) = ($c->{name}, map { $KIND{ $c->{kind} }[1]->($_) } 1, 2);
		my $new = pick(
			"ADD CHECK ($name <> $values[0])",
			"ALTER $name SET NOT NULL",
			"ALTER $name SET DEFAULT $values[1]",
			$t->{partitioned} || $c->{default} ? () : "ADD UNIQUE ($name)");
		$t->{unique}{$name} = $t->{fixed}{$name} = 1 if $new =~ /UNIQUE/;
		$c->{default} = $values[1] if $new =~ /DEFAULT/;
		return "ALTER TABLE $t->{name} $new";
	},
	partition => sub {
		my ($self, $t) = @_;
		return if !$t->{partitioned} || $t->{parted}++;
		return pick(
			"CREATE TABLE $t->{name}_4 PARTITION OF $t->{name} FOR VALUES IN (4)",
			"DROP TABLE $t->{name}_1",
			"ALTER TABLE $t->{name} DETACH PARTITION $t->{name}_1; DROP TABLE $t->{name}_1");
	},
	table => sub {
		my ($self, $t) = @_;
		return if $t->{partitioned} || $t->{view} || $self->is_related($t);
		my $old = $t->{name};
		$t->{name} .= 'n';
		$t->{replicate} =~ s/'$old'/'$t->{name}'/;
		return "ALTER TABLE $old RENAME TO $t->{name}";
	},);

# The commands of a migration of this table, or of another one if that has nothing to change in this
# way.
sub commands
{
	my ($self, $way, $t) = @_;
	for my $table ($t, grep { $_ != $t } @{ $self->{tables} })
	{
		my @commands = $way->($self, $table) or next;
		return ($table,
			$table->{view} ? ("DROP VIEW see_$table->{name}", @commands, view($table)) : @commands);
	}
	return;
}

sub any_way
{
	return $WAYS{
		pick(
			qw(add add add drop rename reuse reuse again swap type type type base base label
			  label key attribute index))
	};
}

sub migration_apart
{
	my ($self) = @_;
	my (undef, @commands) = $self->commands(any_way(), pick(@{ $self->{tables} })) or return;
	return $self->item(first => 'a', migrate => \@commands);
}

# A migration that begins on this node, and some writes to the table that it has changed.
sub migration_in_turn
{
	my ($self, $node, $t) = @_;
	return $self->attaching($node, $t) if $t->{partitioned} && chance(0.2) && !$t->{attached}++;
	my $strict = chance(0.25);
	my @before = $self->insert($t);
	my ($changed, @commands) =
	  $self->commands($strict ? $STRICT{ pick(sort keys %STRICT) } : any_way(), $t)
	  or return;
	my %item = (first => $node, migrate => \@commands, $self->travels);
	# rows that are written before the other nodes have had their turn
	if (!$strict && chance(0.4))
	{
		my @writes = map {
				"DO \$do\$ BEGIN $_; "
			  . "EXCEPTION WHEN integrity_constraint_violation THEN NULL; END \$do\$"
		  }
		  map { /^INSERT INTO \w+  VALUES/ ? 'NULL' : $_ } @before, $self->insert($changed),
		  $self->update($changed, undef, 1);
		my $together = !grep { /ADD VALUE/ } @commands;
		@item{qw(others migrate)} = (
			\@commands,
			[
				$together
				? ('BEGIN', $writes[0], 'SET CONSTRAINTS ALL IMMEDIATE', @commands, 'COMMIT')
				: @commands,
				@writes[ 1, 2 ]
			]);
		splice @{ $item{migrate} }, -3, 0,
			"DO \$do\$ BEGIN "
		  . $self->update($changed)
		  . '; EXCEPTION WHEN OTHERS THEN NULL; END $do$'
		  if $together;
	}
	return $self->item(%item),
	  map { $self->item(on => pick(@{ $self->{nodes} }), do => [ $self->insert($changed) ]) }
	  1 .. pick(0, 2);
}

# A table that has been filled on one node becomes a partition on all.
sub attaching
{
	my ($self, $node, $t) = @_;
	my $part = "$t->{name}_9";
	my ($create, $attach) = (
		"CREATE TABLE $part "
		  . "(LIKE $t->{name} INCLUDING DEFAULTS INCLUDING CONSTRAINTS INCLUDING GENERATED)",
		"ALTER TABLE $t->{name} ATTACH PARTITION $part FOR VALUES IN (900)");
	my $key = { %{ $self->new_key($t) }, part => 900 };
	my $fill =
		"INSERT INTO $part ("
	  . join(', ', @{ $t->{key} })
	  . ') VALUES ('
	  . join(', ', @$key{ @{ $t->{key} } }) . ')';
	return $self->item(
		first => $node,
		migrate => [ $create, $fill, $attach ],
		$self->{group} ? $self->travels : (others => [ $create, $attach ]));
}

# Two independent migrations, which the other nodes run in the opposite order.
sub attributes
{
	my ($self) = @_;
	return if @{ $self->{address} } || !$self->has_kind('address');
	my @commands = map { "ALTER TYPE address ADD ATTRIBUTE $_ text" } qw(city zip);
	$self->{address} = [qw(city zip)];
	return $self->item(first => 'a', migrate => \@commands, others => [ reverse @commands ]);
}

# --- what administrators do -----------------------------------------------------------------------

# A table is restored from yesterday's dump after a wrong statement.
sub restoring
{
	my ($self, $node, $t) = @_;
	return if $t->{view} || $self->is_related($t);
	my $format = pick(qw(custom custom directory tar));
	my @dump = (
		"--format=$format", "--table=$t->{name}",
		$t->{partitioned}
		? ("--table=$t->{name}_*", pick([], ['--load-via-partition-root'])->@*)
		: ());
	my @restore = @{
		pick(
			['--data-only'],
			['--section=data'],
			[qw(--data-only --single-transaction)],
			$format eq 'tar' ? () : [qw(--data-only --jobs=2)],
			$t->{keyless} ? () : [qw(--data-only --disable-triggers)],
			$t->{keyless} || $t->{partitioned}
			? ()
			: ( ['--clean'], ['--clean'],
				[qw(--clean --if-exists --single-transaction)],
				[qw(--clean --if-exists --exit-on-error --single-transaction)]))
	};
	# --clean may end with loading the dump on another node, which has the attributes of
	# address in another order
	@restore = '--data-only' if $restore[0] eq '--clean' && @{ $self->{address} };
	push @dump, pick('--column-inserts', '--column-inserts --rows-per-insert=3') if chance(0.25);
	return $self->item(
		on => $node,
		care => 'restore',
		table => $t->{name},
		dump => "@dump",
		restore => "@restore",
		replicate => $t->{replicate},
		write => $self->delete($t));
}

# The whole database is dumped, and loaded into another one.
sub staging
{
	my ($self, $node) = @_;
	my @runs = @{
		pick(
			[''],
			['--jobs=2'],
			['--single-transaction'],
			[ map { "--section=$_" } qw(pre-data data post-data) ],
			[ '--schema-only', '--data-only --disable-triggers' ],
			[ '', '--clean --if-exists' ])
	};
	return $self->item(
		on => $node,
		care => 'stage',
		dump => pick('--format=custom', '--format=directory --jobs=2', '--format=custom --inserts'),
		restore => \@runs);
}

# A partition is corrected while it is on its own.  If only one node detaches it, what is deleted
# there stays elsewhere, and values that merge are merged with the old ones, as the manual says.
sub detaching
{
	my ($self, $node, $t) = @_;
	return if !$t->{partitioned};
	my $travels = $self->travels;
	return if !$travels && ($t->{merging} || grep { merges($_) } @{ $t->{columns} });
	my $part = "$t->{name}_0";
	my @do = map { s/\b$t->{name}\b/$part/r } $self->update($t, undef, 1), $self->update($t),
	  $self->insert($t, undef, { %{ $self->new_key($t) }, part => 1 }) =~ s/ ON CONFLICT.*//r;
	push @do, "DELETE FROM $part WHERE part = 0" if $travels && chance(0.5);
	@do = (
		"ALTER TABLE $t->{name} DETACH PARTITION $part",
		@do, "ALTER TABLE $t->{name} ATTACH PARTITION $part FOR VALUES IN (0, 1)");
	return $self->item(
		$travels ? (first => $node, migrate => \@do, travels => 1) : (on => $node, do => \@do));
}

sub tending
{
	my ($self, $node, $t) = @_;
	return $self->item(tend => ["SELECT converge.unreplicate('$t->{name}')"]),
	  $self->item(tend => [ $t->{replicate} ])
	  if !$t->{keyless} && chance(0.1);
	my $c = pick(grep { $STRATEGY{ $_->{kind} } && !$t->{unique}{ $_->{name} } } free($t));
	if ($c && $t->{replicate} !~ /granularity/ && chance(0.15))
	{
		$t->{merging} = 1;
		return $self->item(
			on => $node,
			tend => [
				"SELECT converge.set_strategy('$t->{name}', '$c->{name}', '"
				  . pick('lww', @{ $STRATEGY{ $c->{kind} } }) . q{')}
			]);
	}
	my @own = map {
		my $own = $_;
		map { "$_ converge.$own" } 'VACUUM FULL', 'ANALYZE', 'REINDEX TABLE'
	} qw(tombstones quarantine log states);
	my @other = grep { $_ ne $node } @{ $self->{nodes} };
	my @all = (
		"REINDEX TABLE $t->{name}",
		"VACUUM FULL $t->{name}",
		"VACUUM ANALYZE $t->{name}",
		$t->{keyless} || $t->{partitioned}
		? ()
		: "CLUSTER $t->{name} USING " . ($t->{name} =~ s/n+$//r) . '_pkey');
	return $self->item(
		on => $node,
		tend => [
			pick(
				@all,
				pick(@own),
				"SELECT converge.repair('$t->{name}', '" . pick(@other) . "')",
				$t->{keyless} || $t->{by_index}
				? ()
				: "SELECT converge.move_state('$t->{name}', '" . pick(qw(column outside)) . "')",
				"SELECT converge.join('" . pick(@other) . "')",
				"SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
				  . "WHERE datname = current_database() AND backend_type LIKE 'pg_converge%'")
		]);
}

sub care
{
	my ($self, $node, $t) = @_;
	return $self->item(on => $node, care => pick(qw(fast immediate kill))) if chance(0.03);
	return $self->staging($node) if chance(0.05);
	return
		 chance(0.3) && $self->restoring($node, $t)
	  || chance(0.6) && $self->detaching($node, $t)
	  || $self->tending($node, $t);
}

# Another node, after all that has been.
sub newcomer
{
	my ($self) = @_;
	return if @{ $self->{nodes} } > 2;
	push @{ $self->{nodes} }, 'c';
	return $self->item(on => 'c', care => 'join'), $self->transaction('c');
}

# A server is replaced by a backup that lacks some transactions, and is written to at once.
sub failover
{
	my ($self) = @_;
	my ($node, $t) = (pick(@{ $self->{nodes} }), pick(@{ $self->{tables} }));
	return $self->item(
		way => 'in turn',
		items => [
			$self->item(on => $node, care => 'backup'),
			(map { $self->transaction(pick(@{ $self->{nodes} }), undef, $t) } 1 .. 4),
			$self->item(on => $node, care => pick('start backup', 'promote')),
			$self->item(
				on => $node,
				do => [ chance(0.7) ? $self->update($t, undef, 1) : $self->insert($t) ]),
			$self->transaction($node)
		]);
}

# A server goes down while nodes are apart, or one of them hears of the others already.
sub interruption
{
	my ($self, $node) = @_;
	return $self->item(on => $node, care => pick(qw(hear hear hear hear hear fast immediate kill)));
}

# A fault while the nodes are catching up with one another.
sub late_fault
{
	my ($self) = @_;
	return $self->item(
		on => pick(@{ $self->{nodes} }),
		care => pick(qw(cut cut kill immediate)),
		late => 1);
}

1;
