-- One transaction of warehouse :w, for pgbench.
\set kind random(1, 92)
\set d random(1, 10)
\set c random(1, 30)
\if :kind <= 45
\set item random(0, 485)
\set nlines random(5, 15)
\set chance random(1, 100)
CALL new_order(:w, :d, :c, :item, :nlines, :chance = 1);
\elif :kind <= 88
\set paid random(1, 5000)
CALL payment(:w, :d, :c, :paid);
\else
CALL delivery(:w, :d);
\endif
