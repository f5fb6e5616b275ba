# The till of a branch, and what must hold for it in the end.
#
# A branch owns the shop number 7, and at times others.  It writes only its own purchases, whose
# lines have labels.  It reads the tables that most migrations change.  Its office enters purchases
# of the shop 8.
package Years::Branch;

use strict;
use warnings;

our $TERMS = q{CREATE TABLE purchase (id bigserial PRIMARY KEY, shop int NOT NULL, token text,
		cents int DEFAULT 1);
	CREATE TABLE purchase_line (purchase int8 NOT NULL REFERENCES purchase, token text);
	SELECT converge.set_branch_access('purchase', 'own', 'own', by => 'shop');
	SELECT converge.set_branch_access('purchase_line', 'own', 'own', through => 'purchase');
	SELECT converge.set_branch_access(t, 'all') FROM unnest('{item,event,tally}'::regclass[]) t};

# The table is opened by the rule of its schema.  Two transactions, since an office that is cut off
# may not write rows in a migration.
our @TARIFF = (
	q{CREATE SCHEMA fees; SELECT converge.replicate_schema('fees', future => true);
	SELECT converge.set_schema_access('fees', 'shop', others => 'all', future => 'all');
	CREATE TABLE fees.tariff (id serial PRIMARY KEY, cents int)},
	'INSERT INTO fees.tariff (cents) VALUES (1), (2)');

sub has_tariff
{
	my ($site, $node) = @_;
	return ($site->value($node, 'SELECT sum(cents) FROM fees.tariff') // 0) == 3;
}

sub branches
{
	my ($site) = @_;
	return grep { $_->{kind} eq 'branch' } $site->members;
}

sub sell
{
	my ($site, $node, $shop) = @_;
	return if !$node->{up} || $node->{frozen} || $site->{clients}->is_busy($node, 'till');
	my $token = 'sale ' . ++$site->{sales};
	my $sql = "WITH p AS (INSERT INTO purchase (shop, token) VALUES ($shop, '$token') RETURNING id)
		INSERT INTO purchase_line SELECT id, '$token' FROM p";
	return $site->{clients}->begin(
		$site, $node, 'till',
		{
			role => 'write',
			kind => 'purchase',
			sale => $token,
			uses => ['purchase'],
			parts => [$sql]
		});
}

sub work
{
	my ($site) = @_;
	for my $branch (grep { !$_->{owes} } branches($site))
	{
		my $owns = $branch->{owns};
		sell($site, $branch, $owns->[ $branch->{turns}++ % @$owns ]);
		sell($site, $branch->{office}, 8);
	}
	return;
}

# Returns a line for each row of a node, as far as a condition on purchases lets it.
sub rows
{
	my ($site, $node, $condition) = @_;
	return $site->column(
		$node,
		join ' UNION ALL ',
		map { "SELECT (to_jsonb(t) - '_converge')::text FROM $_" } 'item t',
		'event t',
		'tally t',
		"purchase t WHERE $condition",
		"purchase_line t WHERE EXISTS (SELECT FROM purchase WHERE id = t.purchase AND $condition)");
}

# A branch has exactly its subset, and its office has all confirmed sales.  A sale of a value that
# the branch no longer owns may be in its losses instead.
sub faults
{
	my ($site) = @_;
	my @faults;
	for my $branch (branches($site))
	{
		my ($name, $office, %surplus) = @$branch{qw(name office)};
		$surplus{$_}++ for rows($site, $branch, 'true');
		$surplus{$_}-- for rows($site, $office, 'shop = 7');
		push @faults, map { ($surplus{$_} > 0 ? "$name has " : "$name lacks ") . $_ }
		  grep { $surplus{$_} } sort keys %surplus;
		push @faults,
		  map { "$name has the line of $_" }
		  $site->column($branch, q{SELECT token FROM purchase_line WHERE _branch <> '{7}'});
		push @faults, map { "$name has rows of $_" }
		  grep { $site->value($branch, "SELECT count(*) FROM $_") } qw(mark orders person);
		push @faults, map { "$_->{name} lacks the tariff" }
		  grep { $branch->{has_tariff} && !has_tariff($site, $_) } $branch, $site->with_tables;

		my %there = map { $_ => 1 }
		  $site->column($office, 'SELECT token FROM purchase JOIN purchase_line USING (token)');
		$there{$_} = 1 for $site->column(
			$branch, q{SELECT lost ->> 'token' FROM converge.losses
			WHERE kind = 'refused' AND lost ->> 'shop' <> '7'});
		my @sold = grep { $_->{sale} && $_->{node} == $branch && $_->{status} eq 'ok' }
		  $site->{clients}->tasks;
		push @faults, @sold ? () : "$name has sold nothing",
		  map { "lost: $_->{sale}" } grep { !$there{ $_->{sale} } } @sold;
	}
	return @faults;
}

1;
