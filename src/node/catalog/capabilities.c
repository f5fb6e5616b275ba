/*-------------------------------------------------------------------------
 *
 * capabilities.c
 *	  Looking up the release and the SQL object of a capability.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "node/catalog/capabilities.h"
#include "parser/parse_func.h"
#include "utils/lsyscache.h"

/* One line of capability_list.h. */
typedef struct Capability
{
	const char *name;
	int			release;
	CvgTable	table;			/* the proof, or the table that has it */
	const char *object;			/* the name of any other proof */
	bool		(*exists) (CvgTable table, const char *object); /* NULL if "table" is the proof */
} Capability;

/* Is the extension installed, with this table? */
static bool
has_extension_and_table(CvgTable table, const char *object)
{
	return cvg_extension_exists() && cvg_table_exists(table);
}

/* Does a table of ours, which must exist, have this column? */
static bool
has_column(CvgTable table, const char *object)
{
	return get_attnum(cvg_table_oid(table), object) != InvalidAttrNumber;
}

/* Does schema converge have this table or view? */
static bool
has_relation(CvgTable table, const char *object)
{
	return OidIsValid(get_relname_relid(object, get_namespace_oid(CVG_SCHEMA, true)));
}

/* Does schema converge have a function of this name? */
static bool
has_function(CvgTable table, const char *object)
{
	List	   *name = list_make2(makeString(CVG_SCHEMA), makeString(pstrdup(object)));
	Oid			any = InvalidOid;	/* not read, but the server asserts that it is there */

	return OidIsValid(LookupFuncName(name, -1, &any, true));
}

/* Does this database have this internal view? */
static bool
has_internal_view(CvgTable table, const char *object)
{
	return cvg_internal_view_exists(object);
}

/* Raise an ERROR, since the caller should have asked the members. */
static bool
has_no_proof(CvgTable table, const char *object)
{
	elog(ERROR, "capability has no SQL object");
}

#define TABLE(table)				table, NULL, NULL
#define EXTENSION_AND_TABLE(table)	table, NULL, has_extension_and_table
#define COLUMN(table, name)			table, name, has_column
#define RELATION(name)				CVG_NUM_TABLES, name, has_relation
#define FUNCTION(name)				CVG_NUM_TABLES, name, has_function
#define INTERNAL_VIEW(name)			CVG_NUM_TABLES, name, has_internal_view
#define NO_OBJECT					CVG_NUM_TABLES, NULL, has_no_proof

static const Capability capabilities[] = {
	{"CVG_CAP_NONE", 0, NO_OBJECT},
#define CVG_CAPABILITY(name, major, minor, proof) {#name, CVG_RELEASE(major, minor, 0), proof},
#include "node/catalog/capability_list.h"
#undef CVG_CAPABILITY
};

CvgCapability
cvg_capability_named(const char *name)
{
	for (int i = 0; i < (int) lengthof(capabilities); i++)
	{
		if (pg_strcasecmp(capabilities[i].name + strlen("CVG_CAP_"), name) == 0)
			return (CvgCapability) i;
	}
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("unrecognized capability: \"%s\"", name)));
}

int
cvg_release_with(CvgCapability capability)
{
	return capabilities[capability].release;
}

bool
cvg_release_has(int release, CvgCapability capability)
{
	return release >= cvg_release_with(capability);
}

bool
cvg_version_has(CvgSlice version, CvgCapability capability)
{
	return cvg_release_has(cvg_release_parse(cvg_slice_string(version)), capability);
}

char *
cvg_release_name(int release)
{
	return psprintf("%d.%d.%d", release / 1000000, release / 1000 % 1000, release % 1000);
}

bool
cvg_installed(CvgCapability capability)
{
	const Capability *c = &capabilities[capability];

	return likely(c->exists == NULL) ? cvg_table_exists(c->table) : c->exists(c->table, c->object);
}
