# A group of 2.0.0 is stopped with unsent changes, and upgraded directly.
use strict;
use warnings;
use DirectUpgrade;

DirectUpgrade::run(Converge::built_release('2.0.0'));
