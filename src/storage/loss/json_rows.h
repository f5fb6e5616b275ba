/*-------------------------------------------------------------------------
 *
 * json_rows.h
 *	  Reading and comparing rows that are on record as JSON, whatever migrations have run since.
 *
 * A "column" is an index in the present descriptor of the table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_JSON_ROWS_H
#define CVG_LOSS_JSON_ROWS_H

#include "node/compat.h"

#include "core/schema/columns.h"
#include "storage/table/relinfo.h"
#include "utils/jsonb.h"

/* Some values of a row, with the names and types that the columns had at some time. */
typedef struct CvgJsonRow
{
	Jsonb	   *json;			/* may be NULL */
	CvgStamp	defined_at;		/* by the clock of the table's history */
	bool		by_number;		/* it has attribute numbers in place of names */
} CvgJsonRow;

/* The CvgJsonRow for a jsonb Datum, or 0, with the present names and types. */
#define CVG_PRESENT_JSON(datum)	((CvgJsonRow) {(Jsonb *) DatumGetPointer(datum), PG_INT64_MAX})

/* What is needed to read such rows of one table. */
typedef struct CvgJsonReader
{
	CvgRel	   *rel;
	int			npast;
	const CvgPastColumn *past;
	struct CvgTranslation **translations;	/* by record of "past", once they are needed */
	MemoryContext mcxt;
} CvgJsonReader;

/* Return a reader for a locked root table, in the current memory context. */
extern CvgJsonReader cvg_json_reader(CvgRel *rel);

/* Return the columns (int) that a row names; NIL if one of them has been dropped. */
extern List *cvg_json_columns(const CvgJsonReader *reader, CvgJsonRow row);

/*
 * Return a row's values (Jsonb) in these columns, converted as the rows of the table were.  Returns
 * NIL if it lacks one, or a conversion fails.
 */
extern List *cvg_json_values(CvgJsonReader *reader, CvgJsonRow row, List *columns);

/* Return the text of a JSON object with these names and values. */
extern char *cvg_json_object(List *names, List *values);

/* Return a digest of a text, which is the same in all encodings. */
extern char *cvg_text_digest(const char *text);

/*
 * Return a digest of values in these columns.  It is the same for values that the columns take to
 * be equal: for a time in any zone, say, or a citext in any case.
 */
extern char *cvg_values_digest(const CvgJsonReader *reader, List *columns, List *values);

#endif							/* CVG_LOSS_JSON_ROWS_H */
