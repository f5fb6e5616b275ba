/*-------------------------------------------------------------------------
 *
 * document_type.c
 *	  Type converge.document: collaborative text.
 *
 * The text of a document is UTF-8, so that a value is the same bytes on every
 * node.  A database with another encoding could not show all of it, so the type
 * is refused there.  Positions count characters from 1, as in substr().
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
#include "node/compat.h"

#include "utils/expandeddatum.h"
#include "utils/memutils.h"

#include "core/crdt/document_open.h"
#include "types/crdt_type.h"
#include "types/mangled.h"

/* A document of up to this many bytes is small. */
#define SMALL_DOCUMENT	1024

/* What the versions of a document share. */
typedef struct SharedDocument
{
	MemoryContext context;		/* NULL if it is only open for one call */
	int			versions;
	CvgOpenDoc	doc;
} SharedDocument;

/* A function's own copy of a version, to be read or edited. */
typedef struct Document
{
	SharedDocument *shared;
	CvgDocVersion version;
} Document;

typedef struct ExpandedDocument
{
	ExpandedObjectHeader header;
	Document	value;			/* its shared is NULL until the object is complete */
	struct varlena *flat;		/* made on demand */
	MemoryContextCallback callback;
} ExpandedDocument;

/*
 * Typed characters extend the write before them.  Only the session that drew a
 * dot may extend its write, so the pens are local to the session.
 */
static CvgDocumentPens pens;

CVG_CRDT_TYPE(document);

/* --- the expanded object ------------------------------------------------- */

static Datum
save(const Document *d)
{
	CvgBuf		buf = cvg_new_varlena();

	return cvg_crdt_result(cvg_doc_save(&d->shared->doc, &d->version, &buf), d->shared->doc.document, &buf);
}

static Size
document_flat_size(ExpandedObjectHeader *header)
{
	ExpandedDocument *ed = (ExpandedDocument *) header;
	MemoryContext old = MemoryContextSwitchTo(header->eoh_context);

	if (ed->flat == NULL)
		ed->flat = (struct varlena *) DatumGetPointer(save(&ed->value));
	MemoryContextSwitchTo(old);
	return VARSIZE(ed->flat);
}

/* The server has asked for the size before. */
static void
document_flatten(ExpandedObjectHeader *header, void *result, Size allocated_size)
{
	memcpy(result, ((ExpandedDocument *) header)->flat, allocated_size);
}

static const ExpandedObjectMethods document_methods = {document_flat_size, document_flatten};

static void
leave_shared(void *arg)
{
	Document   *d = arg;

	if (d->shared != NULL && --d->shared->versions == 0)
		MemoryContextDelete(d->shared->context);
	d->shared = NULL;
}

static Datum
expanded_result(FunctionCallInfo fcinfo, const Document *d)
{
	MemoryContext parent;
	MemoryContext context;
	ExpandedDocument *ed;

	if (!AggCheckCallContext(fcinfo, &parent))
		parent = CurrentMemoryContext;
	context = AllocSetContextCreate(parent, "pg_converge document version", ALLOCSET_START_SMALL_SIZES);
	ed = MemoryContextAllocZero(context, sizeof(ExpandedDocument));
	EOH_init_header(&ed->header, &document_methods, context);
	ed->callback.func = leave_shared;
	ed->callback.arg = &ed->value;
	MemoryContextRegisterResetCallback(context, &ed->callback);
	ed->value = *d;
	if (d->shared->versions++ == 0)
		MemoryContextSetParent(d->shared->context, CacheMemoryContext);

	/* a value that is too large is refused by the edit that makes it so */
	if (d->version.most_bytes > CVG_CRDT_MAX_BYTES)
		(void) document_flat_size(&ed->header);
	return EOHPGetRWDatum(&ed->header);
}

/* NULL unless the datum is an expanded object. */
static const Document *
expanded(Datum value)
{
	if (!VARATT_IS_EXTERNAL_EXPANDED(DatumGetPointer(value)))
		return NULL;
	Assert(DatumGetEOHP(value)->eoh_methods == &document_methods);
	return &((ExpandedDocument *) DatumGetEOHP(value))->value;
}

bool
cvg_document_is_edited(Datum value, CvgSlice document)
{
	return expanded(value) != NULL && cvg_slice_eq(expanded(value)->shared->doc.document, document);
}

/* The first argument, open.  A new shared context belongs to the current one until an object refers to it. */
static Document
get_document(FunctionCallInfo fcinfo, bool to_edit)
{
	const Document *open = expanded(PG_GETARG_DATUM(0));
	MemoryContext old = CurrentMemoryContext;
	MemoryContext context = NULL;
	CvgSlice	bytes;
	Document	d;

	if (open != NULL &&
		(!to_edit || (!cvg_doc_is_used_up(&open->shared->doc) && open->version.most_bytes <= CVG_CRDT_MAX_BYTES)))
		return *open;
	bytes = PG_GETARG_CVG_SLICE(0);
	if (to_edit && bytes.len > SMALL_DOCUMENT)
	{
		context = AllocSetContextCreate(old, "pg_converge document", ALLOCSET_DEFAULT_SIZES);
		MemoryContextSwitchTo(context);
		bytes = cvg_slice_copy(bytes);
	}
	d.shared = palloc0(sizeof(SharedDocument));
	d.shared->context = context;
	cvg_doc_open(&d.shared->doc, bytes, &d.version);
	MemoryContextSwitchTo(old);
	return d;
}

/* --- edits --------------------------------------------------------------- */

static CvgSlice
text_arg(FunctionCallInfo fcinfo, int n)
{
	cvg_require_utf8();
	return PG_GETARG_CVG_SLICE(n);
}

typedef enum Edit
{
	EDIT_INSERT,
	EDIT_DELETE,
	EDIT_REPLACE
} Edit;

/* No dot is drawn, and no node is needed, if there is no text to insert. */
static Datum
edit(FunctionCallInfo fcinfo, Edit kind, int32 position, int32 len, CvgSlice new)
{
	Document	d = get_document(fcinfo, true);
	CvgOpenDoc *doc = &d.shared->doc;
	CvgDotSupply dots = cvg_dot_supply(d.version.latest);
	CvgDot		dot = new.len > 0 ? cvg_next_dot(&dots) : CVG_NO_DOT;
	MemoryContext old = MemoryContextSwitchTo(d.shared->context != NULL ? d.shared->context : CurrentMemoryContext);
	CvgStatus	status;
	Datum		result;

	if (kind == EDIT_INSERT)
		status = cvg_doc_insert(doc, &d.version, dot, &pens, (int64) position - 1, new);
	else if (kind == EDIT_DELETE)
		status = cvg_doc_delete(doc, &d.version, (int64) position - 1, len);
	else
		status = cvg_doc_edit(doc, &d.version, dot, &pens, new);
	MemoryContextSwitchTo(old);
	if (status == CVG_E_OVERFLOW)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("position %d is out of range for the document", position),
				 errdetail("The text has %lld characters, and positions start at 1.",
						   (long long) cvg_doc_length(&d.version))));
	cvg_crdt_check_status(status, doc->document);
	if (d.shared->context != NULL)
		return expanded_result(fcinfo, &d);
	result = save(&d);
	cvg_doc_close(doc);
	pfree(d.shared);
	return result;
}

CVG_EXPRESSION(document_insert, edit(fcinfo, EDIT_INSERT, PG_GETARG_INT32(1), 0, text_arg(fcinfo, 2)));

CVG_FUNCTION(document_edit)
{
	CvgSlice	new = text_arg(fcinfo, 1);

	(void) cvg_check_text(new, NULL);
	return edit(fcinfo, EDIT_REPLACE, 0, 0, new);
}

CVG_FUNCTION(document_delete)
{
	if (PG_GETARG_INT32(2) < 0)
		ereport(ERROR,
				(errcode(ERRCODE_SUBSTRING_ERROR),
				 errmsg("cannot delete a negative number of characters")));
	return edit(fcinfo, EDIT_DELETE, PG_GETARG_INT32(1), PG_GETARG_INT32(2), cvg_slice(NULL, 0));
}

/*
 * A text that is the text form of a document is that document: clients read
 * the one and send it back as a parameter of type text.
 */
CVG_FUNCTION(document_from_text)
{
	CvgSlice	given = text_arg(fcinfo, 0);
	CvgDotSupply dots = cvg_dot_supply(0);
	CvgBuf		buf = cvg_new_varlena();

	if (cvg_crdt_parse(&cvg_document_ops, given, &buf, NULL) == CVG_OK)
		return cvg_varlena_finish(&buf);
	(void) cvg_check_text(given, NULL);
	return cvg_crdt_plain(cvg_crdt_result(cvg_document_new(given, &dots, &buf), cvg_document_ops.bottom, &buf));
}

/* --- reads --------------------------------------------------------------- */

CVG_FUNCTION(document_value)
{
	Document	d = get_document(fcinfo, false);
	CvgBuf		buf = cvg_new_varlena();

	cvg_doc_read_text(&d.shared->doc, &d.version, &buf);
	return cvg_varlena_finish(&buf);
}

CVG_FUNCTION(document_length)
{
	Document	d = get_document(fcinfo, false);

	PG_RETURN_INT32((int32) cvg_doc_length(&d.version));
}

/* Stamps count microseconds from the same day as timestamptz. */
CVG_FUNCTION(document_authors)
{
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgBuf		text = cvg_new_buf();
	int			n;
	CvgDocumentRun *runs = cvg_document_authors(PG_GETARG_CVG_SLICE(0), &n, &text);

	for (int i = 0; i < n; i++)
		cvg_srf_put(rsi, (Datum[]) {cvg_varlena_copy(runs[i].replica), Int32GetDatum((int32) runs[i].position + 1),
					Int32GetDatum((int32) runs[i].len), cvg_varlena_copy(cvg_slice(text.data + runs[i].byte, runs[i].nbytes)),
					Int64GetDatum(runs[i].stamp)});
	cvg_buf_free(&text);
	return (Datum) 0;
}
