# What must hold at the end of a history, when all nodes run and all lines work.  Each check
# returns lines that say what is wrong.
package Years::Judge;

use strict;
use warnings;
use List::Util qw(uniq);
use Time::HiRes qw(time);
use Years::Application;
use Years::Branch;
use Years::Errors;
use Years::Leader;

# The manual leaves these findings to a person.  This is what the shop's operator makes of each: he
# resumes a link, unites two persons with one address, brings back an item whose id another import
# has taken, and acknowledges all other losses.
my $DECISION = <<'SQL';
CASE WHEN code = 'link_paused' THEN command
	WHEN code = 'data_lost'
	AND NOT EXISTS (SELECT FROM converge.tables t
		WHERE t."table" = to_regclass(substring(subject, '^table (\S+)$'))) THEN command
	WHEN code = 'number_lost' THEN
	format('SELECT FROM converge.acknowledge(%L);', substring(subject, '^table (.*)'))
	WHEN code IN ('rows_quarantined', 'data_lost') THEN (
		SELECT coalesce(string_agg(c.command, ' ' ORDER BY c.choice <> 'unite_latest', c.ordinality)
		FILTER (WHERE c.choice <> 'acknowledge'),
		min(c.command))
		FROM converge.choices(substring(d.subject, '^table (.*)')::regclass) WITH ORDINALITY c
		WHERE c.code = d.code AND (c.choice IN ('unite_latest', 'unite', 'acknowledge')
		OR c.choice = 'restore' AND c.command ~ '"id": null'))
END
SQL

sub new
{
	my ($class, $site, $patience) = @_;
	return bless {
		site => $site,
		application => $site->{application},
		patience => $patience,
		late => {}
	}, $class;
}

# Returns pairs of a check's name and its lines, for those that fail.
sub verdict
{
	my ($self, $version) = @_;
	my $site = $self->{site};
	$self->{version} = $version;
	my @wrong = $self->eventually('calls');
	$self->{late}{$_} = 1 for @{ $site->{reported_and_lost} };    # a node may have left only now
	$self->{began} = time;
	push @wrong, $self->eventually('writes');
	$site->{open} = 0;
	$site->wait_for(60, sub { $site->is_idle })
	  or push @wrong, [ 'writes', 'a transaction does not end' ];
	push @wrong, $self->eventually($_)
	  for qw(check states leader rows branches erased schemas options);
	push @wrong,
	  map { [ $_, $self->$_ ] }
	  qw(ledger losses editions repairs tickets ids refusals waits attempts jobs migrations
	  crashes costs receipts);
	push @wrong, $self->eventually('sold_out');
	return grep { @$_ > 1 } @wrong;
}

# Once a check has run out of patience, the others have had their time too.  A check can fail to
# read a table that a job has dropped on another node.
sub eventually
{
	my ($self, $check) = @_;
	my @lines;
	my $holds = sub {
		(@lines = (eval { $self->$check }, split /\n/, $@)) or return 1;
		$self->{site}->pause(0.25) for 1, 2;
		return 0;
	};
	$self->{site}->wait_for($self->{patience}, $holds) or $self->{patience} = 5;
	return [ $check, @lines ];
}

sub calls
{
	my ($self) = @_;
	return map { "$_->{name} cannot $_->{owes}: " . ($_->{refusal} // 'the call does not return') }
	  grep { $_->{owes} } $self->{site}->present;
}

sub states
{
	my ($self) = @_;
	my $site = $self->{site};
	return @{ $site->{wrong_states} // [] },
	  map { $site->wrong_state($_, $_->{kind} eq 'witness' ? 'witness' : 'member') }
	  grep { !$_->{owes} } $site->members;
}

sub writes
{
	my ($self) = @_;
	my (%done, @missing);
	for my $entry ($self->{application}->ledger)
	{
		next if $entry->{began} <= $self->{began} || $entry->{status} ne 'ok';
		$done{ $entry->{node}{name} }{ $entry->{effect} } = 1;
	}
	for my $node (grep { !$_->{owes} } $self->{site}->writable)
	{
		my @effects = grep { !$done{ $node->{name} }{$_} } qw(order stock);
		push @missing, map { "$node->{name} commits no $_" } @effects;
	}
	$self->{site}->let_time_pass if @missing;
	return @missing;
}

sub check
{
	my ($self) = @_;
	my $site = $self->{site};
	my @lines;
	for my $node ($site->members)
	{
		$self->{late}{$_} = 1
		  for $node->{kind} eq 'witness' ? () : $site->column($node, $Years::Application::LATE);
		my $found =
		  $site->sql($node, "SELECT d::text, code, level, $DECISION FROM converge.diagnostics d");
		for (@{ $found->{results}[0] })
		{
			my ($text, $code, $level, $command) = @$_;
			my ($lost) =
			  grep { $_->{lost} && $code eq 'node_unreachable' && $text =~ /\b$_->{name}\b/ }
			  $site->nodes;
			$command = "SELECT converge.forget_peer('$lost->{name}')" if $lost;
			push @lines, "$node->{name}: $text" if $level eq 'fail' || $command;
			$site->value($node, $command) if $command;
		}
		last if @lines;
	}
	return @lines;
}

# No node has the street of an erased guest, except in its change log.
sub erased
{
	my ($self) = @_;
	my $site = $self->{site};
	my $query = join ' UNION ', map {
		"SELECT '$_' FROM converge.$_ t WHERE relid = 'guest'::regclass
		AND t::text ~ ('Secret|' || encode('Secret', 'hex'))"
	} qw(conflict_log loss_log quarantine tombstones tombstone_packs);
	my @lines;
	for my $node (grep { !$_->{owes} } $site->with_tables)
	{
		push @lines, map { "$node->{name} has an erased value in $_" } $site->column($node, $query);
	}
	return @lines;
}

# The lines that a function returns for some nodes, but not for all.
sub differences
{
	my ($self, $lines_of) = @_;
	my @nodes = $self->{site}->with_tables;
	my %on;
	for my $node (@nodes)
	{
		my %seen;
		push @{ $on{ $_ . ($seen{$_}++ ? " ($seen{$_} times)" : '') } }, $node->{name}
		  for $lines_of->($node);
	}
	return map { "only on @{ $on{$_} }: $_" } grep { @{ $on{$_} } != @nodes } sort keys %on;
}

sub tables
{
	my ($self, $node) = @_;
	return $self->{site}->column($node,
			q{SELECT relname FROM pg_class }
		  . q{WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'});
}

sub rows
{
	my ($self) = @_;
	return $self->differences(
		sub {
			$self->{site}->column(
				$_[0],
				join ' UNION ALL ',
				map { "SELECT '$_ ' || (to_jsonb(t) - '_converge')::text FROM $_ t" }
				  $self->tables($_[0]));
		});
}

sub leader { my ($self) = @_; return Years::Leader::disagreement($self->{site}) }
sub receipts { my ($self) = @_; return Years::Leader::faults($self->{site}) }
sub branches { my ($self) = @_; return Years::Branch::faults($self->{site}) }

# The statements of pg_dump, without what is each node's own: the roles of its peers, and the labels
# that say when it has changed a table.
sub definitions
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	open my $dump, '-|', "$site->{bin}/pg_dump", qw(-s -N converge -U postgres -h),
	  "$site->{work}/s", '-p', $node->{port}, 'torture'
	  or die "pg_dump: $!\n";
	my $text = join '', grep { !/^(--|\\)/ } <$dump>;
	close $dump or die "pg_dump of $node->{name} has failed\n";
	return grep { !/^GRANT .* converge\.|^SECURITY LABEL FOR pg_converge .* IS 'history / }
	  map { join ' ', split } split /;\n/, $text;
}

sub schemas
{
	my ($self) = @_;
	return $self->differences(sub { $self->definitions(@_) });
}

sub options
{
	my ($self) = @_;
	return $self->differences(
		sub {
			$self->{site}->column(
				$_[0],
				q{SELECT (to_jsonb(t) - '{since,rows_set_aside}'::text[])::text
				FROM converge.tables t UNION ALL
				SELECT concat_ws(' ', "table", column_name, strategy) FROM converge.strategies});
		});
}

# The rows that these transactions have to leave, given what each was about.
sub expected_rows
{
	my ($about, @entries) = @_;
	my (%of, %price);
	push @{ $of{ $_->{effect} } }, $_->{token} for @entries;
	my @orders = @{ $of{order} // [] };
	my %canceled = map { $about->{$_} => 1 } @{ $of{cancel} }, @{ $of{renew_offer} };
	for my $entry (@entries)
	{
		my $token = $entry->{token};
		my %priced = (
			stock => [$token],
			reprice => [ $about->{$token} || () ],
			import => [ map { "$token.$_" } 1 .. 40 ]);
		$price{$_} = $entry->{number} for @{ $priced{ $entry->{effect} } // [] };
	}
	return (map { ("audit $_", "event $_", $canceled{$_} ? () : ("orders $_", "line $_ $_")) }
		  @orders),
	  (map { "offer $_" } grep { !$canceled{$_} } @{ $of{renew_offer} }),
	  (map { "item $_ $price{$_}" } keys %price),
	  (map { ("note $_", "words $_", "reader $_", "vote $_") } @{ $of{post} }),
	  (uniq map { "person $about->{$_}" } @{ $of{sign_up} }),
	  join ' ', 'tally', (scalar @orders) x 2;
}

my $ROWS = <<'SQL';
SELECT 'audit ' || token FROM audit UNION ALL SELECT 'event ' || token FROM event
UNION ALL SELECT 'orders ' || token FROM orders UNION ALL SELECT 'person ' || email FROM person
UNION ALL SELECT concat_ws(' ', 'line', l.token, o.token) FROM line l
	LEFT JOIN orders o ON o.id = order_id
UNION ALL SELECT concat_ws(' ', 'item', token, to_jsonb(i) ->> 'price') FROM item i
UNION ALL SELECT concat_ws(' ', 'tally', by_type::bigint, by_strategy) FROM tally
UNION ALL SELECT 'offer ' || token FROM offer UNION ALL SELECT 'patron ' || points FROM patron
UNION ALL SELECT 'note ' || unnest(notes) FROM board
UNION ALL SELECT 'words ' || substr(string_to_table(rtrim(body, E'\n'), E'\n'), 3) FROM board
UNION ALL SELECT 'reader ' || unnest(readers) FROM board
UNION ALL SELECT 'vote ' || jsonb_object_keys(votes) FROM board
UNION ALL SELECT 'migration ' || version FROM schema_migrations
UNION ALL SELECT concat_ws(' ', 'rate', id,
	value - (SELECT count(*) FROM schema_migrations WHERE name = 'convert')) FROM rate
SQL

sub ledger
{
	my ($self) = @_;
	my ($site, @entries) = ($self->{site}, $self->{application}->ledger);
	my ($node) = $site->with_tables;
	my %about = map { @$_ }
	  @{ $site->sql($node, q{SELECT token, coalesce(about, '') FROM mark})->{results}[0] };
	my @there = grep { exists $about{ $_->{token} } } @entries;
	my %surplus;
	$surplus{$_}++ for $site->column($node, $ROWS);
	$surplus{$_}--
	  for expected_rows(\%about, @there), 'patron 70', 'rate 1 1', 'rate 2 2',
	  map { "migration $_" } 1 .. $self->{version};
	my %late;

	for my $row (grep { $surplus{$_} < 0 } keys %surplus)
	{
		my ($item, $price) = $row =~ /^item (\S+) (\d+)$/ or next;
		$late{$item} = 1 if $self->{late}{"item $item"} || $self->{late}{"price $price"};
	}
	delete @surplus{ grep { /^item (\S+)/ && $late{$1} } keys %surplus };

	# a node that has lost its past may add to a version that the others have forgotten
	my @reported = grep { /^(note|words) / && $surplus{$_} < 0 && $self->{late}{$_} } keys %surplus;
	delete @surplus{@reported} if $self->{application}{has_lost_a_disk};

	my @promised = grep { $_->{status} eq 'ok' && !$_->{at_risk} } @entries;
	my @lost = grep { !exists $about{ $_->{token} } } @promised;
	my @refused = grep { $_->{status} eq 'error' } @there;
	my @differing = grep { $surplus{$_} } sort keys %surplus;
	my @faults = map { "lost: $_->{kind} $_->{token}" } @lost;
	push @faults, map { "refused, but committed: $_->{token}" } @refused;
	push @faults, map { ($surplus{$_} < 0 ? 'missing: ' : 'not written: ') . $_ } @differing;
	return @faults;
}

# Whoever has booked a seat has it, or some node reports the loss.
sub losses
{
	my ($self) = @_;
	my $site = $self->{site};
	my ($node) = $site->with_tables;
	my %booking =
	  map { $_->{token} => 1 } grep { $_->{kind} eq 'book' } $self->{application}->ledger;
	return map { "booking $_ is gone without a report" }
	  grep { $booking{$_} && !$self->{late}{"seat $_"} }
	  $site->column($node,
		'SELECT token FROM mark WHERE about IS NOT NULL EXCEPT SELECT token FROM seat');
}

# The census has the rows of its last edition, and each detached table those of an earlier one.
# Each row has exactly the counts that were made in its edition.
sub editions
{
	my ($self) = @_;
	my $site = $self->{site};
	my ($node) = $site->with_tables;
	my @migrations = @{
		$site->sql($node,
			q{SELECT version, name FROM schema_migrations WHERE name ~ '_census$' ORDER BY 1})
		  ->{results}[0]
	};
	my ($edition, %tables, %counts, @faults) = (0);
	$counts{$_}++ for $site->column($node, q{SELECT about FROM mark WHERE about ~ '^census '});
	for my $migration (@migrations)
	{
		my ($version, $name) = @$migration;
		$tables{"old$version"} = [ $edition, 1000 ] if $name eq 'swap_census';
		$edition = $version;
	}
	$tables{census} = [ $edition, 0 ];
	for my $table (sort keys %tables)
	{
		my ($of, $added) = @{ $tables{$table} };
		my $expected = join ', ',
		  map { "$of $_ " . ($added + ($counts{"census $of $_"} // 0)) } 0 .. 2;
		my $found = join ', ',
		  $site->column($node, "SELECT concat_ws(' ', edition, id, heads) FROM $table ORDER BY id");
		push @faults, "$table has $found instead of $expected" if $found ne $expected;
	}
	return @faults;
}

# No vote has replaced a row, except those that a disk has damaged.
sub repairs
{
	my ($self) = @_;
	return map {
		$self->{site}->column(
			$_, qq{SELECT '$_->{name} has replaced ' || l::text FROM converge.losses l
			WHERE kind = 'damaged' AND lost ->> 'word' IS DISTINCT FROM 'rotten'})
	} $self->{site}->with_tables;
}

# No ticket was sold twice, and those that were not sold are left.
sub tickets
{
	my ($self) = @_;
	my ($node) = $self->{site}->with_tables;
	return $self->{site}->column(
		$node, qq{SELECT format('concert %s has sold %s, and has %s', token, sold, free)
		FROM concert c, LATERAL (SELECT count(*) FROM mark WHERE about = c.token) m (sold)
		WHERE free < 0 OR free::bigint + sold <> $Years::Application::TICKETS});
}

# One node can sell all that is left, whoever has held the rights to it.
sub sold_out
{
	my ($self) = @_;
	my $site = $self->{site};
	my ($node) = $site->writable;
	$site->sql($node, 'SELECT sell(token, free::bigint) FROM concert WHERE free > 0');
	return $site->column($node,
		qq{SELECT format('$node->{name} cannot sell %s', free) FROM concert WHERE free > 0});
}

# Also the ids of transactions that were lost with a disk count: somebody has that invoice.
sub ids
{
	my ($self) = @_;
	my (%first, %example);
	for my $entry ($self->{application}->ledger)
	{
		my @again = grep { ($first{"@$_"} //= $entry->{token}) ne $entry->{token} }
		  Years::Application::ids($entry);
		$example{ $_->[0] } //= "@$_ for $first{qq{@$_}} and $entry->{token}"
		  for $entry->{kind} eq 'import' ? () : @again;
		$example{ $entry->{message} } //= "$entry->{token}: $entry->{message}"
		  if ($entry->{sqlstate} // '') eq '23505';
	}
	return @example{ sort keys %example };
}

# The errors of these roles that one server could not have given.
sub errors
{
	my ($self, @roles) = @_;
	my %wanted = map { $_ => 1 } @roles;
	return uniq map { "$_->{sqlstate} $_->{message} ($_->{kind} on $_->{node}{name})" }
	  grep { $wanted{ $_->{role} } } Years::Errors::unexpected($self->{site}{clients}->tasks);
}

# A duplicate key is a matter of ids().
sub refusals
{
	my ($self) = @_;
	return grep { !/^23505/ } $self->errors(qw(write steady read));
}
sub waits { my ($self) = @_; return $self->{site}{waits}->findings('waits') }
sub attempts { my ($self) = @_; return $self->{site}{waits}->findings('attempts') }
sub costs { my ($self) = @_; return @{ $self->{site}{dearer} // [] } }
sub jobs { my ($self) = @_; return $self->errors('job'), $self->{site}{waits}->findings('jobs') }

sub migrations
{
	my ($self) = @_;
	return $self->errors('migration'), $self->{site}{waits}->findings('migrations');
}

sub crashes
{
	my ($self) = @_;
	return map {
		$self->{site}->tail($_->{log}, 1e9) =~ /^(.*(?:TRAP: |PANIC: |terminated by signal).*)/mg
	} $self->{site}->nodes;
}

1;
