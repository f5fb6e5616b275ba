/*
 * chain.h: the nodes of branches.c, and what every node does, whether office or branch (chain.c).
 *
 * Entries and row states have their real form.  One counter gives all seqs and stamps, so progress
 * is also the horizon.  A row's only value is a counter: for each replica id, the stamp of its last
 * write.  An update carries just the writer's part, so a row without that base has to be fetched,
 * and the value is right if it equals the row's clock.
 */
#ifndef CVG_SIM_CHAIN_H
#define CVG_SIM_CHAIN_H

#include "seeds.h"

#include "core/log/stripper.h"

#define NOFFICES	2
#define NNODES		5			/* the offices come first */
#define NSHOPS		3
#define MAX_IDS		64
#define MAX_LOG		768

/* The terms are rows too, which only offices write.  Their value is in "setting". */
enum
{
	PRICE, CUSTOMER, SALE, NDATA_TABLES,
	ACCESS = NDATA_TABLES,		/* its shop is a table; the setting is an index into accesses[] */
	OWNS,						/* its shop is a branch; the setting has a bit for each shop */
	ORDER,						/* its shop is a branch, which is to be reinitialized */
	NTABLES
};

/*
 * Beside a branch's rows of ORDER and OWNS are two more, each with the setting of an order: the
 * last that has named the branch for a recovery, and the last of those that it has followed.
 */
#define NAMED_KEY(branch)		KEY(ORDER, (branch) - NOFFICES, 1)
#define FOLLOWED_KEY(branch)	KEY(OWNS, (branch) - NOFFICES, 1)

#define ROWS_PER_SHOP	2
#define NKEYS		(NTABLES * NSHOPS * ROWS_PER_SHOP)
#define KEY(table, shop, id)	((((table) * NSHOPS) + (shop)) * ROWS_PER_SHOP + (id))
#define TABLE_OF(key)			((key) / (NSHOPS * ROWS_PER_SHOP))
#define SHOP_OF(key)			((key) / ROWS_PER_SHOP % NSHOPS)

/*
 * In a third of the histories, the sales are split by a label.  A shop's first row is its own.  The
 * second rows are: one of the first shop that the second reads, one without a value, and one for
 * the offices.
 */
#define HAS_LABELS(table)	((table) == SALE && history_seed / 64 % 3 == 1)
#define NULL_KEY			KEY(SALE, 1, 1)
#define OFFICE_KEY			KEY(SALE, 2, 1)

#define POLICY		CVG_ON_DELETE_DELETE_WINS

/* A stamp or seq for each replica id. */
typedef struct Clock
{
	int16		of[MAX_IDS];
} Clock;

typedef struct Row
{
	CvgSlice	state;			/* empty: the row is absent */
	Clock		counter;
	int			setting;
	bool		is_quarantined; /* on this node; that only hides it from writers */
	bool		is_discarded;	/* on this node, until a later write arrives */
} Row;

typedef struct Entry
{
	CvgEntryHeader header;
	int			origin;
	CvgSlice	sealed;
} Entry;

typedef struct Node
{
	int			number;
	int			id;
	Row			rows[NKEYS];
	Entry		log[MAX_LOG];
	int			nlog;
	Clock		progress;
	Clock		floor;
	Clock		stable;
	Clock		stable_logged;

	/* a branch's own */
	Clock		acknowledged;	/* what an office is known to have */
	int			marked_at[NDATA_TABLES];	/* 0: the table need not be copied */
	Clock		before_mark;	/* its progress at the latest mark */
	int			reinitialized;	/* the order that it has followed last */
	CvgSlice	to_hand_in;		/* changes */
	bool		is_handing_in;	/* writers and links wait */
} Node;

/* Return a peer's row and stable clock, or false if it gives none. */
typedef bool (*FetchFn) (const Node *asker, int key, Row *row, Clock *stable);

extern int	now;
extern int	nids;
extern int	node_of_id[MAX_IDS];
extern const CvgDescriptor *descriptors[NTABLES];

#define IS_BRANCH(node)	((node)->number >= NOFFICES)

/* Forget the last history. */
extern void begin_history(void);

/* Return a new replica id of a node; the name of a node; the text of a replica id. */
extern int	new_id(int node);
extern CvgSlice node_name(int node);
extern CvgSlice id_name(int id);

/* Return a copy of a buffer, which is freed.  The copy lasts as long as the history. */
extern CvgSlice keep(CvgBuf *buf);

extern CvgSlice encode_clock(const Clock *clock);
extern CvgSlice encode_key(int key);
extern int	decode_key(const CvgChange *change);
extern bool covers(const Clock *a, const Clock *b);
extern void join_clock(Clock *to, const Clock *from);
extern Clock clock_of_row(const Row *row);
extern bool is_alive(const Row *row);

/* Write a row on a node, and append the change.  Without "op", only log the row again. */
extern void write_row(Node *node, int key, CvgOp op, int setting, CvgBuf *changes);

/* Discard a quarantined row, and append the change. */
extern void discard_row(Node *node, int key, CvgBuf *changes);

/* Keep a row that a branch has discarded without the right, and append the change. */
extern void keep_row(Node *office, int key, CvgBuf *changes);

/* Make an entry of changes, which are freed; and add one to the log of its writer. */
extern Entry make_entry(int origin, int prev, const Clock *deps, const Clock *stable,
						CvgBuf *changes);
extern void commit(Node *node, CvgBuf *changes);

extern CvgBody body_of(const Entry *entry);

/* Decode the next change of an entry's body, which has the descriptors of all tables. */
extern bool next_change(CvgReader *reader, CvgChange *change);

/* Merge a whole row into a node's. */
extern void merge_row(Node *node, int key, const Row *row);

/* Is this the next entry of its origin, and are its dependencies here? */
extern bool is_next(const Node *node, const Entry *entry);

/* Apply such an entry. */
extern void apply(Node *node, const Entry *entry, FetchFn fetch);

/* Fail unless these stripped entries may be sent to a branch as core/log/shortcut.h makes them. */
extern void check_shortcuts(const Node *branch, const Entry *entries, int n);

/* Raise the stable clock, and remove the tombstones that it covers. */
extern void forget(Node *node, const Clock *stable);

/* Remove entries up to these seqs from the log. */
extern void cut_log(Node *node, const Clock *floor);

/* Catch up with a snapshot of a peer, whose log has a gap. */
extern void resync(Node *node, const Node *peer);

/* Called when a row of the terms has changed on a node. */
extern void terms_changed(Node *node, int key);

#endif
