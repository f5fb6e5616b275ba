# Migrations that make new objects, in the forms that dumps and migration tools use, and changes of
# keys. They come in a last round, and most are sent to the other nodes.
package Worlds::Schemas;

use strict;
use warnings;
use Worlds::Kinds;

# Each returns steps that run on any node. A step is a list of commands, one statement that
# writes, or an item. They are given a new name, and a table of the application with a query of
# its key.
my %RECIPES = (
	copy => sub {
		my ($n, $t) = @_;
		return [
			pick(
				"CREATE TABLE $n AS TABLE $t",
				"SELECT * INTO $n FROM $t",
				"CREATE TABLE $n AS TABLE $t WITH NO DATA")
		  ],
		  "DELETE FROM $n", pick(["DROP TABLE $n"], []);
	},
	temporary => sub {
		my ($n) = @_;
		return [
			"CREATE TEMP TABLE ${n}_model (id int PRIMARY KEY, v int DEFAULT 4)",
			"CREATE TABLE $n (LIKE ${n}_model INCLUDING ALL)",
			"INSERT INTO $n (id) VALUES (1)",
			"DROP TABLE ${n}_model, $n",
			"CREATE TABLE $n (id int PRIMARY KEY, w text)"
		  ],
		  "INSERT INTO $n (id, w) VALUES (2, 'again')";
	},
	function => sub {
		my ($n) = @_;
		return [
			'SET check_function_bodies = off',
			"CREATE FUNCTION $n() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM public.$n'",
			'RESET check_function_bodies',
			"CREATE TABLE $n (id int PRIMARY KEY, seen bigint DEFAULT $n())"
		  ],
		  map { "INSERT INTO $n (id) VALUES ($_)" } 1, 2;
	},
	refresh => sub {
		my ($n, $t) = @_;
		return [
			"CREATE MATERIALIZED VIEW ${n}_view AS SELECT count(*) FROM $t WITH NO DATA",
			"REFRESH MATERIALIZED VIEW ${n}_view"
		  ],
		  ["CREATE TABLE $n AS TABLE ${n}_view"];
	},
	closing => sub {
		my ($n) = @_;
		my ($refresh, $clear) = ("REFRESH MATERIALIZED VIEW ${n}_view", "DELETE FROM $n");
		return [
			"CREATE TABLE $n (id int PRIMARY KEY)",
			"CREATE MATERIALIZED VIEW ${n}_view AS SELECT count(*) FROM $n"
		  ],
		  "INSERT INTO $n VALUES (1), (2)",
		  pick([ $refresh, $clear ], [ 'BEGIN', $refresh, $clear, 'COMMIT' ]),
		  ["CREATE TABLE ${n}_total AS TABLE ${n}_view"];
	},
	lookup => sub {
		my ($n) = @_;
		return [
			"CREATE TABLE $n (id int PRIMARY KEY, region text)",
			"CREATE FUNCTION $n(int) RETURNS text IMMUTABLE LANGUAGE sql "
			  . "AS 'SELECT region FROM public.$n WHERE id = \$1'",
			"CREATE TABLE ${n}_sale (id int PRIMARY KEY, "
			  . pick("region text GENERATED ALWAYS AS ($n(id)) STORED",
				"CHECK ($n(id) IS NOT NULL)")
			  . ')'
		  ],
		  "INSERT INTO $n VALUES (1, 'north'), (2, 'south')",
		  "INSERT INTO ${n}_sale (id) VALUES (1), (2)";
	},
	spared => sub {
		my ($n) = @_;
		return ["CREATE TABLE $n (id int PRIMARY KEY, v int CONSTRAINT cap CHECK (v < 99))"],
		  "INSERT INTO $n VALUES (1, 10)", "UPDATE $n SET v = v - 60",
		  [ "ALTER TABLE $n ADD CHECK (v >= 0) NOT VALID", "ALTER TABLE $n DROP CONSTRAINT cap" ],
		  "UPDATE $n SET v = v + " . pick(1, 50);
	},
	audited => sub {
		my ($n) = @_;
		return [
			"CREATE TABLE $n (id int PRIMARY KEY)",
			"CREATE FUNCTION $n() RETURNS trigger LANGUAGE plpgsql AS \$\$ BEGIN "
			  . "PERFORM current_setting('$n.user_id', true)::int; RETURN NULL; END \$\$",
			"CREATE TRIGGER audit AFTER INSERT ON $n FOR EACH ROW EXECUTE FUNCTION $n()",
		  ],
		  { all => "ALTER TABLE $n ENABLE ALWAYS TRIGGER audit" },
		  [ "SET $n.user_id = 7", "CREATE INDEX ON $n ((id + 1))" ],
		  map { "INSERT INTO $n VALUES ($_)" } 1, 2;
	},
	tenant => sub {
		my ($n) = @_;
		return [
			"CREATE SCHEMA $n",
			"SELECT converge.replicate_schema('$n', future => true)",
			"CREATE TABLE $n.person (id int PRIMARY KEY)"
		  ],
		  "INSERT INTO $n.person VALUES (1)", ["CREATE TABLE $n AS SELECT id FROM $n.person"];
	},
	keys => sub {
		my ($n) = @_;
		my $write = sub {
			"UPDATE $n SET v = v + 10 WHERE id = " . pick(1 .. 3),
			  "DELETE FROM $n WHERE id = " . pick(1 .. 9);
		};
		my @change = @{
			pick(
				["ALTER TABLE $n DROP CONSTRAINT ${n}_key, ADD PRIMARY KEY (v)"],
				["ALTER TABLE $n DROP CONSTRAINT ${n}_key"],
				[
					'BEGIN',
					"ALTER TABLE $n DROP CONSTRAINT ${n}_key",
					"UPDATE $n SET id = -id",
					"ALTER TABLE $n ADD PRIMARY KEY (v, id)",
					pick('COMMIT', 'ROLLBACK')
				])
		};
		return ["CREATE TABLE $n (id int NOT NULL, v int NOT NULL)"],
		  "INSERT INTO $n SELECT i, i FROM generate_series(1, 9) i",
		  [     "ALTER TABLE ONLY $n ADD CONSTRAINT ${n}_key "
			  . pick('PRIMARY KEY', 'UNIQUE')
			  . ' (id)' ], $write->(), \@change,
		  # the other nodes refuse writes for a moment after that
		  $change[-1] eq 'ROLLBACK' ? () : $write->();
	},
	inheritance => sub {
		my ($n) = @_;
		return [
			"CREATE TABLE $n (id int PRIMARY KEY, v int)",
			"CREATE TABLE ${n}_child (w int" . pick('', ', PRIMARY KEY (id)') . ") INHERITS ($n)"
		  ],
		  map({ "INSERT INTO $_ (id, v) VALUES (1, 1), (2, 2)" } $n, "${n}_child"),
		  "UPDATE $n SET v = 5 WHERE id = 1",
		  [
			pick(
				"ALTER TABLE $n ADD x int DEFAULT 3",
				"ALTER TABLE $n RENAME v TO y",
				"ALTER TABLE ${n}_child NO INHERIT $n")
		  ],
		  "DELETE FROM $n WHERE id = 2";
	},
	partition => sub {
		my ($n) = @_;
		return [
			"CREATE TABLE $n (id int, part int, PRIMARY KEY (id, part)) PARTITION BY LIST (part)",
			"CREATE TABLE ${n}_1 (LIKE $n" . pick('', ' INCLUDING ALL') . ')'
		  ],
		  "INSERT INTO ${n}_1 VALUES (1, 1)",
		  ["ALTER TABLE $n ATTACH PARTITION ${n}_1 FOR VALUES IN (1)"],
		  "INSERT INTO $n VALUES (2, 1)";
	});

# One of the application's tables loses its key, is written to, and gets the key back.
sub rekeying
{
	my ($self, $t) = @_;
	return if $t->{keyless} || $t->{by_index} || $self->is_related($t);
	my $name = ($t->{name} =~ s/n+$//r) . '_pkey';
	my $migrate = sub {
		$self->item(
			first => pick(@{ $self->{nodes} }),
			migrate => ["ALTER TABLE $t->{name} $_[0]"],
			$self->travels);
	};
	my $write = sub {
		map { $self->item(on => pick(@{ $self->{nodes} }), do => [$_]) } $self->update($t),
		  $self->delete($t);
	};
	return $migrate->("DROP CONSTRAINT $name"), $write->(),
	  $migrate->("ADD CONSTRAINT $name PRIMARY KEY (" . join(', ', reverse @{ $t->{key} }) . ')'),
	  $write->();
}

# The definitions that these migrations need, and their round.
sub new_schemas
{
	my ($self) = @_;
	my @items = $self->rekeying(pick(@{ $self->{tables} }));
	for my $name (map { "x$_" } 1 .. 3)
	{
		for my $step (
			$RECIPES{ pick(sort keys %RECIPES) }->($name, pick(@{ $self->{tables} })->{name}))
		{
			my $node = pick(@{ $self->{nodes} });
			push @items,
			  $self->item(
				as => 'app',
				ref $step eq 'HASH' ? %$step
				: ref $step ? (first => $node, migrate => $step, travels => 1)
				: (on => $node, do => [$step]));
		}
	}
	my $allow =
		q{GRANT SELECT ON ALL TABLES IN SCHEMA public TO app; DO $$ BEGIN }
	  . q{EXECUTE format('GRANT CREATE ON DATABASE %I TO app', current_database()); END $$};
	return $self->item(all => $allow, as => ''),
	  $self->item(nodes => q{SELECT converge.replicate_schema('public', future => true)}),
	  $self->item(way => 'in turn', items => \@items);
}

1;
