/*-------------------------------------------------------------------------
 *
 * typeform.h
 *	  Naming types alike on all nodes, and converting values between versions of a type.
 *
 * A value may have been written on another node, or here before an ALTER TYPE.  To read it, we need
 * to know how its type was defined then.  So the description of a table that travels with its rows
 * has the *form* of each column's type.  The *members* of a type are the labels of an enum, or the
 * attributes of a composite type.
 *
 * The form of a type is its name, followed by
 *
 * - "=form" for a domain: the form of its base type;
 * - "(a,b=2)" for a composite type: its attributes, in order;
 * - "{a=2}" for an enum: only those labels that other values of the enum had before.
 *
 * A number tells apart the members that have had the same name; 1 is left out.  For example, if
 * attribute b is dropped and another b is added, the form changes from "t(a,b)" to "t(a,b=2)".
 *
 * The *bare name* is a form without what follows the name.  The *base form* of a domain is the part
 * after "=", and that of another type its whole form.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_VALUE_TYPEFORM_H
#define CVG_VALUE_TYPEFORM_H

#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/log/entry.h"

/* Is the type smallint, integer or bigint?  A domain over one of them is not. */
static inline bool
cvg_is_integer_type(Oid type)
{
	return type == INT2OID || type == INT4OID || type == INT8OID;
}

/* If a statement that has just run renamed a member of a type, record the old name. */
extern void cvg_labels_note(Node *stmt);

/* Record that an attribute of a composite type was renamed, or dropped if new_name is empty. */
extern void cvg_attribute_renamed(Oid type, const char *name, const char *new_name);

/* Does an enum have this label now, or a composite type this attribute? */
extern bool cvg_type_has_member(Oid type, const char *name);

/* Return the OID of the enum value that last had this label, or InvalidOid. */
extern Oid	cvg_former_label(Oid type, const char *label);

/* Return the palloc'ed name of a type as every node spells it; qualified unless it is built in. */
extern CvgSlice cvg_type_name(Oid type);

/* Return the palloc'ed, qualified name of a table as every node spells it. */
extern char *cvg_table_name(const char *schema, const char *table);

/* Return a copy of the fixed part of a type's row in pg_type. */
extern FormData_pg_type cvg_type_row(Oid type);

/* Return the present form of a type, palloc'ed. */
extern CvgSlice cvg_type_form(Oid type);

/* Return the local type that a form names, or for a domain its base type; InvalidOid if none. */
extern Oid	cvg_type_of_form(CvgSlice form);

/*
 * Return the type as which values of a column's former form are read: that type, or text if it has
 * been dropped.  Enums, and the types that travel as text, can be read so.
 */
static inline Oid
cvg_former_type(CvgSlice form)
{
	Oid			type = cvg_type_of_form(form);

	return OidIsValid(type) ? type : TEXTOID;
}

/*
 * Is "form" a different version of this enum or composite type, or of an array of one?  If so,
 * values need cvg_form_translate(), and *known says whether all members of that form have existed
 * here.  "type" must not be a domain.
 */
extern bool cvg_form_is_other(Oid type, CvgSlice form, bool *known);

/* Convert a value that was written under another form of a type to the present form. */
extern CvgValue cvg_form_translate(Oid type, CvgSlice form, CvgValue value);

/*
 * Return a text for a form that does not depend on the order of a composite type's attributes.  It
 * serves only for comparing nodes.
 */
extern CvgSlice cvg_form_order(CvgSlice form);

/*
 * Return a text for a value that does not depend on the order of a composite type's attributes, for
 * comparing nodes.  Values of other types are returned unchanged.
 */
extern CvgValue cvg_form_order_value(CvgSlice form, CvgValue value);

/*
 * Return a row literal that a release before 0.3.0 has written, padded with nulls for attributes
 * that were added since.  The result is palloc'ed if it differs.
 */
extern const char *cvg_present_composite(Oid type, const char *literal);

/* Has an enum in this type, at any depth, renamed a label? */
extern bool cvg_has_former_labels(Oid type);

/*
 * Return a literal in which renamed enum labels, at any depth, are replaced by their present names.
 */
extern const char *cvg_present_labels(Oid type, const char *literal);

#endif							/* CVG_VALUE_TYPEFORM_H */
