/*-------------------------------------------------------------------------
 *
 * compare.c
 *	  converge.compare(): what differs between us and a peer, as a set of rows; compare_rows(), which is
 *	  for the worker that compares tables by itself; and digest().
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "api/compare/differences.h"
#include "api/compare/repair.h"
#include "api/table_check.h"
#include "catalog/conflictlog.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "table/as_owner.h"
#include "table/lookup.h"
#include "table/relcache.h"
#include "table/rowhash.h"
#include "table/rowjson.h"
#include "utils/acl.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/rel.h"
#include "utils/rls.h"
#include "utils/snapmgr.h"
#include "utils/tuplestore.h"
#include "varlena.h"

static Datum
row_json(CvgComparison *c, const CvgFetchAnswer *row)
{
	CvgDescriptor desc;

	if (row->found != 1 || row->image.len == 0 ||
		cvg_descriptor_decode(row->descriptor, &desc, NULL) != CVG_OK)
		return (Datum) 0;
	return cvg_image_json(c->rel, c->info, row->image, &desc);
}

/* The names of a difference for users; there are two if each side has lost something. */
static const char *const *
kinds(CvgDifference difference, int *n)
{
	static const char *const lost[] = {"lost_here", "lost_there"};
	static const char *const others[] = {"gone", "content"};

	*n = difference == CVG_LOST_BOTH ? 2 : 1;
	if (difference == CVG_GONE || difference == CVG_DIFFERS_CONTENT)
		return &others[difference == CVG_DIFFERS_CONTENT];
	return &lost[difference == CVG_LOST_SECOND];
}

static void
put_difference(CvgComparison *c, const CvgDifferingRow *row)
{
	ReturnSetInfo *rsinfo = c->arg;
	int			n;
	const char *const *kind = kinds(row->difference, &n);
	CvgAsOwner	outer = cvg_as_owner_begin(c->info->owner);
	Datum		values[6];
	bool		nulls[6];

	values[0] = cvg_key_json(c->rel, c->info, row->key);
	values[2] = row_json(c, row->row_here);
	values[3] = row_json(c, row->row_there);
	cvg_as_owner_end(&outer);
	for (int i = 0; i < 4; i++)
		nulls[i] = i != 1 && values[i] == (Datum) 0;
	values[4] = cvg_state_clock(row->row_here->state, &nulls[4]);
	values[5] = cvg_state_clock(row->row_there->state, &nulls[5]);
	for (int i = 0; i < n; i++)
	{
		values[1] = CStringGetTextDatum(kind[i]);
		tuplestore_putvalues(rsinfo->setResult, rsinfo->setDesc, values, nulls);
	}
}

CVG_FUNCTION(compare)
{
	CvgComparison c = {.patience_ms = CVG_PATIENCE_MS,.found = put_difference,.arg = fcinfo->resultinfo};

	InitMaterializedSRF(fcinfo, 0);
	cvg_compare(PG_GETARG_OID(0), text_to_cstring(PG_GETARG_TEXT_PP(1)), &c);
	return (Datum) 0;
}

typedef struct Finding
{
	ReturnSetInfo *rsinfo;
	bool		mend;
	CvgRepair	repair;
} Finding;

/* Is it mended, or can it be?  An error undoes both. */
static void
put_finding(CvgComparison *c, const CvgDifferingRow *row)
{
	Finding    *f = c->arg;
	int			n;
	const char *const *kind = kinds(row->difference, &n);
	Datum		values[5];
	bool		nulls[5] = {false};

	values[0] = cvg_birth_datum(row->key);
	values[2] = cvg_state_clock(row->row_here->state, &nulls[2]);
	values[3] = cvg_state_clock(row->row_there->state, &nulls[3]);
	values[4] = BoolGetDatum(cvg_repair_sort(&f->repair, row));
	for (int i = 0; i < n; i++)
	{
		values[1] = CStringGetTextDatum(kind[i]);
		tuplestore_putvalues(f->rsinfo->setResult, f->rsinfo->setDesc, values, nulls);
	}
}

static void
mend_findings(CvgComparison *c)
{
	Finding    *f = c->arg;

	if (!f->mend)
		return;
	(void) cvg_repair_ask(c, &f->repair);
	(void) cvg_repair_write(c->info, &f->repair);
}

static List *
get_keys(ArrayType *array)
{
	List	   *keys = NIL;
	Datum	   *elems;
	bool	   *nulls;
	int			n;

	deconstruct_array(array, BYTEAOID, -1, false, TYPALIGN_INT, &elems, &nulls, &n);
	for (int i = 0; i < n; i++)
	{
		CvgSlice   *key = palloc(sizeof(CvgSlice));

		*key = cvg_datum_slice(elems[i]);
		keys = lappend(keys, key);
	}
	return keys;
}

CVG_FUNCTION(compare_rows)
{
	Finding		f = {.rsinfo = (ReturnSetInfo *) fcinfo->resultinfo,.mend = PG_GETARG_BOOL(3)};
	CvgComparison c = {.gives_way = true,.patience_ms = CVG_PATIENCE_MS,.found = put_finding,
	.finish = mend_findings,.arg = &f};

	InitMaterializedSRF(fcinfo, 0);
	f.repair.mcxt = CurrentMemoryContext;
	f.repair.keep = CVG_KEEP_PROVEN;
	if (!PG_ARGISNULL(2))
	{
		c.keys = get_keys(PG_GETARG_ARRAYTYPE_P(2));
		if (c.keys == NIL)
			return (Datum) 0;
	}
	cvg_compare(PG_GETARG_OID(0), text_to_cstring(PG_GETARG_TEXT_PP(1)), &c);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		digest()
 * ----------------------------------------------------------------
 */

/*
 * One short text that is equal on two nodes exactly when a table's rows are (but for chance in 2^128): the sum
 * modulo 2^128 of a hash of each row (table/rowhash.h), independent of the order of rows, and so of indexes, physical
 * layout and collations.  Reads the whole table with one snapshot, with the caller's rights.
 */
typedef struct Digest
{
	uint64		low;
	uint64		high;
	int64		rows;
} Digest;

/* A CvgRowHashFn. */
static void
add_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	Digest	   *digest = arg;
	uint64		low = digest->low + hash.low64;

	digest->high += hash.high64 + (low < digest->low ? 1 : 0);
	digest->low = low;
	digest->rows++;
}

static void
check_rights(Relation rel)
{
	Oid			relid = RelationGetRelid(rel);
	AclResult	acl = pg_class_aclcheck(relid, GetUserId(), ACL_SELECT);

	if (acl != ACLCHECK_OK)
		aclcheck_error(acl, get_relkind_objtype(rel->rd_rel->relkind),
					   RelationGetRelationName(rel));
	if (check_enable_rls(relid, InvalidOid, false) == RLS_ENABLED)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("cannot compute the digest of table \"%s\": row-level security hides rows from you",
						RelationGetRelationName(rel))));
}

CVG_FUNCTION(converge_digest)
{
	Relation	rel = table_open(PG_GETARG_OID(0), AccessShareLock);
	Digest		digest = {0, 0, 0};

	check_rights(rel);
	(void) cvg_check_replicated(rel);
	cvg_rows_hash(rel, GetActiveSnapshot(), false, add_row, &digest);
	table_close(rel, NoLock);
	PG_RETURN_TEXT_P(cstring_to_text(psprintf("%016llx%016llx:%lld",
											  (unsigned long long) digest.high,
											  (unsigned long long) digest.low,
											  (long long) digest.rows)));
}
