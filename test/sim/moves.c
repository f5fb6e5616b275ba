/*
 * moves.c: an office moves and archives sales, is restored from a backup, and gets back from its
 * shops whichever halves of those moves they have.
 *
 * The row states, their marks and the office's decisions are the real ones (core/row/move_marks.h,
 * core/copy/lost_moves.h).  A node has a slot for each sale at each place: head office, or a shop.
 * Nodes exchange whole states, and keep all tombstones.  Shops return in any order, while the
 * office works again, and it may be restored once more before all are back.  A plain record of the
 * sales judges:
 *
 * - no sale is ever there twice, counting the archive;
 * - a sale that a node had at the restore is there in the end, unless somebody has voided it;
 * - a voided sale is back only with a record;
 * - a sale is where its shop has it, if no other shop still had it, or if its shop is named;
 * - a forged tag removes no row but a stand-in;
 * - another row that takes a sale's key neither displaces it unnoticed, nor goes with its double.
 */
#include "seeds.h"

#include "core/copy/lost_moves.h"

#define SHOPS		3
#define PLACES		(SHOPS + 1)
#define SALES		4
#define MAX_NOTES	200
#define MAX_BLOCKS	20000

typedef struct Slot
{
	CvgSlice	state;
	bool		has_values;
} Slot;

typedef struct Sale
{
	Slot		at[PLACES];
	int			archived;		/* how often */
	bool		is_recorded;	/* a delete that has missed it is on record */
	int			nnotes;
	CvgMoveNote notes[MAX_NOTES];
} Sale;

typedef struct Node
{
	char		id[16];
	bool		is_linked;
	bool		is_named;
	Sale		sales[SALES];
} Node;

/* What the judge knows of a sale. */
typedef struct Truth
{
	bool		is_sold;
	bool		is_owed;
	CvgStamp	voided_at;		/* the last time, or 0 */
	char		voided_by[16];
	bool		is_void_known;	/* that has outlived the office */
	bool		is_unrecovered; /* the office has said that nobody has its values */
	int			due_at;			/* the shop that must have it in the end, or 0 */
} Truth;

static Node nodes[PLACES];
static Node *const office = &nodes[0];
static Truth truths[SALES];
static CvgStamp now;
static int	incarnations;
static bool strips_values;		/* shops get bare tombstones, as of a table with counters */
static void *blocks[MAX_BLOCKS];
static int	nblocks;

/* Have a state freed at the end of the history, and return it. */
static CvgSlice
keep(CvgSlice state)
{
	if (nblocks < MAX_BLOCKS)
		blocks[nblocks++] = unconstify(uint8 *, state.data);
	return state;
}

static CvgStamp
draw(void *arg)
{
	return ++now;
}

static void
observe(void *arg, CvgStamp seen)
{
}

static bool
is_live(const Slot *slot)
{
	return cvg_rowstate_alive(slot->state, CVG_ON_DELETE_DELETE_WINS);
}

static bool
is_stand_in(const Slot *slot)
{
	CvgLineage	lineage;

	return cvg_stored_lineage(slot->state, &lineage) && lineage.is_stand_in;
}

/* Return the lineage of a sale's version at a place. */
static CvgLineage
lineage_at(const Sale *sale, int place)
{
	uint8		key = place;
	CvgLineage	lineage;

	return cvg_stored_lineage(sale->at[place].state, &lineage) ? lineage :
		cvg_first_lineage(cvg_slice(&key, 1), sale->at[place].state);
}

/* Write a slot, with the marks that the write is to have. */
static void
write_slot(const Node *node, Slot *slot, CvgOp op, const CvgLineage *lineage, CvgLeaving leaving)
{
	CvgStamper	stamper = {cvg_slice_cstring(node->id), draw, observe};
	CvgLocalWrite write = {op, op == CVG_OP_INSERT && slot->state.len > 0, (uint32[]) {7},
						   op == CVG_OP_UPDATE};
	CvgBuf		out = cvg_new_buf();

	if (leaving != CVG_LEAVING_NONE)
		slot->state = keep(cvg_mark_move(slot->state, lineage, leaving, &stamper));
	if (cvg_rowstate_write(&write, slot->state, &stamper, &out) != CVG_OK)
		fail("a write fails");
	slot->state = keep(cvg_buf_slice(&out));
	if (op == CVG_OP_INSERT && lineage != NULL)
		slot->state = keep(cvg_mark_move(slot->state, lineage, CVG_LEAVING_NONE, &stamper));
	slot->has_values = true;
}

/* Does a state have a real delete that another one lacks? */
static bool
has_new_void(CvgSlice state, CvgSlice other)
{
	int			n;
	CvgDeparture *departures = cvg_departures(state, &n);
	bool		found = false;

	for (int i = 0; i < n; i++)
		found |= departures[i].leaving == CVG_LEAVING_NONE &&
			departures[i].dot.stamp > cvg_rowstate_latest(other, departures[i].dot.replica);
	free(departures);
	return found;
}

/* Merge a slot of another node into a sale, and record a delete that has crossed a move. */
static void
merge_slot(Sale *sale, int place, Slot from)
{
	Slot	   *to = &sale->at[place];
	CvgBuf		out;

	if (from.state.len == 0)
		return;
	sale->is_recorded |=
		(cvg_has_moved_away(to->state, from.state) && has_new_void(from.state, to->state)) ||
		(cvg_has_moved_away(from.state, to->state) && has_new_void(to->state, from.state));
	cvg_buf_init(&out);
	if (cvg_rowstate_merge(to->state, from.state, &out) != CVG_OK)
		fail("a merge fails");
	*to = (Slot) {keep(cvg_buf_slice(&out)), to->has_values || from.has_values};
}

/* Send a shop the office's rows. */
static void
download(int shop)
{
	for (int s = 0; s < SALES; s++)
	{
		Slot	   *slot = &nodes[shop].sales[s].at[shop];

		merge_slot(&nodes[shop].sales[s], shop, office->sales[s].at[shop]);
		slot->has_values &= is_live(slot) || !strips_values;
		office->sales[s].is_recorded |= nodes[shop].sales[s].is_recorded;
	}
}

static void
upload(int shop)
{
	for (int s = 0; s < SALES; s++)
		merge_slot(&office->sales[s], shop, nodes[shop].sales[s].at[shop]);
}

static void
add_note(Sale *sale, CvgMoveNote note)
{
	if (sale->nnotes < MAX_NOTES)
		sale->notes[sale->nnotes++] = note;
}

/* Carry out the fate of the version at a place. */
static void
follow_fate(Sale *sale, Truth *truth, int place, CvgVersionFate fate)
{
	CvgLineage	lineage = lineage_at(sale, place);

	lineage.is_stand_in = fate == CVG_VERSION_STANDS_IN;
	if (fate == CVG_VERSION_REMOVED)
		write_slot(office, &sale->at[place], CVG_OP_DELETE, &lineage, CVG_LEAVING_REMOVED);
	else if (fate == CVG_VERSION_STANDS_IN)
		write_slot(office, &sale->at[place], CVG_OP_INSERT, &lineage, CVG_LEAVING_NONE);
	truth->is_unrecovered |= fate == CVG_VERSION_UNRECOVERED;
	sale->is_recorded |= fate == CVG_VERSION_MISSED || fate == CVG_VERSION_STANDS_IN;
}

/* Take a version that a shop hands in, and mend the sale. */
static void
take_in(Sale *sale, Truth *truth, int shop, Slot handed_in)
{
	CvgSlice	had = sale->at[shop].state;
	CvgMoveNews news;
	CvgRowVersion versions[PLACES];
	CvgMovedRow row = {versions, 0, sale->notes, 0, nodes[shop].is_named};
	CvgLineage	lineage;
	int			places[PLACES];

	merge_slot(sale, shop, handed_in);
	news = cvg_move_news(&(CvgHandedKey) {had, handed_in.state, sale->at[shop].state});
	for (int i = 0; i < news.nnotes; i++)
		add_note(sale, news.notes[i]);
	free(news.notes);
	if (news.nnotes == 0 && !(news.is_born && sale->nnotes > 0))
		return;
	lineage = lineage_at(sale, shop);
	for (int p = 0; p < PLACES; p++)
	{
		CvgLineage	other;

		if (sale->at[p].state.len == 0)
			continue;
		other = lineage_at(sale, p);
		if (!cvg_move_tags_equal(&other.tag, &lineage.tag))
			fail("two versions of a sale have different tags");
		places[row.nversions] = p;
		versions[row.nversions++] = (CvgRowVersion) {sale->at[p].state, p == shop && news.is_born,
													 p == shop && news.was_live,
													 sale->at[p].has_values};
	}
	row.nnotes = sale->nnotes;
	(void) cvg_mend_versions(&row);
	for (int i = 0; i < row.nversions; i++)
		follow_fate(sale, truth, places[i], versions[i].fate);
}

/*
 * Have a shop that is not named say that another's sale has moved to it, at a copy of the office.
 */
static void
forge(int shop)
{
	Sale		sale = office->sales[below(SALES)];
	int			victim = (shop + 1 + below(SHOPS)) % PLACES;
	Slot		forged = {0};
	CvgLineage	lineage;

	if (nodes[shop].is_named || !is_live(&sale.at[victim]) || is_stand_in(&sale.at[victim]))
		return;
	lineage = lineage_at(&sale, victim);
	write_slot(&nodes[shop], &forged, CVG_OP_INSERT, &lineage, CVG_LEAVING_NONE);
	if (below(2) == 0)
		write_slot(&nodes[shop], &forged, CVG_OP_DELETE, &lineage, below(4));
	take_in(&sale, &(Truth) {0}, shop, forged);
	if (!is_live(&sale.at[victim]))
		fail("a shop removes the sale of another");
}

/*
 * Have other rows take the key of a sale in turn, after a move or a delete that the office has
 * lost, and see what the office would make of the last one.  This changes no node.
 */
static void
reuse_key(int shop, const Sale *sale)
{
	CvgStamper	stamper = {cvg_slice_cstring(nodes[shop].id), draw, observe};
	Slot		had = sale->at[shop];
	Slot		next = had;
	CvgLeaving	leaving = below(3);
	bool		is_removed = below(2) == 0;
	Sale		merged = *sale;
	CvgLineage	lineage;
	CvgMoveNews news;

	if (!is_live(&had))
		return;
	lineage = lineage_at(sale, shop);
	for (int i = below(3), first = i; i >= 0; i--)
	{
		CvgSlice	tombstone;
		CvgSlice	marked;

		write_slot(&nodes[shop], &next, CVG_OP_DELETE, NULL,
				   i == first ? leaving : CVG_LEAVING_NONE);
		tombstone = next.state;
		write_slot(&nodes[shop], &next, CVG_OP_INSERT, NULL, CVG_LEAVING_NONE);
		marked = cvg_mark_successor(next.state, tombstone, &stamper);
		next.state = marked.data != next.state.data ? keep(marked) : marked;
	}
	if (is_removed)
		write_slot(office, &had, CVG_OP_DELETE, &lineage, CVG_LEAVING_REMOVED);
	merged.at[shop] = had;
	merge_slot(&merged, shop, next);
	news = cvg_move_news(&(CvgHandedKey) {had.state, next.state, merged.at[shop].state, true});
	free(news.notes);
	if (news.is_struck == is_live(&merged.at[shop]))
		fail("a row goes with the double whose key it has taken, or is inserted twice");
	if (news.displaces != (!is_removed && leaving != CVG_LEAVING_NONE))
		fail("a sale whose key was reused goes without a record, or a deleted one gets one");
}

/* Return how often the office has a sale. */
static int
count_of(int s)
{
	int			n = office->sales[s].archived;

	for (int p = 0; p < PLACES; p++)
		n += is_live(&office->sales[s].at[p]);
	return n;
}

static void
reinitialize(int shop)
{
	for (int s = 0; s < SALES; s++)
	{
		Slot		slot = nodes[shop].sales[s].at[shop];

		merge_slot(&nodes[shop].sales[s], shop, office->sales[s].at[shop]);
		if (slot.state.len > 0)
			take_in(&office->sales[s], &truths[s], shop, slot);
		if (count_of(s) > 1)
			fail("a sale counts twice");
	}
	snprintf(nodes[shop].id, sizeof(nodes[shop].id), "shop%d~%d", shop, ++incarnations);
	nodes[shop].is_linked = true;
	download(shop);
	forge(shop);
}

/* Have the office move a sale, or archive it. */
static void
move_sale(Sale *sale, int from)
{
	CvgLineage	lineage = lineage_at(sale, from);
	int			to = below(PLACES + 1);

	lineage.is_stand_in = false;
	if (to == PLACES)
	{
		write_slot(office, &sale->at[from], CVG_OP_DELETE, NULL, CVG_LEAVING_ARCHIVED);
		sale->archived++;
	}
	else if (to != from)
	{
		write_slot(office, &sale->at[from], CVG_OP_DELETE, &lineage, CVG_LEAVING_MOVED);
		write_slot(office, &sale->at[to], CVG_OP_INSERT, &lineage, CVG_LEAVING_NONE);
	}
}

/* Have a node sell, or change a sale that it has. */
static void
write_something(int n)
{
	int			s = below(SALES);
	int			place = n != 0 ? n : below(PLACES);
	int			what = below(20);
	Sale	   *sale = &nodes[n].sales[s];
	Truth	   *truth = &truths[s];

	if (!truth->is_sold)
		write_slot(&nodes[n], &sale->at[place], CVG_OP_INSERT, NULL, CVG_LEAVING_NONE);
	else if (!is_live(&sale->at[place]))
		return;
	else if (what == 0)
	{
		write_slot(&nodes[n], &sale->at[place], CVG_OP_DELETE, NULL, CVG_LEAVING_NONE);
		truth->voided_at = now;
		strcpy(truth->voided_by, nodes[n].id);
		truth->is_void_known = true;
	}
	else if (what < 5 || n != 0)
		write_slot(&nodes[n], &sale->at[place], CVG_OP_UPDATE, NULL, CVG_LEAVING_NONE);
	else
	{
		move_sale(sale, place);
		truth->due_at = 0;
	}
	truth->is_sold = true;
}

/* Have the nodes write and exchange their rows, but for a shop that is closed. */
static void
work(int steps)
{
	int			closed = below(2 * SHOPS);

	for (int i = 0; i < steps; i++)
	{
		int			shop = 1 + below(SHOPS);
		int			what = below(10);

		if (what < 5)
			write_something(0);
		else if (what < 7)
			write_something(shop);
		else if (nodes[shop].is_linked && shop != closed)
		{
			upload(shop);
			download(shop);
		}
	}
}

/* Set what the judge expects of a sale, from what has outlived the office. */
static void
take_stock(int s)
{
	Truth	   *truth = &truths[s];
	CvgStamp	last_birth = 0;
	bool		is_disputed = false;
	bool		displaces;
	int			last = 0;

	truth->is_owed = office->sales[s].archived > 0;
	truth->is_void_known = truth->is_unrecovered = false;
	for (int n = 0; n < PLACES; n++)
	{
		for (int p = 0; p < PLACES; p++)
		{
			const Slot *slot = &nodes[n].sales[s].at[p];

			if (slot->state.len == 0)
				continue;
			truth->is_owed |= is_live(slot);
			truth->is_void_known |= truth->voided_at != 0 &&
				cvg_rowstate_latest(slot->state, cvg_slice_cstring(truth->voided_by)) ==
				truth->voided_at;
			is_disputed |= is_stand_in(slot);
			if (cvg_rowstate_born_at(slot->state) >= last_birth)
			{
				last_birth = cvg_rowstate_born_at(slot->state);
				last = n == p && is_live(slot) && !is_stand_in(slot) ? n : 0;
			}
		}
	}

	/* if the sale has returned to its shop, the removal of its earlier version may hit it */
	displaces = nodes[last].is_named &&
		!cvg_rowstate_ever_deleted(nodes[last].sales[s].at[last].state);
	for (int p = 0; p < PLACES && last != 0; p++)
	{
		Sale		merged = office->sales[s];

		merge_slot(&merged, p, nodes[p].sales[s].at[p]);
		is_disputed |= p == last ? !is_live(&merged.at[p]) : !displaces && is_live(&merged.at[p]);
	}
	truth->due_at = is_disputed || office->sales[s].archived > 0 ? 0 : last;
}

/* Replace the office by its backup, and name some shops. */
static void
restore(const Node *backup)
{
	Node	   *lost = palloc(sizeof(Node));

	/* the shop that has made a late delete records it too */
	*lost = *office;
	*office = *backup;
	for (int s = 0; s < SALES; s++)
		office->sales[s].is_recorded |= lost->sales[s].is_recorded;
	pfree(lost);
	snprintf(office->id, sizeof(office->id), "office~%d", ++incarnations);
	for (int shop = 1; shop <= SHOPS; shop++)
	{
		nodes[shop].is_linked = false;
		nodes[shop].is_named = below(3) == 0;
	}

	/* a dump has no values of deleted rows */
	for (int s = 0, is_dump = below(2); s < SALES; s++)
	{
		for (int p = 0; p < PLACES && is_dump; p++)
			office->sales[s].at[p].has_values = is_live(&office->sales[s].at[p]);
		take_stock(s);
	}
}

/* Reinitialize up to "most" shops, the named ones first.  The office may work after those. */
static void
bring_shops_back(int most)
{
	for (int named = 1; named >= 0; named--)
	{
		int			first = below(SHOPS);
		int			step = 1 + below(2);

		for (int i = 0; i < SHOPS; i++)
		{
			int			shop = 1 + (first + i * step) % SHOPS;

			if (nodes[shop].is_linked || nodes[shop].is_named != named || most-- <= 0)
				continue;
			if (!named && below(3) == 0)
				work(25);
			reinitialize(shop);
		}
	}
}

static void
judge(int s)
{
	const Truth *truth = &truths[s];
	const Sale *sale = &office->sales[s];
	int			n = count_of(s);

	if (n > 1)
		fail("a sale counts twice");
	if (n == 0 && truth->is_owed && truth->voided_at == 0)
		fail("a sale is missing%s", truth->is_unrecovered ? ", with a record" : "");
	if (n > sale->archived && truth->is_void_known && !sale->is_recorded)
		fail("a voided sale is back without a record");
	if (truth->due_at != 0 && truth->voided_at == 0 && !is_live(&sale->at[truth->due_at]))
		fail("a move that nobody disputes is undone");
}

void
run_history(void)
{
	static Node backup;
	int			restores = 1 + below(2);

	memset(nodes, 0, sizeof(nodes));
	memset(truths, 0, sizeof(truths));
	now = incarnations = 0;
	strips_values = below(4) == 0;
	for (int n = 0; n < PLACES; n++)
	{
		snprintf(nodes[n].id, sizeof(nodes[n].id), n == 0 ? "office" : "shop%d", n);
		nodes[n].is_linked = true;
	}
	for (int i = 1; i <= restores; i++)
	{
		work(below(40));
		backup = *office;
		bring_shops_back(SHOPS);
		work(10 + below(80));
		restore(&backup);
		bring_shops_back(i < restores ? below(SHOPS + 1) : SHOPS);
	}
	for (int shop = 1; shop <= SHOPS; shop++)
	{
		upload(shop);
		download(shop);
	}
	for (int s = 0; s < SALES; s++)
		judge(s);
	for (int s = 0; s < SALES; s++)
		reuse_key(1 + below(SHOPS), &office->sales[s]);
	while (nblocks > 0)
		free(blocks[--nblocks]);
}
