#!/usr/bin/perl
# Deliberate mistakes, one a name: what the tests must notice.
#
#   mutants.pl list [FILES]       names; of those in files that match a pattern
#   mutants.pl check              those that cannot be made any more
#   mutants.pl unseen             those outside of core whose TAP files are not in the short tier
#   mutants.pl says NAME          what is wrong then
#   mutants.pl tap NAME           TAP files that concern it
#   mutants.pl torture NAME       options of the torture that concern it
#   mutants.pl sim NAME           options of the simulator that concern it
#   mutants.pl simulator NAME     the program of test/sim that takes them
#   mutants.pl id NAME            changes when the mutant does
#   mutants.pl table RESULTS      what run.sh has found, as a table (Markdown)
#   mutants.pl apply NAME TREE    make the mistake in a copy of the source
#   mutants.pl revert NAME TREE   and take it back
#
# Each is the replacement of a text that occurs exactly once in a file, however its lines are
# wrapped; when the source has changed so that it does not any more, apply and check say so.
use strict;
use warnings;
use Digest::MD5 qw(md5_hex);
use FindBin;

# name, what is wrong then, file, text, replacement, TAP files, and, where a moment is
# needed that is rare among all faults, options of the torture and of the simulator
my @mutants = (
	# --- entries against local transactions; clocks that jump
	[ 'large-gives-way', 'a large entry loses deadlock after deadlock', 'src/core/gossip/contention.c',
		'(large || starving)', '((large && false) || starving)', 'conflicts/contention' ],
	[ 'small-gives-way', 'a small entry never gets priority', 'src/core/gossip/contention.c',
		'(large || starving)', '(large || (starving && false))', 'conflicts/contention' ],
	[ 'small-wins-at-once', 'users lose deadlocks to a small entry that has hardly waited', 'src/core/gossip/contention.c',
		'now - losses->first_at >= patience;', 'true;', 'replication/locks' ],
	[ 'timeout-stays', 'the lock timeout does not grow', 'src/core/gossip/contention.c',
		'Min(c->timeouts + 1, MAX_DOUBLINGS)', '0', 'conflicts/contention' ],
	[ 'spilled-holds-rows', 'a spilled entry keeps its rows while it waits for an idle session', 'src/core/gossip/contention.c',
		'Min(first, MAX_FIRST_TIMEOUT_MS)', 'Max(first, MAX_FIRST_TIMEOUT_MS)', 'conflicts/contention' ],
	[ 'priority-unordered', 'entries with priority make each other the victim', 'src/core/gossip/contention.c',
		'(other == 0 || priority_since <= other)', 'true', 'conflicts/contention' ],
	[ 'jump-believed', 'stamps follow a clock that jumps', 'src/core/base/wall_clock.c',
		'? r->wall : expected;', '? r->wall : r->wall;', 'conflicts/clock_jump' ],
	[ 'jump-outlasts-peers', 'a jump is believed in time, whatever peers say', 'src/core/base/wall_clock.c',
		'if (!agrees(r, peer_wall))
		c->doubted_at = r->boot;', 'if (!agrees(r, peer_wall))
		return;', 'conflicts/clock_jump' ],
	[ 'jump-of-all', 'clocks that jump together confirm each other', 'src/core/base/wall_clock.c',
		'else if (!c->believed)', 'else', 'conflicts/clock_jump' ],
	[ 'jump-in-doubt', 'a second jump inherits the time that the first was doubted', 'src/core/base/wall_clock.c',
		' || offset - r->max_skew > c->doubted_offset', '', 'conflicts/clock_jump' ],
	[ 'doubt-for-ever', 'a corrected clock is never believed without a peer', 'src/core/base/wall_clock.c',
		'>= CVG_CLOCK_DOUBT_US', '< 0', 'conflicts/clock_jump' ],
	[ 'peer-stamps-ignored', 'a corrected clock is not believed when peers are there already', 'src/core/base/wall_clock.c',
		' || agrees(r, peers_stamp)', '', 'conflicts/clock_jump' ],
	[ 'downtime-backdates', 'writes after a downtime get the time before it', 'src/core/base/wall_clock.c',
		'(for_write && downtime)', '(for_write && downtime && false)', 'conflicts/clock' ],
	[ 'start-promises', 'a clock that is wrong at the start gets into horizons', 'src/core/base/wall_clock.c',
		'(for_write && downtime)', 'downtime', 'conflicts/clock_jump' ],

	# --- the merge of row states
	[ 'merge-smaller-dot', 'a unit takes the value of the smaller dot', 'src/core/row/rowstate.c',
		'cvg_row_dot_cmp(da, db) >= 0 ? CVG_SIDE_A', 'cvg_row_dot_cmp(da, db) <= 0 ? CVG_SIDE_A', 'conflicts/conflicts' ],
	[ 'delete-lww-reversed', 'of equal or later deletes the row survives', 'src/core/row/rowstate_query.c',
		'cvg_row_max_dot(&parts, offsetof(CvgRowReplica, d))) > 0;', 'cvg_row_max_dot(&parts, offsetof(CvgRowReplica, d))) != 0;', 'conflicts/conflicts' ],
	[ 'delete-wins-forgets-seen', 'delete_wins: one insert that saw some delete revives', 'src/core/row/rowstate_query.c',
		'alive &= parts.replicas[i].d <= parts.replicas[i].e;', 'alive &= parts.replicas[i].d <= parts.replicas[i].e || parts.replicas[i].w > 0;', 'conflicts/conflicts' ],
	[ 'beaten-write-returns', 'delete_wins: what a delete has beaten goes into the row that was inserted after it', 'src/core/row/rowstate.c',
		'if (!out->anew || a->nreplicas == 0 || b->nreplicas == 0)', 'if (out->nreplicas > 0)', 'conflicts/conflicts' ],
	[ 'update-wins-any-write', 'update_wins: a write that the delete saw brings the row back', 'src/core/row/rowstate_query.c',
		'alive |= parts.replicas[i].w > parts.replicas[i].o;', 'alive |= parts.replicas[i].w >= parts.replicas[i].o;', 'conflicts/conflicts' ],

	# --- columns with a strategy, and of types that merge
	[ 'share-of-the-older', 'of two states of a counter the older share counts', 'src/core/row/rowcell.c',
		'a->last != b->last ? a->last > b->last :', 'a->last != b->last ? a->last < b->last :', 'conflicts/strategies' ],
	[ 'floor-under-anything', 'a reset takes away what was counted after it began anew', 'src/core/row/rowstate_query.c',
		'if (share->last != 0 && share->fc >= share->start)', 'if (share->last != 0)', 'conflicts/strategies' ],
	[ 'overwritten-value-kept', 'a value that the other side has overwritten stays beside the new one', 'src/core/row/rowcell.c',
		'else if (c < 0 && !cvg_row_covers(b->clock, pa->dot))', 'else if (c < 0)', 'conflicts/strategies' ],
	[ 'removed-element-returns', 'a set forgets what the other side has removed', 'src/core/crdt/causal_set.c',
		'(c == 0 || !cvg_is_dead(&dead_b, a.mark.dot))', 'true', 'types/sets' ],
	[ 'delta-without-base', 'a delta is merged into a value that lacks what it builds on', 'src/core/row/arrival.h',
		'return cvg_rowstate_has_base(here', 'return true || cvg_rowstate_has_base(here', 'types/crdt_columns' ],
	[ 'reinsert-loses-value', 'a row inserted again does not go on from the values of the deleted one', 'src/capture/stamp.c',
		'cvg_crdt_insert_columns(w->rel, slot, grave.image, false, replaced);', 'cvg_crdt_insert_columns(w->rel, slot, cvg_slice(NULL, 0), false, replaced);', 'types/crdt_columns' ],
	[ 'strategy-any-news', 'an older setting of a strategy replaces a newer one', 'src/merge/strategies.c',
		'cvg_dot_cmp(theirs->set_at, theirs->set_by, ours->set_at, ours->set_by) > 0;', 'cvg_dot_cmp(theirs->set_at, theirs->set_by, ours->set_at, ours->set_by) != 0;', 'conflicts/strategies' ],

	[ 'hidden-leaf-shown', 'jsonb_merge: what is within an object stays when the object was replaced by a value', 'src/core/row/leaves.c',
		'return chosen == NULL || is_hidden(m, path, cvg_dot_later(da, db)) ? NULL : chosen;', 'return chosen;', 'conflicts/strategies' ],
	[ 'gone-leaf-unmarked', 'jsonb_merge: when a leaf was removed is forgotten in a merge', 'src/core/row/leaves.c',
		'cvg_dots_cmp(mark->dot, out->unit) != 0 : cvg_dots_cmp(mark->dot, out->whole) > 0)', 'cvg_dots_cmp(mark->dot, out->unit) != 0 : false)', 'conflicts/strategies' ],

	# --- keys and values
	[ 'place-trusted', 'another row that is where a row was is taken for it', 'src/apply/rowstore.c',
		'has_key(target))', '(has_key(target) || true))', 'replication/row_places' ],
	[ 'update-as-scanned', 'a plain UPDATE is captured with the values that it found', 'src/capture/execwritten.c',
		'watched->updated->ri_newTupleSlot', 'watched->updated->ri_oldTupleSlot', 'replication/plain_updates' ],
	[ 'get-without-answers', 'a get takes what this node has, whatever its level', 'src/api/replicate/store.c',
		'if (!alone && !answers_alone(', 'if (false && !answers_alone(', 'types/store_history' ],
	[ 'put-by-any-node', 'a put is confirmed by nodes that do not answer for the key', 'src/api/replicate/store.c',
		"if (level != CVG_LEVEL_ANY)\n\t\tfind_owners(db, PG_GETARG_CVG_SLICE(1), store->copies,", "if (level != CVG_LEVEL_ANY)\n\t\tfind_owners(db, PG_GETARG_CVG_SLICE(1), 0,", 'types/store_history' ],

	# --- clocks
	[ 'dot-reused', 'two writes within a microsecond have one stamp', 'src/core/base/base.h',
		'now > last ? now : last + 1', 'now > last ? now : last', 'conflicts/conflicts', '--faults clock_step,clock_drift' ],
	[ 'clock-not-observed', 'a write is stamped below what its node has seen', 'src/core/base/base.h',
		'seen > last ? seen : last', 'last', 'conflicts/clock conflicts/values_ahead', '--faults clock_step,clock_drift' ],
	[ 'future-accepted', 'a clock that is an hour ahead is believed', 'src/core/gossip/progress.c',
		' && header->stamp > limit)', ' && false)', 'conflicts/clock conflicts/values_ahead', '--faults clock_hour' ],

	# --- causality
	[ 'dependency-ignored', 'an entry is applied before what it depends on', 'src/core/gossip/progress.c',
		'if (a->progress(dep.id, a->arg) < dep.value)', 'if (a->progress(dep.id, a->arg) < 0)', 'replication/topologies', '--faults pair_cut,oneway_cut,delay_jitter' ],
	[ 'gap-ignored', 'an entry is applied although one before it is missing', 'src/core/gossip/progress.c',
		"if (header->prev_seq > applied)\n\t\treturn CVG_WAIT_GAP;", '', 'replication/topologies', '--faults pair_cut,oneway_cut,reset,kill_worker' ],
	[ 'covered-applied-again', 'an entry that is applied already is applied again', 'src/core/gossip/progress.c',
		'if (header->seq <= applied)', 'if (header->seq < applied)', 'replication/topologies', '--faults pair_cut,reset,kill_worker,oneway_cut,delay_jitter' ],
	[ 'base-check-dropped', 'a change whose base is missing is applied without it', 'src/apply/apply_row.c',
		'a->lacks = w->incomplete && cvg_needs_values(a, w->merged_unknown);', 'a->lacks = false;', 'conflicts/conflicts', '--faults restore,pair_cut' ],

	# --- the receive loop
	[ 'block-never-lifted', 'a dependency that has arrived goes on blocking', 'src/core/gossip/links.c',
		'? progress(cvg_slice_cstring(b->missing), arg) < b->missing_seq :', '? true :', 'replication/topologies' ],
	[ 'progress-before-lock', 'progress is not looked at again once the origin is locked', 'src/core/gossip/progress.c',
		'verdict = cvg_admission_look(a, header, deps, missing);', ';', 'replication/topologies' ],
	[ 'stale-stable', 'what is stable is looked at once per apply transaction', 'src/core/gossip/progress.c',
		'a->refresh(a->arg);', '(void) 0;', 'quarantine/forget_quarantined', '', '-n 20000 -x 1 -f 10 -F 10' ],
	[ 'quiet-stable', 'what is stable at the origin of an entry is not kept', 'src/core/gossip/progress.c',
		'view->grew |= from_entry;', '(void) from_entry;', 'quarantine/forget_quarantined' ],
	[ 'entry-horizon', "an entry's own stamp is taken for its horizon", 'src/core/gossip/progress.c',
		'r->horizon = Max(r->horizon, cvg_body_horizon(body, header->stamp));', 'r->horizon = header->stamp;', 'quarantine/forget_quarantined' ],
	[ 'stream-on', 'the connection to a member that was removed goes on', 'src/core/gossip/receive.c',
		'r->step = CVG_RECEIVE_CHECK;', 'r->step = CVG_RECEIVE_CHECK, cvg_receive_done(r, 0, r->asked_at);', 'group/forget_peer group/forget_unsaved', '', '-n 4000 -x 1 -f 60004 -F 60004' ],
	[ 'failed-is-done', 'what a failed transaction has tried is not tried again', 'src/core/gossip/pass.c',
		'settle(p, CVG_UNIT_NEW);', 'settle(p, CVG_UNIT_DONE);', 'replication/locks' ],
	[ 'waiting-origin-tried', 'entries after one that waits are tried all the same', 'src/core/gossip/pass.c',
		'return !u->is_descriptor && cvg_blocks_find(&p->blocks, u->header.origin) != NULL;', 'return false;', 'replication/topologies' ],
	[ 'one-pass', 'what waited for an entry of the same answer is dropped', 'src/core/gossip/pass.c',
		"if (cvg_pass_unblock(p, now))\n\t\t\t\tbegin_pass(p, now);", "if (cvg_pass_unblock(p, now))\n\t\t\t\tdrop_rest(p);", 'replication/topologies' ],
	[ 'ahead-of-what-waits', 'more is asked for while what was dropped would have to come first', 'src/core/gossip/pass.c',
		'p->nunits > 0 && p->blocks.n == 0', 'p->nunits > 0', 'replication/topologies' ],
	[ 'lack-after-ahead', 'what was dropped counts as kept back by the peer', 'src/core/gossip/receive.c',
		'!r->pass.ahead && !r->more', '!r->more', 'log/lack' ],
	[ 'goes-on-anew', 'what was dropped of an answer counts as broken history when the peer goes on after it', 'src/core/gossip/receive.c',
		'(r->ahead || r->goes_on));', 'r->ahead);', 'replication/topologies' ],
	[ 'stream-never-restarts', 'entries that a stream has dropped are not asked for again', 'src/core/gossip/receive.c',
		'r->restart |= cvg_pass_has_dropped(&r->pass);', '', 'links/stream' ],
	[ 'stale-answers-count', 'entries that were in flight at a restart are taken for a gap', 'src/core/gossip/receive.c',
		'r->stale = request < r->restarted;', 'r->stale = false;', 'links/stream' ],
	[ 'request-hears-all', 'a request counts as a reply to answers that were still in flight', 'src/core/gossip/flight.c',
		'return &MARK(f, f->heard);', 'return &MARK(f, f->answers);', 'consistency/sessions', '', '-n 400 -s 46' ],
	[ 'window-ignored', 'a stream sends whatever it has', 'src/core/gossip/flight.c',
		'bytes_in_flight(f) < f->window;', 'true;', 'links/stream' ],
	[ 'origins-in-turns', 'a blocked origin is not requested with the one that it waits for', 'src/core/gossip/links.c',
		'b->drops == 1', 'b->drops < 0', 'links/stream', '', '-n 4 -s 86 -b 1' ],
	[ 'parts-begin-anew', 'parts that are stored are sent again after a break', 'src/core/gossip/parts.c',
		'held->part == 0 || held->part > source->nparts', 'held->part >= 0', 'links/stream', '', '-n 4' ],
	[ 'parts-by-number', 'stored parts count for those of any transaction', 'src/core/gossip/parts.c',
		'!EQ_CRC32C(crc, held->crc)', 'EQ_CRC32C(crc, 0)', 'links/stream' ],
	[ 'parts-after-others', 'a part is continued whatever came before it', 'src/core/gossip/parts.c',
		') == held->previous_seal;', ') != 0;', 'links/stream', '', '-n 400 -s 22' ],
	[ 'fetched-early', 'rows that were fetched ahead serve entries that came later', 'src/core/gossip/fetch_ahead.h',
		'header->origin.len > 0 &&', 'header->origin.len > 0 ? true :', 'replication/fetch_batches', '', '-n 400 -b 1' ],
	[ 'share-of-any-dealer', 'any member may deal any id share', 'src/core/gossip/id_shares.c',
		' && h->number == number / 2', '', 'group/join_group' ],
	[ 'share-without-all', 'those that answer count as all members', 'src/core/gossip/id_shares.c',
		'all &= h->answered;', '', 'group/join_group' ],
	[ 'share-of-newcomers', 'newcomers that know no member count as all members', 'src/core/gossip/id_shares.c',
		'h->confirmed && h->number > 0;', 'true;', 'group/join_group' ],
	[ 'ids-no-margin', 'a new life skips nothing', 'src/core/gossip/id_values.c',
		'advance(known, values, share->stride);', 'known;', 'id_values -s 1' ],
	[ 'ids-equal-leaps', 'two copies of a node leap equally far', 'src/core/gossip/id_values.c',
		'advance(clear, more, share->stride)', 'advance(clear, 0 * more, share->stride)', 'id_values -s 1' ],
	[ 'ids-mark-without-leap', 'the marks of a former life are taken to be all that it drew', 'src/core/gossip/id_values.c',
		'return cvg_id_leap(share, next, known, margin, clock_ms);', 'return known;', 'id_values -s 1' ],
	[ 'ids-mark-covers-nothing', 'the values that a mark covers are forgotten', 'src/core/gossip/id_values.c',
		'cvg_id_covered(share, marked, margin));', 'marked);', 'id_values -s 36' ],
	[ 'ids-import-replayed', 'a former life is taken not to have followed an import', 'src/core/gossip/id_values.c',
		'return replayed ?', 'return false ?', 'id_values -s 6' ],
	[ 'ids-block-at-start', 'the start value is given out as a block', 'src/core/gossip/id_values.c',
		'step > 1 ? advance(start, 1, 1) : low', 'low', 'id_values -s 3' ],
	[ 'ids-block-reaches-back', 'a block may begin among imported rows', 'src/core/gossip/id_values.c',
		'share->step > 1 ? share->step + 1 : 1', '1', 'id_values -s 3' ],
	[ 'ids-block-reaches-on', 'a block may end among imported rows', 'src/core/gossip/id_values.c',
		'id, share->step - 1, &first', 'id, 0, &first', 'id_values -s 13' ],
	[ 'goes-on-for-ever', 'a peer that has more and more is not acknowledged to', 'src/core/gossip/pace.h',
		'return now < *since + CVG_FOLLOW_MAX * gap;', 'return true;', 'links/follow' ],
	[ 'pace-ignored', 'a peer that brings nothing new is asked as fast as it answers', 'src/core/gossip/receive.c',
		'if (r->wait_us > 0)', 'if (false)', 'links/hostile_peer' ],

	# --- the log
	[ 'watermark-off-by-one', 'an entry that is still being committed is passed over', 'src/core/gossip/horizon.h',
		'? h->first_seq - 1 : taken;', '? h->first_seq : taken;', 'replication/told' ],
	[ 'watermark-ignores-inflight', 'entries are served past those that are still being committed', 'src/core/gossip/horizon.h',
		'return h->first_seq != 0 && h->first_seq <= taken ? h->first_seq - 1 : taken;', 'return taken;', 'replication/told' ],
	[ 'ack-before-flush', 'what is not on disk is acknowledged', 'src/group/reports.c',
		"if (!XLogRecPtrIsInvalid(lsn))\n\t\tXLogFlush(lsn);", '(void) lsn;', 'replication/told', '--forget --faults kill_postmaster,flush_fails,pair_cut' ],
	[ 'log-cut-early', 'a segment of the log is emptied before all have it', 'src/core/gossip/progress.c',
		'return acknowledged || old || too_large;', 'return true;', 'log/log', '--set=converge.log_segment_size=1MB --faults node_cut,pause_peer --hold 5' ],
	[ 'log-turns-at-once', 'a busy log keeps what has come in for less than the notes of what is confirmed are behind', 'src/core/gossip/progress.h',
		'return now - *turned_at >= turn;', 'return true;', 'log/log' ],
	[ 'savepoint-leaks', 'what was rolled back to a savepoint is sent', 'src/log/xactlog.c',
		'abort_marks(mySubid);', 'commit_marks(mySubid, parentSubid);', 'replication/shapes' ],
	[ 'savepoint-takes-all', 'a rollback to a savepoint takes away what was written before it', 'src/log/xactlog.c',
		"xl.tail.len = mark->tail;\n\t\txl.nchanges = mark->nchanges;",
		"xl.tail.len = 0;\n\t\txl.nchanges = 0;", 'replication/shapes' ],
	[ 'prepare-accepted', 'two-phase commit of replicated rows is accepted', 'src/log/xactlog.c',
		"case XACT_EVENT_PRE_PREPARE:\n\t\t\tif (cvg_xactlog_pending())", "case XACT_EVENT_PRE_PREPARE:\n\t\t\tif (false)", 'replication/shapes' ],

	# --- identity
	[ 'seq-reused', 'after a restart the last seq is given out again', 'src/log/identity.c',
		'l->last_seq = Max(l->last_seq, own->floor);', 'l->last_seq = Max(l->last_seq - 1, own->floor);', 'replication/told', '--faults kill_postmaster,restart' ],
	[ 'incarnation-kept', 'a restored backup goes on with its old replica id', 'src/log/identity.c',
		'if (node->where.file_id != here.file_id)', 'if (false)', 'identity/identity', '--faults restore,promote' ],
	[ 'old-incarnation-unserved', 'entries of an earlier incarnation have no predecessor', 'src/serve/answer.c',
		'range->own || row->prev_seq == 0)', 'range->own)', 'identity/identity', '--faults restore,promote' ],

	[ 'past-all-certain', 'a new incarnation leaves all of its log to the old one, though entries may be missing in it', 'src/core/gossip/incarnation.h',
		'return Max(floor, confirmed);', 'return PG_INT64_MAX;', 'identity/identity', '--faults restore,promote' ],
	[ 'claim-outlived', 'a node that has lost entries has them once it has written as many', 'src/core/gossip/incarnation.h',
		'return claimed;', 'return 0;', 'identity/identity', '--faults restore,promote' ],
	[ 'fork-unseen', 'a peer that has another entry under the number of our last one is refused, and that is all', 'src/serve/request.c',
		'cvg_note_fork(db, origin, progress);', '', 'identity/copies', '--faults restore,promote' ],
	[ 'moved-unknown', 'an entry that is here under its former number is applied again', 'src/core/gossip/incarnation.c',
		'if (has(former.id, former.value, stamp, arg))', 'if (false)', 'identity/moved_entries', '--faults restore,promote' ],
	[ 'moved-unnamed', 'an entry that moves does not say what its number was', 'src/log/former_identity.c',
		'past->claimed_seq == 0, kept, &body', 'false, kept, &body', 'identity/moved_entries', '--faults restore,promote' ],
	[ 'parts-left-behind', 'a large transaction moves without its parts', 'src/log/former_identity.c',
		'i < CVG_LOG_SEGMENTS && old.nspills > 0', 'false', 'identity/moved_entries', '--faults restore,promote' ],

	# --- deleted rows, and when they are forgotten
	[ 'tombstone-dropped', 'every tombstone counts as forgotten', 'src/capture/write.c',
		'!cvg_tombstone_forgotten(w->db, w->rel->rootid, cvg_key_hash(w->rel, key), grave->state))', 'grave->state.len == 0)', 'conflicts/paused_war' ],
	[ 'insert-looks-once', 'an insert that had to wait does not look for a tombstone again', 'src/capture/capture.c',
		'if (!*known && !cvg_find_tombstone(in->w, &in->key, &in->found))', 'if (!*known)', 'conflicts/conflicts', '--faults stop_worker,pair_cut,delay_jitter' ],
	[ 'later-dot-knows', 'a new row counts as written over every delete of an earlier stamp', 'src/core/row/arrival.c',
		'known = known || cvg_rowstate_knows(i->state, i->found);', 'known = true;', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'grave-replaced-unseen', 'a batch of inserts takes away tombstones that their writer had not seen', 'src/core/row/arrival.c',
		' && cvg_rowstate_knows(insert, grave)', '', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'survey-outdated', 'a survey of tombstones is trusted after others have deleted', 'src/tombstone/filter.c',
		' || survey->calm != key->calm)', ')', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'survey-too-wide', 'a survey of tombstones speaks of keys below those that it has read', 'src/tombstone/filter.c',
		' || key->keyhash < survey->first', '', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'former-parts-cut', 'the parts of entries of a former replica id are cut from the log', 'src/worker/janitor.c',
		'parts.last = cvg_log', 'parts.last = ids[i] != db->origin ? 0 : cvg_log', 'log/log_parts' ],
	[ 'bulk-slots-kept', 'the slots of every batch stay until the commit', 'src/apply/apply_bulk.c',
		'else if (bulk.nslots == 0)', 'else if (false)', 'replication/big_transactions' ],
	[ 'bulk-refused-kept', 'the tombstones that keep rows out of batches stay in memory', 'src/apply/apply_bulk.c',
		'MemoryContextReset(bulk.mcxt);	/* it may', '(void) 0;	/* it may', 'replication/big_transactions' ],
	[ 'written-in-savepoints', 'each savepoint writes all waiting tombstones once memory is full', 'src/tombstone/tombstone.c',
		'if (!IsSubTransaction())', 'if (true)', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'command-for-each-state', 'each state that is written again takes a command id', 'src/table/states.c',
		' && entry->command >= GetCurrentCommandId(false)', '', 'replication/states_outside types/store' ],
	[ 'noted-without-end', 'quarantined rows are noted again for each row', 'src/quarantine/rows.c',
		' && store->recheck.n < NOTED_MAX', '', 'replication/big_transactions' ],
	[ 'survey-without-own', 'a survey of tombstones lacks those that its transaction writes later', 'src/tombstone/filter.c',
		'if (survey != NULL && survey->bits != NULL)', 'if (survey != NULL && false)', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'survey-after-rollback', 'a survey of tombstones outlives a rollback that brings some back', 'src/tombstone/filter.c',
		'event == SUBXACT_EVENT_ABORT_SUB &&', 'false &&', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'copy-after-rollback', 'copies of packs outlive the savepoint that wrote them', 'src/tombstone/packs.c',
		'pack->epoch != own.epoch || ', '', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'copy-hides-own', 'the copy of a pack hides a newer tombstone of the same transaction', 'src/tombstone/packs.c',
		"cvg_packs_distrust_copies(void)\n{\n\town.epoch++;", "cvg_packs_distrust_copies(void)\n{", 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'copy-outdated', 'the copy of a pack is trusted after others have deleted', 'src/tombstone/packs.c',
		'key->calm != 0 && key->calm == pack->calm', 'true', 'tombstones/after_large_deletes tombstones/keys_without_tombstones tombstones/packed_tombstones tombstones/waiting_tombstones' ],
	[ 'buried-not-seen', 'a row that comes back while it is deleted elsewhere is not looked for among the dead once more', 'src/core/row/arrival.c',
		'if (a->ops->buried_since(a) && dig_up(a))', 'if (false)', 'replication/locks' ],
	[ 'buried-twice', 'two transactions bury a key that was nowhere, and nobody looks for the other tombstone', 'src/core/row/arrival.c',
		' || a->ops->buried_twice(a))', ')', 'replication/locks', '', '-n 6000 -x 1 -f 41' ],
	[ 'again-forgotten', 'a tombstone that is said again counts though it was forgotten', 'src/core/row/arrival.c',
		'return a->is_insert && cvg_rowstate_ever_deleted(a->change) &&', 'return false &&', 'compare/restored_rows', '', '-n 6000 -a 1' ],
	[ 'horizon-overclaims', 'the horizon passes transactions in flight', 'src/core/gossip/horizon.h',
		'if (first_stamp - 1 < h->stamp)', 'if (h->stamp == 0)', 'conflicts/conflicts', '--forget' ],
	[ 'ceiling-ignored', 'a horizon is told that stamps after a crash may fall below', 'src/core/gossip/horizon.h',
		'if (h->stamp > ceiling)', 'if (ceiling < 0)', 'replication/crash', '--forget --faults kill_postmaster,clock_back,clock_step' ],
	[ 'report-out-of-band', 'a report counts before the writes that precede it are here', 'src/core/gossip/membership.c',
		"if (cvg_vclock_get(progress, report->replica_id) < report->last_seq)\n\t\treturn false;", '', 'conflicts/paused_war', '--forget --faults pair_cut,oneway_cut,delay_jitter,node_cut' ],
	[ 'retention-ignored', 'tombstones may go as soon as they can', 'src/core/gossip/membership.c',
		'Max(Min(entry.value, limit), 0)', 'Max(entry.value, 0)', 'conflicts/paused_war', '--faults restore,promote,node_cut' ],
	[ 'stable-not-joined', 'what is stable at the origin of an entry is not learned', 'src/apply/apply_progress.c',
		'adopt_stable(ap, stable, true);', 'return;', 'quarantine/forget_quarantined', '--forget --faults pair_cut,node_cut,kill_worker' ],
	[ 'forgotten-at-once', 'a member that was removed stops counting before all know what it wrote', 'src/core/gossip/membership.c',
		"if (is_forgotten(&members[i]) &&\n\t\t\t!cvg_member_settled(&members[i], members, nmembers, progress))", 'if (false)', 'group/forget_peer group/forget_unsaved' ],
	[ 'forgotten-admitted', 'a member that was removed may go on', 'src/core/gossip/membership.c',
		'if (!forgotten && (flags & CVG_MEMBER_RETURNING) == 0)', 'if (true)', 'group/forget_peer group/forget_unsaved' ],

	[ 'heir-of-others', 'who comes back after having been forgotten may bring what another forgotten one wrote', 'src/core/gossip/membership.c',
		'if (unheard(entry.id, entry.value, arg))', 'if (false)', 'group/forgotten_pair' ],
	[ 'stranger-ignored', 'the stable clock moves on while there are entries of nobody known', 'src/core/gossip/membership.c',
		'if (has_stranger(progress, node_name, members, nmembers))', 'if (false)', 'group/forget_peer group/forget_unsaved' ],

	# --- quarantined rows
	[ 'last-claim-stays', 'of rows that exclude each other the last one is visible', 'src/core/row/claims.c',
		'return c != 0 ? c : cvg_slice_cmp(a->key, b->key);', 'return c != 0 ? -c : cvg_slice_cmp(a->key, b->key);', 'quarantine/quarantine' ],
	[ 'rank-of-birth', 'a claim by an update counts as old as the row', 'src/core/row/claims.c',
		'if (nunits == 0)', 'if (true)', 'quarantine/quarantine' ],
	[ 'quarantined-not-settled', 'a key that is quarantined and inserted again stays in two places', 'src/quarantine/rows.c',
		'cvg_row_merge_quarantined(c->ap, store, &row))', 'false)', 'quarantine/quarantine', '--faults pair_cut,node_cut,delay_jitter' ],
	[ 'blind-insert', 'an insert does not look whether a row of its key is quarantined', 'src/core/row/arrival.c',
		'if (!i->ops->find_quarantined(i) ||', 'if (true ||', 'quarantine/insert_over_quarantined' ],
	[ 'release-over-grave', 'a row becomes visible again beside the tombstone of one that was there meanwhile', 'src/core/row/arrival.c',
		'(void) cvg_shelved_settle(a, CVG_ROW_TOMBSTONE, &other);', 'return true;', 'quarantine/insert_over_quarantined', '', '-n 4000 -x 1' ],
	[ 'moved-unseen', 'a row is quarantined that was written, or buried, since it was looked at', 'src/core/row/arrival.c',
		'a->table != table || a->found.version != version ||', 'a->table != table ||', 'quarantine/quarantined_races', '', '-n 8000 -x 1' ],
	[ 'quarantined-twice', 'a visible row is quarantined whose key is quarantined', 'src/core/row/arrival.c',
		'if (a->ops->find(a, CVG_ROW_QUARANTINED, &twin) &&', 'if (false &&', 'quarantine/insert_over_quarantined', '', '-n 8000 -x 1' ],
	[ 'reason-not-asked', 'who changes a visible row does not look for those that want what it had', 'src/quarantine/rows.c',
		'each_wanting(target, row, note_row, store);', ';', 'quarantine/many_quarantined' ],
	[ 'claims-by-row', 'a row that writes one unique column is late with all of them', 'src/core/row/claims.c',
		'i != at && first(i, at, arg))', 'i != at && (first(i, at, arg) || first(at, i, arg)) && cvg_claim_cmp(&rows[i].claim, &rows[at].claim) < 0)', 'replication/keys_used_again replication/plain_updates replication/truncate_triggers quarantine/one_row_its_place' ],
	[ 'forgotten-twin', 'a tombstone is forgotten while a row of its key is quarantined', 'src/tombstone/tombstone.c',
		'!cvg_shelf_maybe_quarantined(relid, &keyhash));', 'true);', 'quarantine/forget_quarantined', '--forget' ],

	# --- how much consistency sessions ask for
	[ 'half-is-quorum', 'half of the nodes count as a quorum', 'src/core/gossip/quorum.c',
		'return have * 2 > there;', 'return have * 2 >= there;', 'consistency/write_levels' ],
	[ 'put-back-ignored', 'a row that somebody has put back over its tombstone is not told to the others', 'src/core/gossip/difference.c',
		'if (here->deleted)', 'if (false)', 'compare/restored_rows', '', '-n 1' ],
	[ 'put-back-by-clock', 'a row that somebody has put back counts as what its tombstone says', 'src/core/gossip/difference.c',
		'if (here->by_hand)', 'if (here->by_hand && !here->deleted)', 'compare/restored_rows', '', '-n 1' ],
	[ 'forgotten-delete-undone', 'a row past the extension of which nobody knows is spread unasked', 'src/core/gossip/difference.c',
		'keep == CVG_KEEP_PROVEN || there->deleted ? 0', 'there->deleted ? 0', 'compare/restored_rows', '', '-n 1' ],
	[ 'gone-row-returns', 'a row that all others have deleted and forgotten is said again', 'src/core/gossip/difference.c',
		"default:\n\t\t\treturn 0;", "default:\n\t\t\treturn CVG_MEND_SAY;", 'compare/compare', '', '-n 1' ],
	[ 'commit-not-awaited', 'COMMIT returns at once, whatever the level', 'src/log/commit_wait.c',
		'if (db != NULL && isCommit)', 'if (false)', 'consistency/write_levels', '--faults pair_cut,node_cut,delay_jitter' ],
	[ 'alone-at-first', 'a node that has just started takes itself for all', 'src/log/attach.c',
		'if (likely(cvg_members_are_read(db)))', 'if (true)', 'consistency/write_levels', '--faults restore,promote,clock_back,clock_step,pair_cut' ],
	[ 'old-answer-counts', 'a statement that asks a quorum takes what the nodes had said before', 'src/core/gossip/heard.c',
		'return heard->kick >= poll.kick ||', 'return true ||', 'consistency/sessions', '--faults pair_cut,node_cut,delay_jitter' ],
	[ 'snapshot-kept', 'a statement that has waited goes on with its snapshot from before', 'src/session/statement.c',
		"UnregisterSnapshot(query->snapshot);\n\t\trenew_active_snapshot();", "UnregisterSnapshot(query->snapshot);", 'consistency/sessions', '--faults pair_cut,node_cut,delay_jitter' ],
	[ 'seen-left-behind', 'of a token only what the session has written counts on the next node', 'src/session/token.c',
		'keep(&seen, cvg_buf_slice(&clocks[1]));', 'keep(&seen, cvg_slice(NULL, 0));', 'consistency/sessions', '--faults pair_cut,node_cut,delay_jitter' ],

	[ 'kick-unanswered', 'the next message of a member is no answer to a kick', 'src/core/gossip/heard.c',
		'heard->kick = Max(heard->kick, reply.kick);', '', 'consistency/sessions', '', '-n 400 -j 1' ],
	[ 'answer-not-applied', 'a member counts for a level although what it had is not here', 'src/core/gossip/heard.c',
		' && cvg_report_is_here(member, applied, norigins);', ';', 'consistency/sessions' ],
	[ 'quorum-of-lost-entries', 'after a restore from a snapshot, progress of the lost entries counts for new ones', 'src/core/gossip/quorum.c',
		' && seq <= verified', '', 'identity/snapshot_quorum', '', '-n 2000 -f 4004 -F 4004' ],
	[ 'returning-trusted', 'a node that has come back may pass on what it then takes from another removed one', 'src/core/gossip/membership.c',
		'!forgotten && (flags & CVG_MEMBER_RETURNING) == 0', '!forgotten', 'group/forgotten_pair', '', '-n 4000 -s 366' ],
	[ 'copy-accepted', 'a copy of a running node is accepted', 'src/core/gossip/membership.c',
		'contact->connected && silence', 'false && silence', 'identity/duplicate_nodes', '', '-n 200' ],
	[ 'copy-slips-in', 'a known copy is accepted while the original restarts', 'src/core/gossip/membership.c',
		'(duplicate && silence', '(false && silence', 'identity/duplicate_nodes', '', '-n 2000 -F 5' ],
	[ 'failover-is-duplicate', 'a promoted standby is reported as a second server', 'src/core/gossip/membership.c',
		'use->served.at > refusal->since + ALIVE_US', 'true', 'identity/duplicate_nodes', '', '-n 2000 -f 8004 -F 8004' ],
	[ 'copy-keeps-name', 'a copy that got in during an outage locks the original out', 'src/core/gossip/membership.c',
		'!is_id(use->dialed.replica_id, replica_id) &&', '', 'identity/duplicate_nodes', '', '-n 2000 -F 5' ],
	[ 'star-without-echoes', 'members that are not linked with a node do not answer its questions', 'src/core/gossip/heard.c',
		'return is_there && !pulls;', 'return false;', 'consistency/sessions' ],
	[ 'question-waits', 'a question is passed on with the next heartbeat only', 'src/core/gossip/heard.c',
		'.all = now[x] > Max(before[x], CVG_ASKS_NOTHING)', '.all = false', 'consistency/sessions' ],
	[ 'fresh-when-answered', 'data is as young as the latest answer, applied or not', 'src/core/gossip/heard.c',
		"\n\tif (heard->answered_seq <= here)", "\n\tif (true)", 'consistency/sessions' ],
	[ 'age-by-stamp', 'the age of data goes by a stamp, which a fast clock pushes ahead', 'src/core/gossip/heard.c',
		'cvg_marks_time(marks, reply.heard)', 'reply.heard', 'consistency/sessions' ],
	[ 'token-forgets-reads', 'a session on another node may see less than it has seen', 'src/core/gossip/token.c',
		'(reads ? CVG_MONOTONIC_READS : 0)', '0', 'consistency/sessions' ],
	[ 'token-without-pending', 'a token lacks rows that are visible before their progress is', 'src/core/gossip/token.h',
		'return Max(published, pending);', 'return published;', 'consistency/sessions' ],

	# --- join()
	[ 'join-watermark-late', 'the watermark is read after the snapshot, and covers entries that its rows lack', 'src/core/gossip/newcomer.c',
		'ops->describe(arg, watermark, start);', "(void) watermark;\n\tops->describe(arg, ops->watermark(arg), start);", 'group/join', '', '-n 2000 -j 1' ],
	[ 'join-unflushed', 'a node that joins gets rows that a crash can take back', 'src/core/gossip/newcomer.c',
		'ops->flush(arg);', '', 'group/join', '', '-n 2000 -j 1' ],
	[ 'join-tombstone-left-out', 'a node that joins does not get tombstones that it may not forget yet', 'src/core/gossip/newcomer.c',
		'tombstone, start->stable)', 'tombstone, start->horizon)', 'group/join', '', '-n 2000 -j 1' ],
	[ 'join-discarded-row', 'a node that joins gets rows that were discarded', 'src/core/gossip/newcomer.c',
		' && !cvg_rowstate_alive(tombstone, policy)', '', 'group/join_losses' ],
	[ 'join-without-log', 'a node that joins does not get the entries that some member lacks', 'src/core/gossip/newcomer.c',
		'return Min(Max(acknowledged, floor), seq);', 'return seq;', 'group/join', '', '-n 2000 -j 1' ],
	[ 'join-writes-at-once', 'a node that has joined writes before it has what the members had', 'src/core/gossip/newcomer.c',
		' && ops->covers_members(arg, *kick);', ';', 'group/join', '', '-n 2000 -j 1' ],
	[ 'join-old-report', 'a node that has joined goes by what members said before it asked', 'src/core/gossip/newcomer.c',
		'member->heard->kick >= kick && ', '', 'group/join', '', '-n 2000 -j 1' ],
	[ 'join-unknown-origin', 'a node that has joined does not wait for origins that it has never heard of', 'src/core/gossip/newcomer.c',
		'cvg_report_is_here(member, applied', 'cvg_report_is_here(&(CvgReported) {member->heard, 0, member->progress}, applied', 'group/join', '', '-n 2000 -j 1' ],

	# --- resync
	[ 'resync-never', 'a node waits for ever for a peer that is away to close a gap', 'src/core/gossip/resync.c',
		'return now - gap->since >= heartbeats * heartbeat;', 'return heartbeats == 0 && now - gap->since >= heartbeat;', 'log/resync', '', '-n 2000 -c 1 -f 20000 -F 20000' ],
	[ 'resync-small-gap', 'a gap of one entry is not noticed', 'src/core/gossip/resync.c',
		'if (here >= entry.value || cvg_floor', 'if (here + 1 >= entry.value || cvg_floor', 'log/resync', '', '-n 2000 -s 242 -c 1' ],
	[ 'resync-horizon-late', 'the horizon of a snapshot is read after it was taken', 'src/core/gossip/resync.c',
		'visible = source->count_after(', "source->horizon(arg);\n\tvisible = source->count_after(", 'log/resync', '', '-n 2000 -s 40 -c 1' ],
	[ 'resync-over-hole', 'progress is taken over beyond an own entry that has not committed yet', 'src/core/gossip/resync.c',
		'visible == last - watermark ? last', 'visible <= last - watermark ? last', 'log/resync', '', '-n 2000 -c 1' ],
	[ 'resync-last-dot', 'a row is not sent if the node has its latest write', 'src/core/gossip/resync.c',
		'if (cvg_rowstate_covered(state, known))',
		'if (cvg_rowstate_last_dot(state).stamp <= cvg_vclock_get(known, cvg_rowstate_last_dot(state).replica))', 'log/resync', '', '-n 2000 -c 1' ],
	[ 'resync-beyond-horizon', 'a transfer is resumed as if the snapshot had all writes up to its position', 'src/core/gossip/resync.c',
		'Min(entry.value, position)', 'position', 'log/resync_interrupted', '', '-n 2000 -c 1' ],
	[ 'resync-skips-rest', 'a transfer is resumed as if it had been complete', 'src/core/gossip/resync.c',
		'Min(entry.value, position)', 'entry.value', 'log/resync_interrupted', '', '-n 2000 -c 1' ],
	[ 'resync-sets-back', 'progress that other links have made during a resync is set back', 'src/core/gossip/resync.c',
		'reached->seq > here;', 'reached->seq != here;', 'log/resync', '', '-n 2000 -c 1' ],

	# --- replicate() of a table with rows
	[ 'copy-not-refused', 'an old copy of a table replaces newer rows', 'src/core/gossip/copies.c',
		'same = cvg_slice_eq(answers[i], c->ops->digest(c, i));', '', 'group/old_copies', '', '-n 5000' ],
	[ 'copy-stamp-unseen', 'what a peer writes after its answer may be earlier than the copy', 'src/core/gossip/copies.c',
		'ops->observe(table, stamp);', '', 'group/old_copies', '', '-n 5000' ],
	[ 'copy-over-open-write', 'a peer answers in the middle of a write, which the copy then overwrites', 'src/core/gossip/copies.c',
		'ops->await_writers(table);', '', 'group/old_copies', '', '-n 5000' ],
	[ 'copy-stamped-late', 'the rows of a copy get their stamps after the peers have answered', 'src/core/gossip/copies.c',
		'pfree(answers);', "pfree(answers);\n\tc->stamp = c->ops->reserve_stamps(c);", 'group/old_copies', '', '-n 5000' ],
	[ 'copy-undoes-delete', 'update_wins: a copy brings back what a peer deletes meanwhile', 'src/core/gossip/copies.c',
		' && policy != CVG_ON_DELETE_UPDATE_WINS)', ')', 'group/old_copies', '', '-n 5000' ],
	[ 'copy-over-unasked', 'a copy overwrites the writes of a member that was not asked', 'src/core/gossip/copies.c',
		'if (c->all_asked && ', 'if (', 'group/old_copies', '', '-n 5000' ],
	[ 'copy-loses-own-write', 'what is written to a copy while replicate() waits is lost', 'src/core/gossip/copies.c',
		'? CVG_COPY_ADOPT : CVG_COPY_CHANGED;', '? CVG_COPY_ADOPT : CVG_COPY_ADOPT;', 'group/old_copies', '', '-n 5000' ],

	# --- definitions that change
	[ 'column-by-name', 'a column that takes the name of an earlier one is taken for that', 'src/core/gossip/columns.c',
		'past_number(past, npast, own) : last + 1;', 'past_number(past, npast, own) : 1;', 'ddl/columns_again ddl/columns_again_0_2 ddl/tables_again', '', '-n 2000' ],
	[ 'column-not-found', 'columns are not found when nodes were migrated in another order', 'src/core/gossip/columns.c',
		'i < theirs->ncolumns && !equal;', 'false;', 'ddl/columns_again ddl/columns_again_0_2 ddl/tables_again', '', '-n 2000' ],
	[ 'using-left-out', 'a value from before ALTER COLUMN TYPE ... USING stays what it was', 'src/core/gossip/columns.c',
		'past[i].derived == NULL || past[i].since <= then->since)', 'true)', 'ddl/columns_again ddl/columns_again_0_2 ddl/tables_again', '', '-n 2000' ],
	[ 'table-by-name', 'a table that takes the name of an earlier one is taken for that', 'src/core/gossip/tables.c',
		'return last + 1;', 'return 1;', 'ddl/columns_again ddl/columns_again_0_2 ddl/tables_again', '', '-n 2000' ],
	[ 'key-without-answer', 'a key changes before all members hold the table', 'src/core/gossip/key_barrier.c',
		'answer == CVG_KEY_HELD ||', 'answer <= CVG_KEY_HELD ||', 'ddl/key_changes', '', '-n 2000' ],
	[ 'key-hold-ends-early', 'a hold ends while the migration may still commit', 'src/core/gossip/key_barrier.c',
		'horizon >= hold', 'horizon >= hold - 1', 'ddl/key_changes', '', '-n 2000' ],
	[ 'key-hold-for-ever', 'a hold outlasts a migration that has failed', 'src/core/gossip/key_barrier.c',
		'!is_member || horizon >= hold', '!is_member', 'ddl/key_changes', '', '-n 2000' ],
	[ 'key-hold-of-lost-node', 'a hold outlasts the node that asked for it', 'src/core/gossip/key_barrier.c',
		'!is_member || horizon', 'horizon', 'ddl/key_barrier', '', '-n 2000' ],
	[ 'key-barriers-cross', 'two nodes change a key at once', 'src/core/gossip/key_barrier.c',
		'own == 0 || hold <= own', 'own == 0', 'ddl/key_barrier', '', '-n 2000' ],

	# --- leases, and the voters that decide about them
	[ 'half-agrees', 'half of the voters decide', 'src/core/majority/vote.c',
		'e->n / 2 + 1', '(e->n + 1) / 2', 'majority/leases' ],
	[ 'first-voters-by-some', 'the first voters are chosen by a majority of the members that somebody knows', 'src/core/majority/vote.c',
		'e->number == 0 ? e->n :', 'false ? 0 :', 'majority/leases' ],
	[ 'promise-broken', 'a voter promises the same to who comes with an older ballot', 'src/core/majority/vote.c',
		'if (cmp <= 0)', 'if (false)', 'majority/leases' ],
	[ 'agreed-unpromised', 'a voter agrees to what it has promised not to', 'src/core/majority/vote.c',
		'if (cmp < 0)', 'if (false)', 'majority/leases' ],
	[ 'vote-unflushed', 'a voter answers before it has it on disk', 'test/sim/majority.c',
		"n->disk = n->store;		/* flushed before the answer goes out */", '', 'majority/leases' ],
	[ 'older-agreement', 'of what voters have agreed to an older one counts', 'src/core/majority/ask.c',
		'from->ballot, to->ballot);', 'from->ballot, to->ballot) * (to->ballot.round > 0 ? -1 : 1);', 'majority/leases' ],
	[ 'lease-from-answer', 'the holder of a lease counts from when it hears that it has it', 'src/core/majority/ask.c',
		'ask->until = ask->sent_at + ask->length;', 'ask->until = now + ask->length;', 'majority/leases' ],
	[ 'lease-without-margin', 'who wants a lease next allows for no clock that is slower', 'src/core/majority/lease.c',
		'lease->length + lease->length / CLOCK_MARGIN', 'lease->length', 'majority/leases' ],
	[ 'lease-by-time-of-day', 'leases go by a clock that somebody sets', 'test/sim/majority.c',
		'(double) now * n->rate + n->offset);', '(double) now * n->rate + n->offset) + n->wall;', 'majority/leases' ],
	[ 'age-after-restart', 'a voter that was restarted goes by what another clock said', 'src/core/majority/vote.c',
		'start == self->start ? vote.agreed.age : self->started_at', 'vote.agreed.age', 'majority/leases' ],
	[ 'closed-voter-decides', 'a voter goes on to decide about leases after it has agreed to other voters', 'src/core/majority/vote.c',
		'req->name[0] == CVG_VOTE_LEASE && is_closed(self, store)', 'false', 'majority/leases' ],
	[ 'new-voter-empty', 'new voters begin without what was decided before', 'src/core/majority/vote.c',
		'list = cvg_reader(cvg_get_slice(&r, MAX_VALUE));', 'list = cvg_reader(cvg_slice(NULL, 0));', 'majority/leases' ],
	[ 'new-voters-too-early', 'new voters decide before a majority of them has what was decided before', 'src/core/majority/ask.c',
		'ask->phase == CVG_ASK_LOOK ?', 'ask->phase == CVG_ASK_OPEN ? 1 : ask->phase == CVG_ASK_LOOK ?', 'majority/leases' ],
	[ 'votes-back-from-one', 'a voter that has lost its votes takes what one other voter has', 'src/core/majority/ask.c',
		'ask->phase == CVG_ASK_LOOK ?', 'ask->phase == CVG_ASK_COLLECT ? 1 : ask->phase == CVG_ASK_LOOK ?', 'majority/leases' ],
	[ 'restored-voter-votes', 'a voter that was restored from a backup goes on', 'src/core/majority/vote.c',
		'strcmp(req->voter, self->replica_id) != 0', 'false', 'majority/leases' ],
	[ 'listing-never-locks', 'a listing that makes a voter enter its set runs beside other requests', 'src/core/majority/vote.c',
		'req->kind != CVG_VOTE_LIST || req->set >', 'req->kind != CVG_VOTE_LIST || 0 >', 'majority/leases' ],
	[ 'two-successors', 'voters that somebody has been agreed on are passed over', 'src/core/majority/ask.c',
		'if (ask->promised.agreed.ballot.round > 0)', 'if (ask->promised.agreed.ballot.round > 0 && ask->wish != CVG_ASK_VOTERS)', 'majority/leases' ],
	[ 'claim-forgotten', 'a node that has given up a lease that it asked for does not release it', 'src/core/majority/ask.c',
		'return ask->phase == CVG_ASK_AGREE && ask->then == CVG_ASK_TAKEN;', 'return false;', 'majority/leases' ],
	[ 'claim-left-on-a-minority', 'a release leaves a claim that only a minority has accepted', 'src/core/majority/ask.c',
		'if (ask->only_mine)', 'if (false)', 'majority/leases' ],
	[ 'fence-by-clock', 'the number of a lease is what a clock says', 'src/core/majority/ask.c',
		'Max(Max(ask->lease.number, ask->mine.number) + 1, ask->stamp)', 'ask->stamp', 'majority/leases' ],

	# --- values that one row has, on all nodes
	[ 'rivals-unseen', 'who bids for a value goes on without the rows of others who have', 'src/core/majority/bids.c',
		'return facts->ours ||', 'return true ||', 'majority/unique_everywhere' ],
	[ 'over-without-rows', 'a transaction that is over does not count by its rows', 'src/core/majority/bids.c',
		'(facts->over_in >= 0 && facts->progress >= facts->over_in)', 'facts->over_in >= 0', 'majority/unique_everywhere' ],
	[ 'both-go-ahead', 'of two that ask for a value at a time each lets the other go ahead', 'src/core/majority/bids.c',
		'if (!older)', 'if (false)', 'majority/unique_everywhere' ],
	[ 'let-ahead-forgotten', 'who has let somebody go ahead does not wait for him', 'src/core/majority/bids.c',
		'if (bidder->nahead > nseen)', 'if (false)', 'majority/unique_everywhere' ],
	[ 'holder-lets-ahead', 'who holds a value lets somebody go ahead', 'src/core/majority/bids.c',
		'!asks ||', '', 'majority/unique_everywhere' ],
	[ 'bids-forgotten-early', 'a voter forgets bids that it has not seen', 'test/sim/values.c',
		's->bids[i].stamp > horizon_of(n, s->bids[i].origin)', 's->bids[i].stamp > horizon_of(n, s->bids[i].origin) + SECOND', 'majority/unique_everywhere' ],
	[ 'forgotten-unheeded', 'who lacks what all have seen goes by what voters still know', 'src/core/majority/ask.c',
		'ask->forgotten = join_clocks(ask->forgotten, forgotten);', '', 'majority/unique_everywhere' ],
	[ 'bids-left-behind', 'new voters begin without the bids', 'src/core/majority/vote.c',
		'note_bids(store, item.agreed.value, "",', 'note_bids(store, cvg_slice(NULL, 0), "",', 'majority/unique_everywhere' ],
	[ 'forgotten-left-behind', 'new voters do not know what the former ones have forgotten', 'src/core/majority/vote.c',
		"strcmp(item.name, CVG_VOTE_FORGOTTEN) == 0)", "false)", 'majority/unique_everywhere' ],
	[ 'closed-voter-notes', 'a voter notes bids after it has agreed to other voters', 'src/core/majority/vote.c',
		"if (is_closed(self, store))", "if (false)", 'majority/unique_everywhere' ],
	[ 'bids-by-one', 'one voter that has noted a bid is enough', 'src/core/majority/ask.c',
		'return ask->phase == CVG_ASK_LOOK ?', 'return ask->phase == CVG_ASK_NOTE ? 1 : ask->phase == CVG_ASK_LOOK ?', 'majority/unique_everywhere' ],
	[ 'former-life-over', 'what a node was taking in a former life is free at once', 'test/sim/values.c',
		'if (nodes[i].there && nodes[i].data->progress[origin] > n->data->progress[origin])', 'if (false)', 'majority/unique_everywhere' ],
	[ 'deleted-comes-back', 'a later change of another column brings a deleted row back', 'test/sim/values.c',
		'row->dead = true;', 'row->dead = e->stamp > row->stamp + 3 * SECOND;', 'majority/unique_everywhere' ],
	[ 'ended-lease-renewed', 'a lease that was taken away is renewed by who had asked before', 'src/core/majority/lease.c',
		' || (number == held->number && held->until == 0)', '', 'majority/leases' ],
	[ 'holder-not-told', 'a lease is taken away and its holder does not hear of it', 'src/core/majority/ask.c',
		'begin_phase(ask, CVG_ASK_DROP, &target, now);', 'free_lease(ask, now);', 'majority/leases' ]);
my %mutant = map { $_->[0] => $_ } @mutants;

# The file as it is with the mistake.
sub changed
{
	my ($m, $tree) = @_;
	my ($path, $from, $to) = ("$tree/$m->[2]", @$m[ 3, 4 ]);
	open my $in, '<', $path or die "$path: $!\n";
	my $text = do { local $/; <$in> };
	close $in;
	my $place = join '\s+', map { quotemeta } split ' ', $from;
	my $n = () = $text =~ /\Q$from\E/g;
	$place = quotemeta $from if $n > 0;
	$n = () = $text =~ /$place/g;
	die "$m->[0]: the text to replace is there $n times in $m->[2]: this mutant has to be written anew\n" if $n != 1;
	return $text =~ s/$place/$to/r;
}

sub change
{
	my ($m, $tree) = @_;
	my $text = changed($m, $tree);
	open my $out, '>', "$tree/$m->[2]" or die "$m->[2]: $!\n";
	print $out $text;
	close $out;
}

# Reverting is copying back: an empty replacement cannot be found again.
sub keep
{
	my ($from, $to) = @_;
	open my $in, '<', $from or die "$from: $!\n";
	open my $out, '>', $to or die "$to: $!\n";
	print $out $_ while <$in>;
}

# Lines of RESULTS: name, id, level, result, seconds, why; the last one counts.
sub table
{
	my ($results) = @_;
	my @levels = qw(unit sim isolation tap torture);
	my %found;
	open my $in, '<', $results or die "$results: $!\n";
	while (<$in>)
	{
		chomp;
		my ($name, undef, $level, $result, undef, $why) = split /\t/, $_, 6;
		$found{$name}{$level} = $result . ($result eq 'caught' && $level =~ /tap/ && $why =~ m{^(\w+/\w+)} ? " ($1)" : '');
	}
	print '| mutant | what is wrong | ', join(' | ', @levels), " |\n|", ' --- |' x (2 + @levels), "\n";
	for my $m (@mutants)
	{
		print "| `$m->[0]` | $m->[1] | ", join(' | ', map { $found{ $m->[0] }{$_} // '' } @levels), " |\n";
	}
}

# The program of test/sim that runs the code which a mutant changes.
sub simulator
{
	my ($m) = @_;
	my %by_file = (columns => 'migrate', tables => 'tables', copies => 'copies', key_barrier => 'key_barrier', contention => 'contention', wall_clock => 'wall_clock', id_shares => 'id_shares');
	return 'majority' if $m->[2] =~ /majority/;
	return $m->[2] =~ m{core/\w+/(\w+)\.c$} && $by_file{$1} || 'sim';
}

my ($command, $name, $tree) = @ARGV;
$command //= '';
if ($command eq 'list') { print "$_->[0]\n" for grep { $_->[2] =~ ($name // '') } @mutants; exit }
if ($command eq 'check') { eval { changed($_, "$FindBin::Bin/../.."); 1 } or print $@ for @mutants; exit }
if ($command eq 'unseen')
{
	my %short = map { m{^test/t/(.*)\.pl$} => 1 } `$^X test/choose.pl short`;
	for my $m (grep { $_->[2] !~ m{^src/core/} } @mutants)
	{
		print "$m->[0]: $_\n" for grep { !$short{$_} } split ' ', $m->[5];
	}
	exit;
}
if ($command eq 'table') { table($name); exit }
my $m = $mutant{ $name // '' } or die "no mutant " . ($name // '') . "\n";
if ($command eq 'tap') { print join(' ', map { "test/t/$_.pl" } split ' ', $m->[5]), "\n" }
elsif ($command eq 'torture') { print $m->[6] // '', "\n" }
elsif ($command eq 'sim') { print $m->[7] // '-n 400', "\n" }
elsif ($command eq 'simulator') { print simulator($m), "\n" }
elsif ($command eq 'says') { print "$m->[1]\n" }
elsif ($command eq 'id') { print substr(md5_hex(join "\0", @$m[ 2 .. 4 ]), 0, 8), "\n" }
elsif ($command eq 'apply')
{
	keep("$tree/$m->[2]", "$tree/$m->[2].orig");
	change($m, $tree);
}
elsif ($command eq 'revert')
{
	keep("$tree/$m->[2].orig", "$tree/$m->[2]");
	unlink "$tree/$m->[2].orig";
}
else { die "usage: mutants.pl list [FILES] | check | unseen | table RESULTS | says NAME | tap NAME | torture NAME | sim NAME | simulator NAME | id NAME | apply NAME TREE | revert NAME TREE\n" }
