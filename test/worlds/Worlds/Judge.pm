# Runs a world on the nodes and on the plain server, and says what is wrong.
#
# In turn: a statement on either node, then all are in sync.  Side by side: both write while
# they are apart, to rows and values of their own.  In both the plain server, which runs the
# same, is right.  Rivals write to the same rows; then what must hold is in Rivals.pm,
# and the plain server goes on with the rows that are there.  Wherever it cannot say what is
# right, Ledger.pm follows each write.  Meant.pm judges the ways of a shop.
package Worlds::Judge;

use strict;
use warnings;
use parent qw(Worlds::Rivals Worlds::Ledger Worlds::Meant);
use Test::More;
use Worlds::Crossings;
use Worlds::Servers;

# A session that repeats another node's command without having looked since is taken for its twin.
my $SENDS_COMMANDS = 'SET converge.replicate_ddl = on; SELECT FROM pg_catalog.pg_class LIMIT 0';

# Large values are shown by their beginnings.
sub wrong
{
	my ($kind, $text) = @_;
	die {
		kind => $kind,
		text => ($text // '') =~ s/((\d+ large )\2)\2+/$1... /gir =~ s/(\w{40})\w+/$1.../gr
	};
}

sub new
{
	my ($class, $servers) = @_;
	return bless { servers => $servers, count => {} }, $class;
}

sub count { my ($self, $what) = @_; $self->{count}{$what}++; return }

# A world as a test of its own.
sub alone
{
	my (%world) = @_;
	my $failure = Worlds::Judge->new(Worlds::Servers->new)->run(\%world);
	ok(!$failure, 'nothing is wrong in this world') or diag "$failure->{kind}: $failure->{text}";
	return done_testing();
}

# Returns undef, or { kind, text } of what is wrong.
sub run
{
	my ($self, $world) = @_;
	my $servers = $self->{servers};
	@$self{qw(world seen reached quarantined ended had_rivals is_fresh)} =
	  ($world, {}, {}, 0, 0, 0, 0);
	my $failure;
	eval {
		my @nodes = @{ $world->{nodes} };
		my @joining = $world->{group} ? splice @nodes, 1 : ();
		$servers->begin($world->{group}, @nodes);
		for my $item (@{ $world->{items} })
		{
			last if $self->{ended};
			$self->join_group($_) for $item->{way} ? splice @joining : ();
			$item->{way} ? $self->round($item) : $self->define($item);
		}
		$self->count('ended early') if $self->{ended};
		$self->sync if $self->{is_fresh};
		$self->check_links;
		$self->check_comparison if !$self->{ended};
		1;
	} or $failure = ref $@ ? $@ : { kind => 'error ' . ($@ =~ /^(.{0,40})/s)[0], text => $@ };
	$servers->end;
	return $failure;
}

sub define
{
	my ($self, $item) = @_;
	my $servers = $self->{servers};
	my $number = 0;
	for my $name (
		$item->{a} || $item->{one} ? 'a' : $servers->nodes,
		$item->{all} || $item->{one} ? 'plain' : ())
	{
		my $sql = $item->{all} // $item->{nodes} // $item->{a} // $item->{one}
		  // sprintf $item->{each}, ++$number;
		my ($came) =
		  $servers->run_as($item->{as} // ($item->{all} && $self->{world}{role}), $name, $sql);
		wrong("definition $came->[0]", "$name: $sql\n$came->[2]") if $came->[0];
	}
	return;
}

sub sync
{
	my ($self) = @_;
	$self->{servers}->await_links if delete $self->{is_fresh};
	my $why = $self->{servers}->sync;
	wrong('sync', $why) if $why;
	return;
}

sub reach { my ($self, @items) = @_; $self->{reached}{ $_->{number} // 0 } = 1 for @items; return }

sub round
{
	my ($self, $round) = @_;
	my $servers = $self->{servers};
	my @items = @{ $round->{items} };
	$self->reach($round);
	$self->sync if !$self->{is_fresh} || $round->{way} ne 'in turn';
	return $self->${ \($round->{way} =~ tr/ /_/r) }($round)
	  if $round->{way} =~ /^(crossing|one writer|pairs)$/;
	if ($round->{way} eq 'in turn')
	{
		for my $item (@items)
		{
			$self->reach($item);
			$self->one_in_turn($item);
			return if $self->{ended};
		}
		return;
	}
	my $rivals = $round->{way} eq 'rivals';
	$self->reach(@items);
	$servers->pause($_) for $servers->nodes;
	$self->begin_rivals if $rivals;
	my %came = map { $_ => $self->one_apart($_, $rivals) } grep { !$_->{late} } @items;
	$servers->resume($_) for $servers->nodes;
	$self->disturb($_) for grep { $_->{late} } @items;
	$self->sync;

	if ($rivals)
	{
		$self->{had_rivals} = 1;
		$self->check_rivals;
		$self->refill;
		return;
	}
	for my $item (grep { !$_->{care} } @items)
	{
		my $name = $self->node($item) // 'a';
		$self->on_plain($item, $name, $came{$item}{$name}) if !$self->{ended};
	}
	$self->compare_rows if !$self->{ended};
	return;
}

sub disturb
{
	my ($self, $item) = @_;
	my ($name, $what) = ($self->node($item), $item->{care});
	$self->count($what);
	return $what =~ /^(hear|cut)$/
	  ? $self->{servers}->$what($name)
	  : $self->{servers}->restart($name, $what);
}

# Returns { node => what came of its statements }.
sub one_apart
{
	my ($self, $item, $rivals) = @_;
	my %came;
	if ($item->{care})
	{
		$self->disturb($item);
		return \%came if !$rivals;
		my $name = $self->node($item);
		$self->note_heard($name);
		$self->enter_heard($name, $item->{care} eq 'hear' ? $self->{servers}->nodes : ());
		return \%came;
	}
	for my $name ($self->node($item) // $self->{servers}->nodes)
	{
		for my $sql (transactions($self->statements($item, $name)))
		{
			local $self->{servers}{observer} = $rivals && sub { $self->note_passing($name) };
			push @{ $came{$name} }, $self->run_there($name, $item, @$sql);
			$self->note_written($name) if $rivals;
		}
	}
	return \%came;
}

sub statements
{
	my ($self, $item, $name) = @_;
	return @{ $item->{others} } if $item->{others} && $name ne $self->present($item->{first});
	return @{ $item->{do} // $item->{tend} // $item->{migrate} };
}

# Splits statements into the groups that are committed together.
sub transactions
{
	my (@sql) = @_;
	my ($open, @parts);
	for (@sql)
	{
		push @parts, [] if !$open;
		push @{ $parts[-1] }, $_;
		$open = $_ eq 'BEGIN' || $open && !/^(COMMIT|ROLLBACK)$/;
	}
	return @parts;
}

sub run_there
{
	my ($self, $name, $item, @sql) = @_;
	@sql = $self->statements($item, $name) if !@sql;
	my @came = $self->{servers}->run_as($item->{as} // $self->{world}{role}, $name, @sql);
	$came[$_][4] = $self->refusal($name, $sql[$_], $came[$_]) for grep { $came[$_][0] } 0 .. $#sql;
	return @came;
}

# --- without a plain server ---------------------------------------------------------------

# A round of Crossings.pm.  The nodes must have the same rows, in the tables and in quarantine, and
# no write may vanish.
sub crossing
{
	my ($self, $round) = @_;
	my $servers = $self->{servers};
	$self->reach(@{ $round->{items} });
	return $self->migrate_alone($round->{items}[0]) if $round->{begins};

	# the ledger cannot follow rows from one table into another
	my %attached = map {
		"@{ $_->{migrate} // [] }" =~ /TABLE (\w+) ATTACH PARTITION (\w+)/ ? ($1, 1, $2, 1) : ()
	} @{ $round->{items} };
	$self->open_ledger(grep { !$attached{$_} } $self->crossing_tables);
	local $self->{dropped} = {};
	$servers->pause($_) for $round->{together} ? () : $servers->nodes;
	for my $item (@{ $round->{items} })
	{
		$self->cross($item) if !$round->{together} || !$item->{care};
		next if !$round->{together};
		$self->settle;
		$self->enter_heard($_, $servers->nodes) for $servers->nodes;
	}
	$servers->resume($_) for $servers->nodes;
	$self->settle;
	for my $table ($self->crossing_tables)
	{
		$self->check_equal(
			$table, $_,
			qq{SELECT (to_jsonb(t) - '_converge')::text FROM $table t UNION ALL
			SELECT concat('quarantined ', "row") FROM converge.quarantined_rows
			WHERE "table" = '$table'::regclass}) for $servers->others('a');
	}
	return $self->check_ledger;
}

# The tables of such rounds, with the partitions that have been detached.
sub crossing_tables
{
	my ($self) = @_;
	return @Worlds::Crossings::TABLES, $self->{servers}->column(
		'a', q{SELECT relname FROM pg_class
		WHERE relname ~ '^booking_\d+$' AND NOT relispartition ORDER BY 1});
}

# Waits for sync, also of what the commands in the background write.
sub settle
{
	my ($self) = @_;
	$self->sync;
	$self->{servers}->await_commands($_) for $self->{servers}->nodes;
	return $self->sync;
}

# A migration that travels, and must not fail.
sub migrate_alone
{
	my ($self, $item) = @_;
	my ($servers, $name) = ($self->{servers}, $self->node($item));
	$servers->run($name, $SENDS_COMMANDS);
	for my $sql (transactions(@{ $item->{migrate} }))
	{
		my ($bad) = grep { $_->[0] } $servers->run_as('app', $name, @$sql);
		wrong("migration $bad->[0]", "$name: @$sql\n$bad->[2]") if $bad;
	}
	$servers->run($name, 'SET converge.replicate_ddl = off');
	return;
}

# One item of such a round.  A write may find no partition, its key taken, or its table dropped.
sub cross
{
	my ($self, $item) = @_;
	my ($servers, $name) = ($self->{servers}, $self->node($item));
	if ($item->{care})
	{
		my $from = $self->present($item->{from});
		$servers->hear($name, $from) if $from ne $name;
		return $self->enter_heard($name, $from);
	}
	if ($item->{migrate})
	{
		$self->migrate_alone($item);
		$self->{dropped}{$_} = 1 for "@{ $item->{migrate} }" =~ /DROP TABLE (\w+)/g;
		return $self->enter_writes($name, 1);
	}
	for my $sql ($self->statements($item, $name))
	{
		my $repairs = $sql =~ /converge\.repair\(/;
		$self->look_at($name) if $repairs;
		my $came = $servers->run($name, $sql);
		next if $came->[0] eq '42P01' && grep { $self->{dropped}{$_} } $sql =~ /\w+/g;
		wrong("crossing $came->[0]", "$name: $sql\n$came->[2]")
		  if $came->[0] && !($item->{do} && $came->[0] =~ /^23/);
		$self->enter_restored($name) if $repairs;
		$self->count("$1()") if $sql =~ /converge\.(\w+)\(/;
	}
	return $item->{do} ? $self->enter_writes($name) : $self->enter_shown($name);
}

# --- with a plain server ----------------------------------------------------------------

# A node that has just joined or was restored is *fresh*: a write that follows waits for nothing.
sub one_in_turn
{
	my ($self, $item) = @_;
	my $care = $item->{care} // '';
	$self->sync if $self->{is_fresh} && !$item->{do};
	$self->count('write at the first moment') if $self->{is_fresh};
	return $self->join_group($item->{on}) if $care eq 'join';
	return $self->{servers}->take_backup($self->node($item)) if $care eq 'backup';
	return $self->replace_server($item) if $care =~ /^(start backup|promote)$/;
	my @strategy =
		$self->{had_rivals} && $item->{tend}
	  ? $item->{tend}[0] =~ /set_strategy\('(\w+)', '(\w+)'/
	  : ();
	$self->open_ledger($strategy[0]) if @strategy;

	if ($item->{do})
	{
		my $name = $self->node($item);
		$self->on_plain($item, $name, [ $self->run_there($name, $item) ]);
	}
	elsif ($item->{migrate}) { $self->migrate($item) }
	elsif ($item->{tend}) { $self->tend($item) }
	elsif ($item->{all}) { $self->define($item) }
	elsif ($care =~ /^(restore|stage)$/) { $self->$care($item) }
	else { $self->disturb($item) }
	$self->{servers}->await_links if $item->{tend} || $care;
	$self->sync;
	$self->follow_strategy(@strategy) if @strategy && !$self->{ended};
	$self->compare_rows if !$self->{ended};
	return;
}

# Lets the plain server go on with what a new strategy makes of the values that rivals have written
# (strategies.md).  Only that column may change, and the generated one, and each value that a row
# no longer shows must be on record.
sub follow_strategy
{
	my ($self, $table, $column) = @_;
	$self->check_ledger;
	my $query = $self->row_query($table);
	my ($right, $is) = map { join ' ', $self->rows($_, $query) } qw(plain a);
	return if $is eq $right;
	$self->count('values changed by a strategy');
	local $self->{left_out}{$table} = " - '{$column,g}'::text[]";
	$self->compare_rows;
	return $self->refill;
}

# One node after the other, or the first one for all.  What fails on the first is left out on the
# others.
sub migrate
{
	my ($self, $item) = @_;
	my ($servers, $first) = ($self->{servers}, $self->present($item->{first}));
	$servers->run($first, $SENDS_COMMANDS) if $item->{travels};
	my @sql = $self->statements($item, $first);
	my @came = $self->run_there($first, $item);
	$servers->run($first, 'SET converge.replicate_ddl = off') if $item->{travels};
	$self->on_plain($item, $first, \@came);
	$self->count($item->{travels} ? 'migration that travels' : 'migration');
	return if $item->{travels};
	my (%done, $at);

	for my $part (transactions(@sql))
	{
		my $failed = grep { $came[ $at++ ][0] } @$part;
		$done{$_} = 1 for $failed ? () : @$part;
	}
	for my $other ($servers->others($first))
	{
		# otherwise there are rows that may wait for the migration
		$self->sync if !$item->{others};
		for my $sql (grep { $done{$_} } $self->statements($item, $other))
		{
			my ($there) = $self->run_there($other, $item, $sql);
			wrong("migration $there->[0]", "$other: $sql\n$there->[2]") if $there->[0];
		}
	}
	return;
}

# A node that would have joined may be left out; then a stands in for it.
sub present
{
	my ($self, $name) = @_;
	return (grep { $_ eq $name } $self->{servers}->nodes) ? $name : 'a';
}
sub node { my ($self, $item) = @_; return $item->{on} && $self->present($item->{on}) }

# Statements that change no row, and must not fail.
sub tend
{
	my ($self, $item) = @_;
	for my $name ($self->node($item) // $self->{servers}->nodes)
	{
		my @sql = $self->statements($item, $name);
		my @came = $self->{servers}->run_all($name, @sql);
		my ($i) = grep { $came[$_][0] } 0 .. $#came or next;
		return $self->{ended} = 1 if $self->refusal($name, $sql[$i], $came[$i]);
		wrong("tending $came[$i][0]", "$name: $sql[$i]\n$came[$i][2]");
	}
	return;
}

sub join_group
{
	my ($self, $name) = @_;
	my $came = $self->{servers}->add($name, 'a');
	wrong("joining $came->[0]", $came->[2]) if $came->[0];
	$self->{is_fresh} = 1;
	return;
}

# A server is lost, and its base backup takes its place.
sub replace_server
{
	my ($self, $item) = @_;
	$self->{servers}->start_backup($self->node($item), $item->{care} eq 'promote') or return;
	$self->count($item->{care});
	$self->{is_fresh} = 1;
	return;
}

# What nodes may refuse although a plain server does not, and where the manual says so.
my @REFUSALS = (
	[
		'a strategy that does not fit the new type (strategies.md)',
		'42804',
		qr/has strategy .* cannot be used for type/
	],
	[
		'another key for a table with quarantined rows (migrations.md)',
		'55000',
		qr/cannot change the key.*quarantined rows/s
	],
	[
		'other rows than the peer has (replication.md)',
		'55000',
		qr/has different rows than on peer/
	],
	[
		'another type for a key whose states are outside (row_states.md)',
		'0A000', qr/cannot convert key column/
	]);

# Returns the name of the refusal, if the error is one.
sub refusal
{
	my ($self, $name, $sql, $came) = @_;
	my ($found) = map { $_->[0] } grep { $came->[0] eq $_->[1] && $came->[2] =~ $_->[2] } @REFUSALS;
	$found = 'another type for a column with concurrent values (limits.md)'
	  if $self->{had_rivals} && $came->[0] eq '55000' && $came->[2] =~ /store concurrent values/;
	# the server may stumble over one of the misplaced values before the extension sees the
	# statement
	if ($came->[0] =~ /^(22|42|0A)/ && $sql =~ /^INSERT INTO (\w+)  VALUES/)
	{
		my ($grown) = $self->{servers}->column(
			$name,
			q{SELECT bool_or(b.attnum > a.attnum)
			FROM pg_attribute a JOIN pg_attribute b USING (attrelid)
			WHERE attrelid = to_regclass(?) AND a.attname = '_converge'
			AND NOT b.attisdropped}, "$1");
		$found = 'values by position in a table that has grown (row_states.md)' if $grown;
	}
	$self->count("refused: $found") if $found;
	note "excused: $found" if $found;
	return $found;
}

# What a plain server refuses and nodes need not: they move rows out of the default partition into a
# new one, and one value too many in an INSERT goes to the column _converge.
sub is_more
{
	my ($is, $should) = @_;
	return !$is->[0] && $should->[2] =~ /partition constraint for default partition/
	  || $should->[2] =~ /INSERT has more expressions than target columns/;
}

# The plain server does the same, and has to give the same answers.
sub on_plain
{
	my ($self, $item, $name, $came) = @_;
	my @sql = $self->statements($item, $name);
	# a refusal has to end the transaction there, too
	$sql[$_] = 'SELECT 1/0' for grep { $came->[$_][4] } 0 .. $#sql;
	my @right = $self->{servers}->run_as($item->{as} // $self->{world}{role}, 'plain', @sql);
	for my $i (0 .. $#sql)
	{
		my ($is, $should) = ($came->[$i], $right[$i]);
		next if $sql[$i] eq 'SELECT 1/0';
		$self->count('answer ' . ($should->[0] || 'ok'));
		next if is_same_answer($sql[$i], $is, $should);
		return $self->{ended} = 1 if $self->{quarantined} || is_more($is, $should);
		wrong(
			'answer ' . ($is->[0] eq $should->[0] ? 'rows' : "'$is->[0]' for '$should->[0]'"),
			"$name: $sql[$i]\nplain server: $should->[1] rows $should->[0] "
			  . ($should->[3] // $should->[2])
			  . "\n$name: $is->[1] rows $is->[0] "
			  . ($is->[3] // $is->[2]));
	}
	return;
}

# Whether a node has answered a statement as the plain server has.
sub is_same_answer
{
	my ($sql, $is, $should) = @_;
	my ($state, $rows, undef, $returned) = @$is;
	my ($plain_state, $plain_rows, undef, $plain_returned) = @$should;

	# which of two violations is found first depends on the order of rows
	return 1 if $state =~ /^23/ && $plain_state =~ /^23/;
	return 0 if $state ne $plain_state;
	return 1 if $state || $sql !~ /^(INSERT|UPDATE|DELETE|MERGE|COPY|WITH)/;
	return $rows == $plain_rows && ($returned // '') eq ($plain_returned // '');
}

# Generated ids and times differ from server to server, so these tables are compared by what refers
# to them.
my %BY_TAG = (
	doc => q{SELECT concat_ws(' ', to_jsonb(tag), made IS NOT NULL) FROM doc},
	part_of =>
	  q{SELECT concat_ws(' ', to_jsonb(p.tag), 'in', to_jsonb(doc.tag), p.made = doc.made) }
	  . q{FROM part_of p LEFT JOIN doc ON p.doc = doc.id});

sub tables
{
	my ($self) = @_;
	return $self->{servers}->column(
		'plain', q{SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace
			AND relkind IN ('r', 'p') AND NOT relispartition ORDER BY 1});
}

sub rows
{
	my ($self, $name, $query) = @_;
	my @rows = sort $self->{servers}->column($name, $query);
	return @rows;
}

# Types that merge are read in their plain forms, which the plain server has.
sub row_form
{
	my ($self, $table) = @_;
	my ($merging) = $self->{servers}->column(
		'plain',
		q{SELECT string_agg(format('%L, t.%I::%s', attname, attname, format_type(typbasetype, -1)),
		', ') FROM pg_attribute a JOIN pg_type y ON y.oid = a.atttypid
		WHERE attrelid = ?::regclass AND typnamespace = 'converge'::regnamespace},
		$table);
	return q{(to_jsonb(t) - '_converge'} . ($merging ? " || jsonb_build_object($merging))" : ')');
}

sub row_query
{
	my ($self, $table) = @_;
	my $less = $self->{left_out}{$table} // '';
	return $BY_TAG{$table} // 'SELECT (' . $self->row_form($table) . "$less)::text FROM $table t";
}

sub compare_rows
{
	my ($self, @names) = @_;
	for my $table ($self->tables)
	{
		my $query = $self->row_query($table);
		my @right = $self->rows('plain', $query);
		for my $name (@names ? @names : $self->{servers}->nodes)
		{
			my @is = $self->rows($name, $query);
			next if "@is" eq "@right";
			# rows that have waited for a migration come back in the background
			$self->{servers}->until($name, 'SELECT count(*) FROM converge.quarantine', 0)
			  if !$self->{quarantined} && !@names;
			@is = $self->rows($name, $query);
			next if "@is" eq "@right";
			my ($missing, $more) = (difference(\@right, \@is), difference(\@is, \@right));
			# a row may have come back from quarantine, and the plain server knows nothing of it
			return $self->{ended} = 1 if $self->{quarantined} && !@$missing;
			wrong("rows of $table", "only on the plain server: @$missing\nonly on $name: @$more");
		}
	}
	return;
}

sub difference
{
	my ($x, $y) = @_;
	my %n;
	$n{$_}++ for @$y;
	return [ grep { !$n{$_} || !$n{$_}-- } @$x ];
}

sub must
{
	my ($self, $name, @sql) = @_;
	for my $sql (@sql)
	{
		my $came = $self->{servers}->run($name, $sql);
		wrong("restoring $came->[0]", "$name: $sql\n$came->[2]") if $came->[0];
	}
	return;
}

# A wrong statement, and then a table from yesterday's dump, as docs/operations/backup.md describes
# it.
sub restore
{
	my ($self, $item) = @_;
	my ($servers, $table, $node, $options) =
	  ($self->{servers}, $item->{table}, $self->node($item), $item->{restore});
	return if $self->{quarantined};    # a row that comes back meanwhile is not in the dump
	$self->count('restore');
	my ($clean, %restore, %errors) = scalar $options =~ /--clean/;
	for my $name ('plain', $node)
	{
		$restore{$name} = $servers->take_dump($name, $item->{dump});
		$servers->run($name, $item->{write});
		$self->must($name, "TRUNCATE $table") if !$clean;
		$self->sync if $name ne 'plain';
		$self->must($name, "SELECT converge.unreplicate('$table')")
		  if $name ne 'plain' && $clean && $options =~ /--single/;
		$errors{$name} = $restore{$name}->($options);
	}
	# with --clean it cannot drop the triggers of a replicated table, and goes on to drop the table
	wrong('pg_restore', "$options: $errors{$node}")
	  if $errors{$node} && !$errors{plain} && (!$clean || $options =~ /--single/);
	$self->must($node,
		map { "SELECT converge.repair('$table', '$_', 'here')" } $servers->others($node))
	  if $options =~ /--disable-triggers/;
	return if !$clean;
	my $came = $servers->run($node, $item->{replicate});
	return if !$came->[0];
	wrong("restoring $came->[0]", "$item->{replicate}: $came->[2]")
	  if !$self->refusal($node, $item->{replicate}, $came);
	# do as the hint says: since 0.9.0 it names one call
	my @steps = $came->[2] =~ /(SELECT converge\.replicate_from\(.*\));/;
	my @first = $came->[2] =~ /unreplicate/ ? "SELECT converge.unreplicate('$table')" : ();
	$self->must($node, @steps ? @steps : (@first, "TRUNCATE $table", $item->{replicate}));
	$self->sync;
	my ($other) = $servers->others($node);
	$self->must($_, "TRUNCATE $table") for 'plain', $other;
	($errors{plain}, $errors{$other}) =
	  ($restore{plain}->('--data-only'), $restore{$node}->('--data-only', node => $other));
	wrong('pg_restore', "--data-only: $errors{$other}") if $errors{$other} && !$errors{plain};
	return;
}

# A dump of the whole database has all rows, and can be loaded into a database that is no node.
sub stage
{
	my ($self, $item) = @_;
	my ($servers, $node) = ($self->{servers}, $self->node($item));
	$self->count('staging');
	my $load = sub {
		my ($name) = @_;
		my $restore = $servers->take_dump($name, $item->{dump});
		$servers->make_staging($name);
		return join '', map { $restore->($_, dbname => 'staging') } @{ $item->{restore} };
	};
	my $errors = $load->($node);
	wrong('pg_restore into staging', $errors) if $errors && !$load->('plain');
	local $servers->{db}{staging} = $servers->open_session($node, 'staging');
	return $self->compare_rows('staging');
}

# The plain server goes on with what the nodes have come to.
sub refill
{
	my ($self) = @_;
	my $servers = $self->{servers};
	my $plain = $servers->{db}{plain};
	$plain->do('SET session_replication_role = replica');
	for my $table ($self->tables)
	{
		my $columns = join ', ', $servers->column(
			'plain',
			q{SELECT quote_ident(attname) FROM pg_attribute WHERE attrelid = ?::regclass
			AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum}, $table);
		my ($rows) = $servers->column('a',
				"SELECT coalesce(jsonb_agg("
			  . $self->row_form($table)
			  . "), '[]')::text FROM $table t");
		$plain->do(qq{DELETE FROM "$table"});
		$plain->do(
			qq{INSERT INTO "$table" ($columns) OVERRIDING SYSTEM VALUE SELECT $columns }
			  . qq{FROM jsonb_populate_recordset(NULL::"$table", ?)},
			undef, $rows) or die 'plain: ' . $plain->errstr . "\n";
	}
	$plain->do('RESET session_replication_role');
	$self->{refilled}++;    # beyond all ids that the nodes have given out
	$servers->column(
		'plain',
		'SELECT setval(seqrelid, ?::int * sign(seqincrement)::int) FROM pg_sequence',
		1_000_000 * $self->{refilled});
	return;
}

# --- at the end ----------------------------------------------------------------------------------

sub check_links
{
	my ($self) = @_;
	for my $name ($self->{servers}->nodes)
	{
		my @bad = $self->{servers}->column($name,
				q{SELECT concat_ws(' ', name, state, last_error) FROM converge.stat_peers }
			  . q{WHERE state <> 'streaming'});
		wrong('link', "$name: @bad") if @bad;
		$self->{servers}
		  ->until($name, q{SELECT level FROM converge.check() WHERE subject = 'sync'}, 'ok')
		  or wrong('check()', join "\n", "$name:",
			$self->{servers}->column($name, 'SELECT c::text FROM converge.check() c'));
	}
	return;
}

sub check_comparison
{
	my ($self) = @_;
	my $servers = $self->{servers};
	for my $table ($self->tables)
	{
		for my $other ($servers->others('a'))
		{
			my @found =
			  $servers->column('a', "SELECT c::text FROM converge.compare('$table', '$other') c");
			wrong("compare() of $table", "@found") if @found;
			my ($repaired) = $servers->column('a', "SELECT converge.repair('$table', '$other')");
			wrong("repair() of $table", $repaired) if $repaired;
		}
	}
	return;
}

1;
