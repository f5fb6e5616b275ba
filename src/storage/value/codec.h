/*-------------------------------------------------------------------------
 *
 * codec.h
 *	  Converting column values to portable bytes and back.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_CODEC_H
#define CVG_TABLE_CODEC_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "executor/tuptable.h"
#include "node/sql/sql.h"

typedef struct CvgCodec
{
	Oid			type;			/* the column's declared type */
	Oid			base;			/* below domains */
	Oid			table;			/* whose owner checks domains; set it to read a user's type */
	int32		typmod;
	int16		typlen;
	bool		typbyval;
	char		typtype;
	bool		text;			/* travels as text */
	bool		neutral;		/* private: its binary form holds no characters */
	bool		relabels;		/* private: has an enum in it that has renamed a label */
	Oid			format;			/* private: base, or text for types that are sent like it */
	Oid			ioparam;
	FmgrInfo	out;			/* send or out */
	FmgrInfo	in_binary;		/* receive; fn_oid invalid if none */
	FmgrInfo	in_text;
	void	   *domain_cache;	/* private: of domain_check() */
	MemoryContext mcxt;
} CvgCodec;

/* Catalog lookups happen here and nowhere later.  mcxt owns the FmgrInfos. */
extern void cvg_codec_init(CvgCodec *codec, Oid type, int32 typmod, MemoryContext mcxt);

/* Append one value.  Leaks into the current context (detoast, output). */
extern void cvg_codec_put(CvgCodec *codec, Datum value, bool isnull, CvgBuf *out);

/*
 * Datum of a value, in the current context.  ERRORs are the type's input
 * function's, so the caller adds context.  A text value is accepted by every
 * codec, a binary one only if codec->text is false.
 */
extern Datum cvg_codec_get(CvgCodec *codec, CvgValue value, bool *isnull);

/* Without the checks of a domain, for what goes into a merge: only its result has to pass them. */
extern Datum cvg_codec_get_base(CvgCodec *codec, CvgValue value, bool *isnull);

/* Like cvg_codec_get_base(), for the text of a value in our formats. */
extern Datum cvg_codec_parse(CvgCodec *codec, const char *text);

/* Convert a value to its text form, which other types may also accept. */
extern CvgValue cvg_codec_as_text(CvgCodec *codec, CvgValue value);

/* Return the text of a value with a mark, for which every codec refuses it as invalid. */
extern CvgValue cvg_codec_unconverted(CvgCodec *codec, CvgValue value);

/* Is its binary form just the characters?  Such types accept each other's values. */
extern bool cvg_codec_sends_characters(const CvgCodec *codec);

/* Are two values equal, byte for byte?  A toasted value is fetched only if the stored forms differ. */
extern bool cvg_datum_same(Datum a, Datum b, bool typbyval, int typlen);

/* Is one column equal, byte for byte, in two rows of a table? */
extern bool cvg_slot_same(TupleTableSlot *a, TupleTableSlot *b, AttrNumber attnum);

/* Is the value a label that its enum has dropped or renamed? */
extern bool cvg_codec_is_lost(CvgCodec *codec, CvgValue value);

#endif							/* CVG_TABLE_CODEC_H */
