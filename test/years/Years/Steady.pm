# A client on each node that writes throughout, and only to tables that no migration changes: the
# table "pulse", and those that the step new_table has created.  So none of its waits is excused by
# a migration or a row lock.  Its tasks (Clients.pm) have the role "steady".
package Years::Steady;

use strict;
use warnings;

my $BEAT = <<'SQL';
DO $$ DECLARE name text; BEGIN
	FOR name IN SELECT relname FROM pg_class WHERE relname ~ '^pulse\d*$' AND relkind = 'r' LOOP
		EXECUTE format('INSERT INTO %I VALUES (gen_random_uuid())', name);
	END LOOP;
END $$
SQL

sub work
{
	my ($site, @nodes) = @_;
	$site->{clients}->begin($site, $_, 'steady',
		{ role => 'steady', kind => 'a steady write', parts => [$BEAT], uses => [] })
	  for grep { !$site->{clients}->is_busy($_, 'steady') } @nodes;
	return;
}

1;
