/*-------------------------------------------------------------------------
 *
 * document_value.c
 *	  Documents that stay open from one SQL function to the next.
 *
 * An edit returns an expanded object (utils/expandeddatum.h) that holds a
 * version of an open document.  The server passes it on as it is from function
 * to function, into a PL/pgSQL variable, or through an aggregate, and flattens
 * it only to store it.
 *
 * Such an object never changes, so it does not matter whether the server hands
 * out a read-only or a read-write pointer.  The next edit makes a new object,
 * which shares everything but its tree of pieces (core/crdt/document_open.h).
 * The shared part has its own memory context, which goes with the last object.
 *
 * Small documents are simply decoded and encoded again, which is less work.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "types/crdt_type.h"
#include "types/document_value.h"
#include "utils/expandeddatum.h"
#include "utils/memutils.h"

/* Up to so many bytes a document is small. */
#define SMALL_DOCUMENT	1024

struct CvgSharedDocument
{
	MemoryContext context;
	int			versions;
	CvgOpenDoc	doc;
};

typedef struct ExpandedDocument
{
	ExpandedObjectHeader header;
	CvgSharedDocument *shared;	/* NULL until the object is complete */
	CvgDocVersion version;
	struct varlena *flat;		/* made on demand */
	MemoryContextCallback callback;
} ExpandedDocument;

/* --- what versions share -------------------------------------------------------- */

/* It belongs to the current context until an object refers to it. */
static CvgSharedDocument *
open_shared(CvgSlice document, CvgDocVersion *version)
{
	MemoryContext context = AllocSetContextCreate(CurrentMemoryContext, "pg_converge document",
												  ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(context);
	CvgSharedDocument *shared = palloc0(sizeof(CvgSharedDocument));
	uint8	   *copy = palloc(document.len);

	memcpy(copy, document.data, document.len);
	shared->context = context;
	cvg_doc_open(&shared->doc, cvg_slice(copy, document.len), version);
	MemoryContextSwitchTo(old);
	return shared;
}

static void
leave_shared(void *arg)
{
	ExpandedDocument *ed = arg;

	if (ed->shared != NULL && --ed->shared->versions == 0)
		MemoryContextDelete(ed->shared->context);
	ed->shared = NULL;
}

/* --- the expanded object ----------------------------------------------------------- */

static struct varlena *
flat_document(ExpandedDocument *ed)
{
	MemoryContext old;
	CvgBuf		buf;

	if (ed->flat != NULL)
		return ed->flat;
	old = MemoryContextSwitchTo(ed->header.eoh_context);
	cvg_varlena_begin(&buf);
	cvg_crdt_check_status(cvg_doc_save(&ed->shared->doc, &ed->version, &buf),
						  ed->shared->doc.document);
	ed->flat = (struct varlena *) DatumGetPointer(cvg_varlena_finish(&buf));
	MemoryContextSwitchTo(old);
	return ed->flat;
}

static Size
document_flat_size(ExpandedObjectHeader *header)
{
	return VARSIZE(flat_document((ExpandedDocument *) header));
}

static void
document_flatten(ExpandedObjectHeader *header, void *result, Size allocated_size)
{
	memcpy(result, flat_document((ExpandedDocument *) header), allocated_size);
}

static const ExpandedObjectMethods document_methods = {
	document_flat_size,
	document_flatten
};

/* --- arguments and results --------------------------------------------------------- */

/* If the datum is an expanded object, fill in the value from it. */
static bool
is_open(Datum arg, CvgDocumentValue *value)
{
	ExpandedDocument *ed;

	if (!VARATT_IS_EXTERNAL_EXPANDED(DatumGetPointer(arg)))
		return false;
	ed = (ExpandedDocument *) DatumGetEOHP(arg);
	Assert(ed->header.eoh_methods == &document_methods);
	value->shared = ed->shared;
	value->doc = &ed->shared->doc;
	value->version = ed->version;
	return true;
}

static void
open_own(CvgSlice document, CvgDocumentValue *value)
{
	value->shared = NULL;
	value->doc = &value->own;
	cvg_doc_open(&value->own, document, &value->version);
}

void
cvg_document_read(FunctionCallInfo fcinfo, CvgDocumentValue *value)
{
	if (!is_open(PG_GETARG_DATUM(0), value))
		open_own(PG_GETARG_CVG_SLICE(0), value);
}

void
cvg_document_begin(FunctionCallInfo fcinfo, CvgDocumentValue *value)
{
	CvgSlice	document;

	if (is_open(PG_GETARG_DATUM(0), value) && !cvg_doc_is_used_up(value->doc) &&
		value->version.most_bytes <= CVG_CRDT_MAX_BYTES)
		return;
	document = PG_GETARG_CVG_SLICE(0);
	if (document.len <= SMALL_DOCUMENT)
	{
		open_own(document, value);
		return;
	}
	value->shared = open_shared(document, &value->version);
	value->doc = &value->shared->doc;
}

bool
cvg_document_is_edited(Datum value, CvgSlice document)
{
	CvgDocumentValue v;

	return is_open(value, &v) && cvg_slice_eq(v.doc->document, document);
}

MemoryContext
cvg_document_context(const CvgDocumentValue *value)
{
	return value->shared != NULL ? value->shared->context : CurrentMemoryContext;
}

/* A document that was edited and is small: as bytes. */
static Datum
flat_result(CvgDocumentValue *value)
{
	CvgBuf		buf;

	cvg_varlena_begin(&buf);
	cvg_crdt_check_status(cvg_doc_save(value->doc, &value->version, &buf), value->doc->document);
	cvg_doc_close(value->doc);
	return cvg_varlena_finish(&buf);
}

Datum
cvg_document_finish(FunctionCallInfo fcinfo, CvgDocumentValue *value)
{
	MemoryContext parent;
	MemoryContext context;
	ExpandedDocument *ed;

	if (value->shared == NULL)
		return flat_result(value);
	if (!AggCheckCallContext(fcinfo, &parent))
		parent = CurrentMemoryContext;
	context = AllocSetContextCreate(parent, "pg_converge document version",
									ALLOCSET_START_SMALL_SIZES);
	ed = MemoryContextAllocZero(context, sizeof(ExpandedDocument));
	EOH_init_header(&ed->header, &document_methods, context);
	ed->version = value->version;
	ed->callback.func = leave_shared;
	ed->callback.arg = ed;
	MemoryContextRegisterResetCallback(context, &ed->callback);
	ed->shared = value->shared;
	if (ed->shared->versions++ == 0)
		MemoryContextSetParent(ed->shared->context, CacheMemoryContext);
	/* what is too large is refused where it is made */
	if (ed->version.most_bytes > CVG_CRDT_MAX_BYTES)
		(void) flat_document(ed);
	return EOHPGetRWDatum(&ed->header);
}
