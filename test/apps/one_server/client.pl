#!/usr/bin/perl
# client.pl CONNINFO NAME SEED: an application that was written for one server.  It works until it
# gets SIGTERM, and reconnects after any error.  OneServer.pm judges what it prints: a line of JSON
# for each operation, with its kind, token, times, what it has seen, and its error if it has failed.
use strict;
use warnings;
use DBI;
use JSON::PP;
use Time::HiRes qw(clock_gettime sleep CLOCK_MONOTONIC);

my ($conninfo, $name, $seed) = @ARGV;
my ($db, $stop);
local $SIG{TERM} = sub { $stop = 1 };
local $| = 1;
srand $seed;

sub now { return clock_gettime(CLOCK_MONOTONIC) }
sub row { my ($sql, @values) = @_; return $db->selectrow_array($sql, undef, @values) }

# Ends the transaction of an operation, which has replaced the values of these writers.
sub commit
{
	my ($op, @replaced) = @_;
	($op->{node}) =
	  row(q{INSERT INTO mark VALUES (?, current_setting('converge.node_name'), ?) RETURNING node},
		$op->{token}, \@replaced);
	$op->{committing} = now();
	return $db->commit;
}

sub enqueue
{
	my ($op) = @_;
	$db->begin_work;
	$op->{writers} = [ $op->{token} ];
	($op->{id}) = row('INSERT INTO job (writer) VALUES (?) RETURNING id', $op->{token});
	return commit($op);
}

sub claim
{
	my ($op) = @_;
	$db->begin_work;
	my ($id, $writer) =
	  row('SELECT id, writer FROM job WHERE NOT taken ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED')
	  or return $db->commit;
	@$op{qw(id writers)} = ($id, [ $op->{token} ]);
	$db->do('UPDATE job SET taken = true, writer = ? WHERE id = ?', undef, $op->{token}, $id);
	return commit($op, $writer);
}

# Adds one to a counter.  Only the advisory lock protects it, and the session is idle meanwhile.
sub count_under_lock
{
	my ($op) = @_;
	row('SELECT pg_advisory_lock(1)');
	$op->{locked} = now();
	my ($value, $writer) = row(q{SELECT value, writer FROM counter WHERE name = 'locked'});
	@$op{qw(value writers)} = ($value, [ $op->{token} ]);
	sleep rand 0.02;
	$db->begin_work;
	$db->do(q{UPDATE counter SET value = ?, writer = ? WHERE name = 'locked'},
		undef, $value + 1, $op->{token});
	commit($op, $writer);
	return row('SELECT pg_advisory_unlock(1)');
}

# All clients want the same name at about the same time.
sub get_or_create
{
	my ($op) = @_;
	$op->{name} = int(4 * now()) - int rand 2;
	$db->begin_work;
	($op->{id}) =
	  row('INSERT INTO person (name, writer) VALUES (?, ?) ON CONFLICT DO NOTHING RETURNING id',
		@$op{qw(name token)});
	$op->{writers} = [ $op->{token} ] if $op->{id};
	($op->{id}) = row('SELECT id FROM person WHERE name = ?', $op->{name});
	return commit($op);
}

sub compare_and_set
{
	my ($op) = @_;
	($op->{value}, my $writer) = row(q{SELECT value, writer FROM counter WHERE name = 'compared'});
	$db->begin_work;
	row(q{UPDATE counter SET value = value + 1, writer = ? WHERE name = 'compared' AND value = ?
		RETURNING 1}, @$op{qw(token value)}) or return $db->commit;
	$op->{writers} = [ $op->{token} ];
	return commit($op, $writer);
}

sub transfer
{
	my ($op) = @_;
	my $low = 1 + int rand 4;
	my @ids = ($low, $low + 1 + int rand(5 - $low));
	$db->begin_work;
	my @rows =
	  map { [ row('SELECT balance, writer FROM account WHERE id = ? FOR UPDATE', $_) ] } @ids;
	my $amount = int(rand($rows[0][0] + $rows[1][0] + 1)) - $rows[1][0];
	$op->{writers} = [ map { "$op->{token}/$_" } @ids ];
	$db->do(
		'UPDATE account SET balance = ?, writer = ? WHERE id = ?',
		undef,
		$rows[$_][0] + ($_ ? $amount : -$amount),
		$op->{writers}[$_],
		$ids[$_]) for 0, 1;
	$db->do('INSERT INTO transfer VALUES (?, ?, ?, ?)', undef, $op->{token}, @ids, $amount);
	($op->{total}) = row('SELECT sum(balance) FROM account');
	return commit($op, map { $_->[1] } @rows);
}

my @kinds = qw(enqueue claim count_under_lock get_or_create compare_and_set transfer);
for (my $number = 1; !$stop; $number++)
{
	sleep rand 0.04;
	$db ||= DBI->connect("dbi:Pg:$conninfo", '', '', { PrintError => 0, PrintWarn => 0 }) or next;
	$db->{RaiseError} = 1;
	my $op = { kind => $kinds[ rand @kinds ], token => "$name.$number", began => now() };
	if (!eval { main->can($op->{kind})->($op); 1 })
	{
		$op->{error} = $db->state . ' ' . ($db->errstr // $@);
		$db->{RaiseError} = 0;
		$db->disconnect;
		undef $db;
	}
	print encode_json({ %$op, ended => now() }), "\n";
}
