/*-------------------------------------------------------------------------
 *
 * register.h
 *	  Registers and flags: values that carry the dot of their write.
 *
 * Such a value is stored as varint id length, id, varint stamp, varint length,
 * payload.  The payload of a register is a JSON text, which is opaque here.
 *
 * lwwreg holds the value with the largest dot, or no bytes if never written.
 * The hybrid clock stamps a write later than any that it has seen; of
 * concurrent writes the later one wins, or else the larger replica id.
 *	Text: london@7 {"a": 1}, or unset
 *
 * The other three are a dotset of the dead (dotset.h), followed by the live
 * values in order of id and stamp.  A write replaces all values it has seen,
 * so several are live only after concurrent writes.
 *
 * mvreg shows these side by side.
 *	Text: [london@7 "a", paris@8 {"b": 1}] seen {london 3-5}
 *
 * ewflag (enable wins) has a value with an empty payload for each enable, and
 * is true if there is one.  A disable only removes what it has seen.
 *	Text: true [london@7] seen {london 3-5}
 *
 * dwflag (disable wins) also keeps disables, with the payload "-".  It is true
 * if there is an enable and no disable.
 *	Text: false [london@7, paris@8 -]
 *
 * Shapiro et al. 2011, 3.2.1; Preguica et al. 2012 (dotted version vector
 * sets); Baquero, Almeida, Cunha, Ferreira 2017.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_REGISTER_H
#define CVG_CORE_CRDT_REGISTER_H

#include "core/crdt/dotset.h"

typedef struct CvgDotted
{
	CvgDot		dot;
	CvgSlice	payload;
} CvgDotted;

/* Iterate over the live values of a register or flag. */
extern CvgReader cvg_dotted_begin(CvgSlice value);
extern bool cvg_dotted_next(CvgReader *items, CvgDotted *item);

/* Append one value; the caller keeps them in order. */
#define cvg_dotted_put(out, item)	cvg_dots_put(out, CVG_PAYLOAD_OPAQUE, item)

/*
 * Lists of dots, in order of id and stamp.  Maps have them too (ormap.h), where
 * a dot has either no payload or a snapshot, which is a CRDT value.
 */
typedef enum CvgPayload
{
	CVG_PAYLOAD_NONE,
	CVG_PAYLOAD_OPAQUE,
	CVG_PAYLOAD_SNAPSHOT
} CvgPayload;

/* Unlike cvg_dotted_next(), this does not check the replica id. */
static pg_attribute_always_inline bool
cvg_dots_next(CvgReader *r, CvgPayload kind, CvgDotted *item)
{
	if (!cvg_reader_has_more(r))
		return false;
	item->dot.replica = cvg_get_slice(r, CVG_MAX_REPLICA_ID);
	item->dot.stamp = cvg_get_stamp(r);
	item->payload = kind != CVG_PAYLOAD_NONE ? cvg_get_slice(r, CVG_CRDT_MAX_BYTES) : cvg_slice(NULL, 0);
	return cvg_reader_ok(r);
}

extern void cvg_dots_put(CvgBuf *out, CvgPayload kind, const CvgDotted *item);

/* Append the dots that survive a merge, or those that are new; both return how many there are. */
extern int	cvg_dots_merge(CvgPayload kind, CvgReader a, CvgReader b, const CvgDead *dead_a, const CvgDead *dead_b,
						   CvgBuf *out);
extern int	cvg_dots_delta(CvgPayload kind, CvgReader old, CvgReader new, CvgBuf *out);

/* Number of values: 0 if never written, more than 1 after concurrent writes. */
extern int	cvg_register_count(CvgSlice reg);

/* The value with the largest dot; false if there is none. */
extern bool cvg_register_get(CvgSlice reg, CvgDotted *item);

/*
 * Updates.  They fail with CVG_E_BAD_ID, or with CVG_E_FORBIDDEN unless the dot
 * is the latest.  A flag gets a new dot even if its value stays, since
 * concurrent updates have not seen that one.
 */
extern CvgStatus cvg_register_set(CvgSlice reg, CvgDot dot, CvgSlice payload, CvgBuf *out);
extern CvgStatus cvg_flag_set(CvgSlice flag, CvgDot dot, bool enable, CvgBuf *out);

extern bool cvg_flag_value(CvgSlice flag);

#endif							/* CVG_CORE_CRDT_REGISTER_H */
