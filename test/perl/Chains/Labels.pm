# The steps of Chains.pm that write tables with labels.  Chains::LabelJudge has their checks.
#
# A "deal" has a shop or none, and perhaps a reader.  An "item" hangs on it by two columns, and a
# "tag" on an item and perhaps on a "till", which is split plainly.  A "diary" is a log without a
# key.  Only the first office moves rows, since a row that two nodes move at once is there twice.
#
# A row takes its markers along when it moves.  So each write has a marker of its own, and the judge
# keeps the *tenures* of each deal and till: who could read it, and until which step.
package Chains::Labels;

use strict;
use warnings;
use List::Util qw(any);

our @TABLES = qw(deal item tag till diary);

my $SCHEMA = <<'SQL';
CREATE TABLE deal (token text NOT NULL, note text, shop int, reader int,
	n converge.counter DEFAULT 0, id bigserial, month int, PRIMARY KEY (id, month))
	PARTITION BY LIST (month);
CREATE TABLE deal_0 PARTITION OF deal FOR VALUES IN (0);
CREATE TABLE deal_rest PARTITION OF deal DEFAULT;
CREATE TABLE item (token text NOT NULL, note text, id bigserial PRIMARY KEY, deal int8 NOT NULL,
	month int NOT NULL, FOREIGN KEY (deal, month) REFERENCES deal);
CREATE TABLE till (token text NOT NULL, id int PRIMARY KEY, shop int NOT NULL);
CREATE TABLE tag (token text NOT NULL, note text, id bigserial PRIMARY KEY,
	item int8 NOT NULL REFERENCES item, till int REFERENCES till) PARTITION BY HASH (id);
CREATE TABLE tag_0 PARTITION OF tag FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE tag_1 PARTITION OF tag FOR VALUES WITH (MODULUS 2, REMAINDER 1);
CREATE TABLE diary (token text NOT NULL, note text, writer int);
INSERT INTO till SELECT 'till' || i, i, 7 + i % 3 FROM generate_series(0, 5) i
SQL

my $ACCESS = <<'SQL';
SELECT converge.set_branch_access('till', 'own', by => 'shop');
SELECT converge.set_branch_access('deal', 'own', 'own', by => 'shop', nulls => 'read',
	also_read_by => 'reader');
SELECT converge.set_branch_access('item', 'own', 'own', through => 'deal');
SELECT converge.set_branch_access('tag', 'own', 'own', through => 'item, till');
SELECT converge.set_branch_access('diary', 'own', 'own', by => '_branch', deletes => false)
SQL

sub do_add_labels
{
	my ($self) = @_;
	$self->migrate('office', $_) for $SCHEMA, $ACCESS;
	$self->{labeled} = { map { $_ => {} } qw(tenures markers rows counted withheld) };
	$self->begin_tenure("till$_", 7 + $_ % 3) for 0 .. 5;
	return;
}

# --- who may have a marker ----------------------------------------------------------------------

# From now on these shops read a deal or a till.  "NULL" as the first stands for all.
sub begin_tenure
{
	my ($self, $token, @shops) = @_;
	my $tenures = $self->{labeled}{tenures}{$token} //= [];
	$_->{until} //= $self->{number} for grep { !$_->{is_endless} } @$tenures;
	push @$tenures, { shops => \@shops };
	return;
}

# A restored office may put a row back where it has been since the backup.
sub reopen_tenures
{
	my ($self, $number) = @_;
	for my $tenure (map { @$_ } values %{ $self->{labeled}{tenures} })
	{
		@$tenure{qw(until is_endless)} = (undef, 1) if ($tenure->{until} // $number) >= $number;
	}
	return;
}

# Could a branch read a deal or a till at some time after this step?
sub had_tenure
{
	my ($self, $name, $token, $since) = @_;
	return any
	{
		my @shops = @{ $_->{shops} };
		($_->{until} // $self->{number} + 1) > $since
		  && (($shops[0] // '') eq 'NULL' || any { $self->terms->has_owned($name, $_) } @shops)
	} @{ $self->{labeled}{tenures}{$token} };
}

# May a branch have the marker of the write in this step?
sub may_have_marker
{
	my ($self, $name, $number) = @_;
	my $marker = $self->{labeled}{markers}{$number} or return 0;
	return 1 if $marker->{writer} eq $name;
	return $marker->{roots} && !any { !$self->had_tenure($name, $_, $marker->{since}) }
	  @{ $marker->{roots} };
}

# --- writes -------------------------------------------------------------------------------------

# The step after which a node has seen all moves.
sub has_moves_until
{
	my ($self, $name) = @_;
	return $name eq 'office' ? $self->{number} : $self->{synced} // 0;
}

# Runs a write, in which # stands for the step's number.  A branch may make it if it owns the shop.
# Returns the columns of the row that it prints.
sub write_labeled
{
	my ($self, $name, $shop, $sql) = @_;
	return if !$self->{$name} || !$self->is_up($name);
	my $entry = $self->new_entry($name, 'insert', 'receipt', 7);
	$self->{labeled}{markers}{ $self->{number} } = { writer => $name };
	my ($outcome, $error, @rows) = $self->try_write($entry, $sql =~ s/#/$self->{number}/gr);
	push @{ $self->{ledger} }, $self->{last_entry} = { %$entry, rows => [] }
	  if $outcome eq 'written';
	return if $outcome eq 'written' && !@rows;
	my $right = !$self->is_branch($name) || $shop eq ($self->terms->owned($name))[0];
	$self->{counts}{"$outcome with labels"}++;
	$self->fault("$self->{step}: $outcome $error") if $outcome ne ($right ? 'written' : '42501');
	return $outcome eq 'written' ? split /\|/, $rows[0] : ();
}

# Enters a new row of the last write, whose marker is for those who read all these deals and tills.
sub add_row
{
	my ($self, $table, $since, @roots) = @_;
	my $marker = $self->{labeled}{markers}{ $self->{number} };
	@$marker{qw(since roots)} = ($since, \@roots);
	$self->{labeled}{rows}{"$table l$self->{number}"} = { %$marker, entry => $self->{last_entry} };
	return;
}

# Returns the clauses that choose one of a shop's deals "d" that is not withheld.
sub one_deal
{
	my ($shop) = @_;
	return "WHERE d.shop IS NOT DISTINCT FROM $shop AND d._branch <> '{}'
		ORDER BY md5(d.token || '#') LIMIT 1";
}

my $NEW_ROW = q{'l#', secret('label', #)};

sub do_deal
{
	my ($self, $name, $shop, $reader) = @_;
	my ($token) = $self->write_labeled(
		$name, $shop, "INSERT INTO deal (token, note, shop, reader, month)
		VALUES ($NEW_ROW, $shop, $reader, # % 2) RETURNING token"
	) or return;
	$self->begin_tenure($token, $shop, $reader);
	return $self->add_row('deal', 0, $token);
}

sub insert_item
{
	my ($shop) = @_;
	return "WITH chosen AS (SELECT * FROM deal d ${\ one_deal($shop) }),
		i AS (INSERT INTO item (token, note, deal, month) SELECT $NEW_ROW, id, month FROM chosen)
		SELECT token FROM chosen";
}

sub do_item
{
	my ($self, $name, $shop) = @_;
	my ($deal) = $self->write_labeled($name, $shop, insert_item($shop)) or return;
	return $self->add_row('item', $self->has_moves_until($name), $deal);
}

# The tag has a till of the last shop, unless that is "NULL".  A late item passes its label on.
sub do_tag
{
	my ($self, $name, $shop, $till_shop) = @_;
	my $owner = $till_shop eq 'NULL' || $till_shop eq $shop ? $shop : 'NULL';
	$owner = $till_shop if $shop eq 'NULL';
	my ($item, $till) = $self->write_labeled(
		$name, $owner, "WITH chosen AS (SELECT i.id, i.token, t.id AS till
			FROM deal d JOIN item i ON (i.deal, i._branch) = (d.id, d._branch)
			JOIN (SELECT id, shop FROM till UNION ALL SELECT NULL, NULL) t
				ON t.shop IS NOT DISTINCT FROM $till_shop ${\ one_deal($shop) }),
		i AS (INSERT INTO tag (token, note, item, till) SELECT $NEW_ROW, id, till FROM chosen)
		SELECT token, till FROM chosen"
	) or return;
	my $parent = $self->{labeled}{rows}{"item $item"};
	return $self->add_row(
		'tag', $parent->{since},
		@{ $parent->{roots} },
		length $till ? "till$till" : ());
}

sub do_diary
{
	my ($self, $name) = @_;
	my ($own) = ($self->terms->owned($name), 'NULL');
	my ($token) =
	  $self->write_labeled($name, $own, "INSERT INTO diary VALUES ($NEW_ROW, $own) RETURNING token")
	  or return;
	$self->begin_tenure($token, $own eq 'NULL' ? () : $own);
	return $self->add_row('diary', 0, $token);
}

# Updates one of a shop's deals, and returns its token.
sub update_deal
{
	my ($self, $name, $shop, $set) = @_;
	return $self->write_labeled(
		$name, $shop, "UPDATE deal SET $set WHERE id = (SELECT id FROM deal d ${\ one_deal($shop) })
		RETURNING token");
}

sub do_edit
{
	my ($self, $name, $shop) = @_;
	my ($token) = $self->update_deal($name, $shop, q{note = secret('label', #)}) or return;
	@{ $self->{labeled}{markers}{ $self->{number} } }{qw(since roots)} =
	  ($self->has_moves_until($name), [$token]);
	return;
}

sub do_tally
{
	my ($self, $name, $shop) = @_;
	my ($token) = $self->update_deal($name, $shop, 'n = n + 1') or return;
	push @{ $self->{labeled}{counted}{$token} }, $self->{last_entry};
	return;
}

# --- moves --------------------------------------------------------------------------------------

sub do_rebook
{
	my ($self, $shop, $to, $reader) = @_;
	my ($token) = $self->update_deal('office', $shop, "shop = $to, reader = $reader") or return;
	$self->{counts}{ $shop eq $to ? 'changed readers' : 'moved parents' }++;
	return $self->begin_tenure($token, $to, $reader);
}

sub do_withhold
{
	my ($self, $shop) = @_;
	my ($token) = $self->update_deal('office', $shop, q{_branch = '{}'}) or return;
	$self->{labeled}{withheld}{$token} = 1;
	return $self->begin_tenure($token);
}

sub do_give_back
{
	my ($self) = @_;
	my ($token, @shops) = $self->write_labeled(
		'office', 'NULL', q{UPDATE deal SET _branch = NULL
		WHERE id = (SELECT min(id) FROM deal WHERE _branch = '{}')
		RETURNING token, coalesce(shop::text, 'NULL'), reader}
	) or return;
	return $self->begin_tenure($token, @shops);
}

sub do_move_till
{
	my ($self, $id, $to) = @_;
	$self->write_labeled('office', $to, "UPDATE till SET shop = $to WHERE id = $id RETURNING id");
	return $self->begin_tenure("till$id", $to);
}

# Two sessions of the office insert an item and move its deal.  The "insert" or the "move" comes
# first, and commits while the other waits.  The item must not be late.
sub do_race
{
	my ($self, $first, $shop, $to) = @_;
	my ($office, $number) = ($self->node('office')->as_owner, $self->{number});
	my ($token, $id, $month, $reader) = split /\|/,
	  $office->sql(
		'SELECT token, id, month, reader FROM deal d ' . one_deal($shop) =~ s/#/$number/r)
	  or return;
	my @statements = map { s/#/$number/gr }
	  "INSERT INTO item (token, note, deal, month) VALUES ($NEW_ROW, $id, $month)",
	  "UPDATE deal SET shop = $to WHERE id = $id";
	@statements = reverse @statements if $first eq 'move';
	my @sessions = map { $office->server->background_psql('shop') } @statements;
	my $entry = $self->new_entry('office', 'insert', 'receipt', 7);
	$sessions[0]->query_safe("BEGIN; $entry->{receipt}; $statements[0]");
	$sessions[1]
	  ->query_until(qr/begun/, "SET application_name = racer; \\echo begun\n$statements[1];\n");
	$self->node('office')->wait_for(
		q{SELECT count(*) FROM pg_stat_activity
		WHERE application_name = 'racer' AND wait_event_type = 'Lock'}, 1);
	$sessions[0]->query_safe('COMMIT');
	$sessions[1]->query_safe('RESET application_name');
	$_->quit for @sessions;

	push @{ $self->{ledger} }, $self->{last_entry} = { %$entry, rows => [] };
	$self->{labeled}{markers}{$number} = { writer => 'office' };
	$self->add_row('item', $number - ($first eq 'insert'), $token);
	$self->begin_tenure($token, $to, $reader // ());
	$self->{counts}{'races of a move and a child'}++;
	my $labels = $office->sql(
		"SELECT i._branch, d._branch FROM item i JOIN deal d ON d.id = i.deal
		WHERE i.token = 'l$number'");
	return $labels =~ /^(.+)\|\1$/ ? () : $self->fault("the item and its deal have $labels");
}

1;
