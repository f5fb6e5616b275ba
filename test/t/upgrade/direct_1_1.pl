# A group of 1.1.0 is stopped with unsent changes, and upgraded directly.
use strict;
use warnings;
use DirectUpgrade;

DirectUpgrade::run(Converge::built_release('1.1.0'));
