/*-------------------------------------------------------------------------
 *
 * subset.c
 *	  Which rows a branch may read and write.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/subset.h"

#include "core/log/incarnation.h"
#include "core/log/label.h"

CvgSplitType
cvg_split_type(CvgSlice type_name)
{
	static const struct
	{
		const char *name;
		CvgSplitType type;
	}			types[] = {
		{"int2", CVG_SPLIT_INTEGER}, {"int4", CVG_SPLIT_INTEGER}, {"int8", CVG_SPLIT_INTEGER},
		{"text", CVG_SPLIT_TEXT}, {"varchar", CVG_SPLIT_TEXT}, {"uuid", CVG_SPLIT_UUID}
	};

	for (size_t i = 0; i < lengthof(types); i++)
	{
		if (cvg_slice_eq(type_name, cvg_slice_cstring(types[i].name)))
			return types[i].type;
	}
	return CVG_SPLIT_UNFIT;
}

bool
cvg_is_owned(CvgOwned owned, CvgSlice value)
{
	int			at = cvg_slices_find(owned.values, owned.n, value);

	return at < owned.n && cvg_slice_eq(owned.values[at], value);
}

/*
 * Does the right CVG_REACH_OWN cover a label?  The owner reads its row whatever the reader is, so
 * that it gets the delete when the table loses its readers.
 */
static bool
covers_label(const CvgRule *rule, CvgLabel label, bool writes)
{
	bool		has_reader = label.reader.len > 0;

	if (label.kind == CVG_LABEL_NULL)
		return writes ? rule->nulls == CVG_NULLS_WRITE : cvg_nulls_are_read(rule->nulls);
	if (writes && has_reader && !rule->has_reader)
		return false;
	return (label.kind == CVG_LABEL_OWNED && cvg_is_owned(rule->owned, label.owner)) ||
		(!writes && has_reader && rule->has_reader && cvg_is_owned(rule->owned, label.reader));
}

/* Likewise for any value of the split column. */
static bool
covers_value(const CvgRule *rule, CvgValue value, bool writes)
{
	uint8		wide[sizeof(int64)];
	CvgSlice	bytes = value.bytes;

	if (value.kind != CVG_VALUE_BINARY)
		return false;
	if (rule->type == CVG_SPLIT_LABEL)
		return covers_label(rule, cvg_label_parse(bytes), writes && !rule->is_trusting);
	if (rule->type == CVG_SPLIT_INTEGER)
	{
		if (bytes.len != sizeof(int16) && bytes.len != sizeof(int32) && bytes.len != sizeof(int64))
			return false;
		memset(wide, bytes.data[0] & 0x80 ? 0xff : 0, sizeof(wide));
		memcpy(wide + sizeof(wide) - bytes.len, bytes.data, bytes.len);
		bytes = cvg_slice(wide, sizeof(wide));
	}
	return cvg_is_owned(rule->owned, bytes);
}

bool
cvg_rule_owns(const CvgRule *rule, CvgValue value)
{
	return covers_value(rule, value, true);
}

/* Is the note whose key is at the reader only for offices?  True if the reader fails. */
static bool
is_withheld(CvgReader *key)
{
	CvgSlice	id = cvg_get_value(key).bytes;
	const uint8 *colon = id.len > 1 ? memchr(id.data, CVG_WITHHELD_MARK[0], id.len - 1) : NULL;

	return !cvg_reader_ok(key) || (colon != NULL && colon[1] == CVG_WITHHELD_MARK[1]);
}

/* May the branch read, or write, the row whose key is at the reader?  False if that fails. */
static bool
reaches(const CvgRule *rule, bool writes, CvgReader *key)
{
	CvgReach	reach = writes ? rule->write : rule->read;
	CvgValue	value = {CVG_VALUE_NULL};

	if (reach != CVG_REACH_OWN)
		return reach == CVG_REACH_ALL && !(rule->withholds && is_withheld(key));
	for (int i = 0; i < rule->keypos; i++)
		value = cvg_get_value(key);
	return cvg_reader_ok(key) && covers_value(rule, value, writes);
}

bool
cvg_rule_reads(const CvgRule *rule, CvgSlice key)
{
	CvgReader	r = cvg_reader(key);

	return reaches(rule, false, &r);
}

bool
cvg_rule_writes(const CvgRule *rule, CvgSlice key)
{
	CvgReader	r = cvg_reader(key);

	return reaches(rule, true, &r);
}

CvgRule
cvg_rule_trusting(CvgRule rule)
{
	rule.write = rule.read;
	rule.deletes = true;
	rule.is_trusting = true;
	return rule;
}

CvgOffence
cvg_gate_test(const CvgRule *rule, CvgOp op, CvgSlice key, CvgSlice state, CvgOnDelete on_delete)
{
	if (rule->write == CVG_REACH_NONE)
		return CVG_OFFENCE_TABLE;
	if (!cvg_rule_writes(rule, key))
		return CVG_OFFENCE_ROW;
	if (!rule->deletes && !cvg_rowstate_alive(state, on_delete))
		return CVG_OFFENCE_DELETE;
	return !rule->deletes && op == CVG_OP_DELETE ? CVG_OFFENCE_DISCARD : CVG_NO_OFFENCE;
}

CvgOffence
cvg_gate_test_change(const CvgRule *rule, CvgSlice change, CvgOnDelete on_delete)
{
	CvgReader	r = cvg_reader(change);
	CvgSlice	state;
	CvgOp		op;

	(void) cvg_change_head(&r, &op, &state);
	return cvg_gate_test(rule, op, cvg_reader_rest(r), state, on_delete);
}

CvgStatus
cvg_gate_keep(CvgSlice state, CvgSlice office, CvgStamp stamp, CvgBuf *out)
{
	/* a passive update loses to every delete, and conflicts with nothing */
	return cvg_rowstate_write_at(&(CvgLocalWrite) {CVG_OP_UPDATE, true}, state, office, stamp, out);
}

bool
cvg_gate_is_author(CvgSlice node_name, CvgSlice origin, const CvgBody *body)
{
	bool		is_author = cvg_is_incarnation(origin, node_name);

	cvg_vclock_foreach(former, body->moved)
		is_author &= cvg_is_incarnation(former.id, node_name);
	return is_author;
}

bool
cvg_seqs_are_possible(int64 seq, CvgSlice clock)
{
	cvg_vclock_foreach(entry, clock)
		seq = Max(seq, entry.value);
	return seq < INT64CONST(1) << 52;
}

bool
cvg_gate_is_open(const CvgBody *body, CvgSlice stable, CvgSlice self, int64 committed)
{
	return (body->stable.len == 0 || cvg_vclock_covered(body->stable, stable)) &&
		cvg_vclock_get(body->deps, self) <= committed;
}
