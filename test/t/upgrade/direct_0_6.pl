# A group of 0.6.0 is stopped with unsent changes, and upgraded directly.
use strict;
use warnings;
use DirectUpgrade;

DirectUpgrade::run(Converge::built_release('0.6.0'));
