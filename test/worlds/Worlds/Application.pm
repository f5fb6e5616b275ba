# Makes an application and its life: tables, and rounds of transactions and migrations, all
# of them text.  It knows columns and not rows.
#
# A world is a list of items.  Each has a number, by which it can be left out when a failure
# is made smaller:
#	{ all => SQL }				a definition, on the nodes and the plain server; as => a role
#	{ nodes => SQL }			on the nodes only; { each => SQL } likewise,
#								with the node's number for %d
#	{ a => SQL }				on node a only; { one => SQL } on node a and the plain server
#	{ way => 'in turn' | 'side by side' | 'rivals' | 'crossing', items => [...] }
#								a round, which consists of:
#		{ on => 'a', do => [ SQL... ] }		a transaction, or separate statements; as => a role
#		{ first => 'a', migrate => [ SQL... ] }	run on all,
#							but the others run others => [ SQL... ] if given;
#							with travels, pg_converge sends the commands to them
#		{ on => 'a', tend => [ SQL... ] }	changes no row; runs on one node,
#							or on all if there is no "on"
#		{ on => 'a', care => WHAT, ... }	an administrator's action or a fault: see Judge.pm
#
# In a group, made as in the README, the definitions run on node a, and the others join before the
# first round.  With SETUP=hand in the environment each node is set up by hand.
package Worlds::Application;

use strict;
use warnings;
use parent qw(Worlds::Statements Worlds::Changes Worlds::Schemas Worlds::Crossings);
use Worlds::Kinds;

my @ACTIONS = ('CASCADE', 'SET NULL', 'RESTRICT', 'NO ACTION', 'SET DEFAULT', 'CASCADE');

sub new
{
	my ($class, $seed) = @_;
	srand $seed;
	my $self = bless {
		seed => $seed,
		items => 0,
		columns => 0,
		tables => [],
		setup => [],
		late => [],
		address => [],
		amount => 'bigint',
		own_values => 0,
		emptying => 0.04
	}, $class;
	$self->{nodes} = chance(0.15) ? [qw(a b c)] : [qw(a b)];
	$self->{first_nodes} = [ @{ $self->{nodes} } ];
	$self->{group} = ($ENV{SETUP} // '') ne 'hand';
	my $ordinary = chance(0.25);
	$self->{role} = $ordinary || $self->{group} ? 'app' : '';
	$self->{forced} = $ordinary && $seed % 2;
	$self->{guest} = chance(0.15);
	$self->all("CREATE FUNCTION longer(mine $_, theirs $_) RETURNS $_ IMMUTABLE "
		  . "LANGUAGE sql AS 'SELECT greatest(mine, theirs)'")
	  for qw(int text);
	$self->all("CREATE FUNCTION perform(statement text) RETURNS void SECURITY DEFINER "
		  . "LANGUAGE plpgsql AS 'BEGIN EXECUTE statement; END'");
	$self->all("CREATE COLLATION nocase (provider = icu, locale = 'und-u-ks-level2', "
		  . "deterministic = false)");
	$self->all("CREATE TYPE mood AS ENUM ('sad', 'ok', 'glad')");
	$self->all('CREATE DOMAIN amount AS bigint');
	$self->all("CREATE DOMAIN code AS varchar(8) CHECK (VALUE <> 'D3')");
	$self->all(q{DO $$ BEGIN EXECUTE (SELECT 'CREATE TYPE grade AS ENUM (' }
		  . q{|| string_agg(quote_literal('g' || i), ', ') || ')' }
		  . q{FROM generate_series(199, 0, -1) i); END $$});
	$self->all(q{CREATE FUNCTION noise(n int) RETURNS text IMMUTABLE LANGUAGE sql RETURN }
		  . q{(SELECT string_agg(md5(n || '-' || i), '') FROM generate_series(1, 150) i)});
	$self->all('CREATE TYPE address AS (street text)');
	$self->make_table("t$_") for 1 .. pick(1, 1, 2, 3);
	$self->make_numbered if chance(0.3);
	$self->make_wide if chance(0.1);
	$self->make_triggers if chance(0.3);
	return $self;
}

sub item { my ($self, %item) = @_; return { number => ++$self->{items}, %item } }
sub all { my ($self, $sql) = @_; push @{ $self->{setup} }, $self->item(all => $sql); return }
sub late { my ($self, $sql) = @_; push @{ $self->{late} }, $self->item(all => $sql); return }
sub on_one { my ($self, %item) = @_; push @{ $self->{late} }, $self->item(%item); return }
sub by_hand { my ($self, %item) = @_; return $self->{group} ? () : $self->on_one(%item) }

sub travels
{
	my ($self) = @_;
	return $self->{group} || $self->{role} && chance(0.5) ? (travels => 1) : ();
}

sub column
{
	my ($self, $name, $kind) = @_;
	return { name => $name, kind => $kind, id => ++$self->{columns} };
}

# --- tables ---------------------------------------------------------------------------

# A unique constraint or index, of this column alone or together with another.
sub make_unique
{
	my ($self, $t, $c, $other) = @_;
	my @names = map { $_->{name} } $c,
	  $other != $c && $KIND{ $other->{kind} }[3] && chance(0.3) ? $other : ();
	$t->{unique}{$_} = $t->{fixed}{$_} = 1 for @names;
	push @names, 'part' if $t->{partitioned};
	if (chance(0.6))
	{
		my $when = pick('', '', '', ' DEFERRABLE', ' DEFERRABLE INITIALLY DEFERRED');
		$t->{deferred} ||= $when;
		return 'UNIQUE (' . join(', ', @names) . ")$when";
	}
	$names[0] = "lower($names[0])" if $c->{kind} =~ /^(text|varchar)$/;
	my $where = pick('', " WHERE $other->{name} IS NOT NULL");
	$t->{fixed}{ $other->{name} } = 1 if $where;
	push @{ $t->{after} }, "CREATE UNIQUE INDEX ON $t->{name} (" . join(', ', @names) . ")$where";
	return;
}

sub make_constraints
{
	my ($self, $t, @columns) = @_;
	my @parts;
	for my $c (grep { $KIND{ $_->{kind} }[3] } @columns)
	{
		push @parts, $self->make_unique($t, $c, pick(@columns)) if chance(0.35);
	}
	my ($span) = grep { $_->{kind} eq 'span' } @columns;
	if ($span && !$t->{partitioned} && chance(0.8))
	{
		$t->{unique}{ $span->{name} } = $t->{fixed}{ $span->{name} } = 1;
		push @parts, "EXCLUDE USING gist ($span->{name} WITH &&)";
	}
	my ($low, $high) = grep { $_->{kind} eq 'int' && !$t->{unique}{ $_->{name} } } @columns;
	if ($high && chance(0.5))    # two nodes can each keep to it and break it together
	{
		$t->{fixed}{ $_->{name} } = 1 for $low, $high;
		push @parts, "CHECK ($low->{name} <= $high->{name} + 2)";
	}
	return @parts;
}

sub make_table
{
	my ($self, $name) = @_;
	my $t = {
		name => $name,
		grown => 0,
		unique => {},
		generated => 0,
		after => [],
		partitioned => chance(0.2)
	};
	my @keyable = grep { $KIND{$_}[3] } @KINDS;
	my @key = (
		$self->column('k1', chance(0.6) ? 'int' : pick(@keyable)),
		chance(0.25) ? $self->column('k2', pick(@keyable, 'mood')) : ());
	my @rest = map {
		$self->column("c$_",
			chance(0.3) ? pick(qw(int int int text numeric span amount address)) : pick(@KINDS))
	} 1 .. 2 + int rand 4;
	$_->{default} = $KIND{ $_->{kind} }[1]->(7)
	  for grep { $_->{kind} ne 'address' && !is_filled($_) && chance(0.15) } @rest;
	push @key, $self->column('part', 'int') if $t->{partitioned};
	$t->{columns} = [ @key, @rest ];
	$t->{key} = [ map { $_->{name} } @key ];
	$t->{fixed} = { map { $_ => 1 } @{ $t->{key} } };
	$t->{keyless} = !$t->{partitioned} && chance(0.08);
	my @constraints = $self->make_constraints($t, @rest);
	delete $_->{default} for grep { $t->{unique}{ $_->{name} } } @rest;
	my @parts =
	  (listed(sub { Worlds::Changes::definition($_) }, ', ', @{ $t->{columns} }), @constraints);
	$t->{by_index} = !$t->{keyless} && !$t->{partitioned} && chance(0.1);
	push @parts,
	  ($t->{by_index} ? "CONSTRAINT ${name}_pkey UNIQUE (" : 'PRIMARY KEY (')
	  . join(', ', @{ $t->{key} }) . ')'
	  if !$t->{keyless};
	push @{ $t->{after} }, map { "ALTER TABLE $name ALTER $_ SET NOT NULL" } @{ $t->{key} }
	  if $t->{by_index};
	my @numbers = grep { $_->{kind} eq 'int' && $_->{name} ne 'part' } @{ $t->{columns} };

	if (@numbers && chance(0.2))
	{
		my @from = map { pick(@numbers)->{name} } 1, 2;
		$t->{fixed}{$_} = 1 for @from;
		push @parts, "g int GENERATED ALWAYS AS ($from[0] + $from[1]) STORED";
		$t->{generated} = 1;
	}
	my ($parent) =
	  grep { !$_->{keyless} && !$_->{partitioned} && @{ $_->{key} } == 1 } chance(0.2) ? $t : (),
	  @{ $self->{tables} };
	if ($parent && chance(0.5))
	{
		my $c = $self->column('parent', $parent->{columns}[0]{kind});
		push @{ $t->{columns} }, $c;
		push @parts,
			Worlds::Changes::definition($c)
		  . " REFERENCES $parent->{name} ($parent->{key}[0]) ON DELETE "
		  . pick(@ACTIONS)
		  . ' ON UPDATE '
		  . pick(@ACTIONS)
		  . pick('', '', ' DEFERRABLE INITIALLY DEFERRED');
		$t->{parent} = $parent->{name};
		$t->{unique}{parent} = $t->{fixed}{parent} = 1;    # a value of its own side
	}
	$self->all("CREATE TABLE $name ("
		  . join(', ', @parts) . ')'
		  . ($t->{partitioned} ? ' PARTITION BY LIST (part)' : ''));
	$self->make_partitions($t) if $t->{partitioned};
	$self->all($_) for @{ $t->{after} };
	$self->make_replicated($t);
	push @{ $self->{tables} }, $t;
	return;
}

sub make_partitions
{
	my ($self, $t) = @_;
	my $name = $t->{name};
	$self->all("CREATE TABLE ${name}_0 PARTITION OF $name FOR VALUES IN (0, 1)");
	if (!$t->{generated} && chance(0.4))    # its columns are in another order
	{
		$self->all("CREATE TABLE ${name}_1 (gone int, "
			  . "LIKE $name INCLUDING DEFAULTS INCLUDING CONSTRAINTS); "
			  . "ALTER TABLE ${name}_1 DROP gone, DROP part, ADD part int NOT NULL;"
			  . " ALTER TABLE $name ATTACH PARTITION ${name}_1 FOR VALUES IN (2, 3)");
	}
	else
	{
		$self->all("CREATE TABLE ${name}_1 PARTITION OF $name FOR VALUES IN (2, 3)");
	}
	my $parted = chance(0.3);
	$self->all("CREATE TABLE ${name}_2 PARTITION OF $name DEFAULT"
		  . ($parted ? ' PARTITION BY RANGE (part)' : ''));
	return if !$parted;
	$self->all("CREATE TABLE ${name}_2a PARTITION OF ${name}_2 FOR VALUES FROM (MINVALUE) TO (7)");
	$self->all("CREATE TABLE ${name}_2b PARTITION OF ${name}_2 FOR VALUES FROM (7) TO (MAXVALUE)");
	return;
}

sub make_replicated
{
	my ($self, $t) = @_;
	my @options;
	push @options, "granularity => 'row'" if chance(0.15);
	push @options, "on_delete => '" . pick(qw(delete_wins update_wins)) . q(') if chance(0.25);
	push @options, "key => '$t->{name}_pkey'" if $t->{by_index};
	push @options, "state => 'outside'"
	  if !$self->{group} && !$t->{keyless} && !$t->{by_index} && chance(0.3);
	$t->{replicate} = 'SELECT converge.replicate(' . join(', ', "'$t->{name}'", @options) . ')';
	$t->{view} = chance(0.2);
	$self->late(Worlds::Changes::view($t)) if $t->{view};
	my $forced = $self->{forced};    # so that the policy binds the application, too

	if ($forced || $self->{guest} && chance(0.7))
	{
		my ($c) = grep { $KIND{ $_->{kind} }[3] } @{ $t->{columns} };
		$self->late("ALTER TABLE $t->{name} ENABLE ROW LEVEL SECURITY"
			  . ($forced ? ', FORCE ROW LEVEL SECURITY' : ''));
		$self->late("CREATE POLICY mine ON $t->{name} USING ($c->{name} <> "
			  . $KIND{ $c->{kind} }[1]->(3) . ')'
			  . pick('', ' WITH CHECK (true)'));
	}
	# rows from before replicate(): on all nodes, as after a copy, or on one only
	$self->on_one(
		(grep { merges($_) } @{ $t->{columns} })
		? 'one'
		: pick('all', 'one') => 'DO $do$ BEGIN '
		  . ($self->insert($t, 0, $self->new_key($t, 0)) =~ s/ ON CONFLICT.*//r)
		  . '; EXCEPTION WHEN integrity_constraint_violation THEN NULL; END $do$'
	) if !$t->{keyless} && !$t->{parent} && chance(0.2);
	$self->by_hand(nodes => $t->{replicate});
	$self->on_one(a => "SELECT converge.unreplicate('$t->{name}'); $t->{replicate}")
	  if $self->{group} && @options;
	my @merging =
	  grep { $STRATEGY{ $_->{kind} } && !$t->{unique}{ $_->{name} } } Worlds::Changes::free($t);
	return if !@merging || "@options" =~ /granularity/ || chance(0.7);
	my $c = pick(@merging);
	$t->{merging} = 1;
	$self->on_one(a => "SELECT converge.set_strategy('$t->{name}', '$c->{name}', '"
		  . pick(@{ $STRATEGY{ $c->{kind} } })
		  . q{')});
	return;
}

# Ids that the database gives out, and rows that refer to them.  They are told apart by their tag.
sub make_numbered
{
	my ($self) = @_;
	my $id = pick(
		'int GENERATED BY DEFAULT AS IDENTITY',
		'int GENERATED ALWAYS AS IDENTITY',
		'serial',
		('int GENERATED BY DEFAULT AS IDENTITY (INCREMENT BY -1)') x 2,
		"int DEFAULT nextval('numbers'::text)",
		'uuid DEFAULT gen_random_uuid()',
		'uuid DEFAULT converge.uuid7()',
		'bigint DEFAULT converge.next_id()');
	$self->all('CREATE SEQUENCE numbers');
	$self->all("CREATE TABLE doc (id $id PRIMARY KEY, tag text, "
		  . "made timestamptz DEFAULT clock_timestamp()) WITH (fillfactor = 10)");
	$self->all('CREATE TABLE part_of (id int GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, doc '
		  . ($id =~ /^uuid/ ? 'uuid' : 'bigint')
		  . ' REFERENCES doc ON DELETE CASCADE, tag text, made timestamptz)');
	$self->by_hand(nodes => "SELECT converge.replicate('$_')") for qw(doc part_of);
	$self->by_hand(each => 'SELECT converge.own_sequences(%d, 16)');
	$self->{numbered} = 1;
	return;
}

# Either half of a row fits a page, but not both.
sub make_wide
{
	my ($self) = @_;
	$self->all(
		'CREATE TABLE wide (id int PRIMARY KEY, ' . join(', ', map { "a$_ text" } 1 .. 400) . ')');
	$self->by_hand(nodes => q{SELECT converge.replicate('wide')});
	$self->{wide} = 1;
	return;
}

sub make_triggers
{
	my ($self) = @_;
	my ($t) = grep { !$_->{keyless} } @{ $self->{tables} } or return;
	$t->{audited} = 1;
	$self->all('CREATE TABLE audit (what text PRIMARY KEY, n int NOT NULL)');
	$self->by_hand(nodes => q{SELECT converge.replicate('audit')});
	my ($c) = grep { $_->{kind} eq 'int' && !$t->{fixed}{ $_->{name} } } @{ $t->{columns} };
	if ($c && chance(0.3))
	{
		$t->{fixed}{ $c->{name} } = 1;
		$self->late("CREATE FUNCTION counted() RETURNS trigger "
			  . "LANGUAGE plpgsql AS \$\$ BEGIN new.$c->{name} := coalesce(new.$c->{name}, 0) + 1; "
			  . "RETURN new; END \$\$");
		$self->late("CREATE TRIGGER counted BEFORE INSERT OR UPDATE ON $t->{name} FOR EACH ROW "
			  . "EXECUTE FUNCTION counted()");
	}
	my ($event, $each, $rows) = @{
		pick(
			[
				'INSERT OR UPDATE OR DELETE',
				'ROW', 'SELECT TG_OP || coalesce(new.k1, old.k1)::text, 1'
			],
			[
				pick(qw(INSERT UPDATE DELETE)), 'STATEMENT',
				'SELECT TG_OP || k1, count(*) FROM changed GROUP BY 1'
			])
	};
	$self->late("CREATE FUNCTION audited() RETURNS trigger "
		  . "LANGUAGE plpgsql AS \$\$ BEGIN INSERT INTO audit $rows ON CONFLICT (what) DO NOTHING; "
		  . "RETURN NULL; END \$\$");
	my $constraint = $each eq 'ROW' && chance(0.4);
	$self->late(
			'CREATE'
		  . ($constraint ? ' CONSTRAINT' : '')
		  . " TRIGGER audited AFTER $event ON $t->{name}"
		  . ($constraint ? ' DEFERRABLE INITIALLY DEFERRED' : '')
		  . (
			$each eq 'ROW'
			? ''
			: ' REFERENCING ' . ($event eq 'DELETE' ? 'OLD' : 'NEW') . ' TABLE AS changed')
		  . " FOR EACH $each EXECUTE FUNCTION audited()");
	return;
}

# --- rounds ---------------------------------------------------------------------------------------

sub in_turn
{
	my ($self) = @_;
	my @items = chance(0.04) ? $self->newcomer : ();
	for (1 .. 6 + int rand 12)
	{
		my $node = pick(@{ $self->{nodes} });
		my $t = pick(@{ $self->{tables} });
		push @items,
			chance(0.14) ? $self->migration_in_turn($node, $t)
		  : chance(0.12) ? $self->care($node, $t)
		  : $self->transaction($node);
	}
	return @items;
}

# Each side writes a whole row of each table, so that all columns are on their way across a
# migration.
sub fresh_rows
{
	my ($self) = @_;
	my @tables = grep { $_ != ($self->{sole} || 0) } @{ $self->{tables} };
	return map {
		my $side = $_;
		$self->item(
			on => $self->{nodes}[$side],
			do => [ map { $self->replace($_, $side) } @tables ])
	} 0 .. $#{ $self->{nodes} };
}

sub side_by_side
{
	my ($self) = @_;
	my @items;
	$self->{own_values} += 40;
	my $last = pick(0, 1, 1, 2);
	# a table that only one side writes to can also be emptied, or updated as a whole
	local $self->{sole} =
		 @{ $self->{tables} } > 1
	  && chance(0.5)
	  && pick(grep { !$self->is_related($_) } @{ $self->{tables} });
	local $self->{sole_side} = int rand @{ $self->{nodes} };
	for my $part (0 .. $last)
	{
		if ($part)
		{
			my @before = $self->fresh_rows;
			my $migration =
				 chance(0.5) && $self->attributes
			  || $self->migration_apart
			  || $self->migration_apart
			  || next;
			push @items, @before, $migration, $self->fresh_rows;
		}
		for (1 .. 4 + int rand 8)
		{
			my $side = int rand @{ $self->{nodes} };
			push @items, $self->transaction($self->{nodes}[$side], $side);
		}
	}
	push @items, $self->late_fault if chance(0.06);
	push @items, $self->interruption(pick(@{ $self->{nodes} })) if !$last && chance(0.3);
	return @items;
}

sub rivals
{
	my ($self) = @_;
	$self->{fresh} = ($self->{fresh} // 20) + 10;
	local $self->{emptying} = pick(0.02, 0.02, 0.2);
	my @items = map { $self->transaction(pick(@{ $self->{nodes} })) } 1 .. 8 + int rand 14;
	splice @items, rand @items, 0, $self->interruption(pick(@{ $self->{nodes} })) if chance(0.25);
	push @items, map { $self->item(on => $self->{nodes}[$_], do => [ $self->write_wide($_) ]) } 0, 1
	  if $self->{wide};
	push @items, $self->late_fault if chance(0.06);
	return @items;
}

sub world
{
	my ($self, @ways) = @_;
	my @rounds;
	push @rounds, $self->item(
		way => 'in turn',
		items => [
			(     $self->{wide}
				? $self->item(on => 'a', do => ['INSERT INTO wide (id) VALUES (1)'])
				: ()),
			map {
				my $t = $_;
				map {
					$self->item(
						on => $self->{nodes}[ $_ % 2 ],
						do => [ $self->insert($t, $_ % 2) ])
				} 1 .. 3
			} @{ $self->{tables} }
		]);
	my @mixed = grep { $_ ne 'crossing' } @ways;
	my @lived = @mixed ? map { pick(@mixed) } 1 .. 1 + int rand 3 : ();
	for my $way (map { $_ eq 'rivals' ? ($_, 'in turn') : $_ } @lived)
	{
		my $make = $way =~ tr/ /_/r;
		# a row must not depend on one that another side deletes
		push @rounds,
		  $self->item(
			way => 'in turn',
			items => [
				map { $self->item(on => 'a', do => ["UPDATE $_->{name} SET parent = NULL"]) }
				grep { $_->{parent} } @{ $self->{tables} }
			]) if $way eq 'side by side';
		push @rounds, $self->item(way => $way, items => [ $self->$make ]);
		# rows that others may be waiting behind in quarantine get other unique values
		push @rounds,
		  $self->item(
			way => 'in turn',
			items => [
				map { $self->item(on => pick(@{ $self->{nodes} }), do => [$_]) }
				map { $self->shift_unique($_) } @{ $self->{tables} }
			]) if $way eq 'rivals' && chance(0.5);
	}
	push @rounds, $self->new_schemas if grep({ $_ eq 'in turn' } @ways) && chance(0.5);
	my @crossings = $self->{group} && @mixed < @ways ? $self->crossings : ();
	push @rounds, $self->failover if grep({ $_ eq 'in turn' } @ways) && chance(0.25);
	push @rounds, @crossings;
	my @rest = (@{ $self->{late} }, @rounds);
	# types and functions that nothing uses only take time
	for my $item (reverse @{ $self->{setup} })
	{
		my ($name) = $item->{all} =~ /CREATE (?:FUNCTION|COLLATION|TYPE|DOMAIN) (\w+)/;
		unshift @rest, $item if !$name || words(@rest) =~ /\b$name\b/;
	}
	return {
		seed => $self->{seed},
		group => $self->{group},
		nodes => $self->{first_nodes},
		role => $self->{role},
		items => \@rest
	};
}

1;
