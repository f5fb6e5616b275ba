/*-------------------------------------------------------------------------
 *
 * typeform.h
 *	  Names and forms of types, and conversion of values between forms.
 *
 * The form of a type is its name, followed by
 *	 "=form"		for a domain, of the type below it,
 *	 "(a,b=2)"		for a composite type, its attributes in their order,
 *	 "{a=2}"		for an enum, labels that other values had before.
 * A number tells apart the members that have had one name; 1 is left out.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_TYPEFORM_H
#define CVG_TABLE_TYPEFORM_H

#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/log/entry.h"

/* If the statement renamed or dropped a member of a type, record that. */
extern void cvg_labels_note(Node *stmt);

/* Does an enum have this label now, or a composite type this attribute? */
extern bool cvg_type_has_member(Oid type, const char *name);

/* The enum value that last had this label, or InvalidOid. */
extern Oid	cvg_former_label(Oid type, const char *label);

/*
 * Names as every node spells them, palloc'ed.  A type is qualified unless it is built in; a table
 * always.
 */
extern CvgSlice cvg_type_name(Oid type);
extern char *cvg_table_name(const char *schema, const char *table);

/* A copy of the fixed part of a type's row in pg_type. */
extern FormData_pg_type cvg_type_row(Oid type);

/* The form of a type; palloc'ed. */
extern CvgSlice cvg_type_form(Oid type);

/* The local type that a form names, or for a domain its base type; 0 if there is none. */
extern Oid	cvg_type_of_form(CvgSlice form);

/*
 * Is this a different form of the type, which may be an array but not a domain?  Then values are
 * read by the names of its members.  *known says whether all of those have been members here.
 */
extern bool cvg_form_is_other(Oid type, CvgSlice form, bool *known);

/* Convert a value of another form to the present one. */
extern CvgValue cvg_form_translate(Oid type, CvgSlice form, CvgValue value);

/*
 * For comparing nodes whose attributes are in different orders: a form, or a value, with the
 * attributes sorted by name.
 */
extern CvgSlice cvg_form_order(CvgSlice form);
extern CvgValue cvg_form_order_value(CvgSlice form, CvgValue value);

/*
 * Pad a row literal from before 0.3.0 for attributes that were added since; palloc'ed if it
 * changes.
 */
extern const char *cvg_present_composite(Oid type, const char *literal);

/* Has an enum in this type, at any depth, renamed a label? */
extern bool cvg_has_former_labels(Oid type);

/* Replace the labels in a literal that their enums no longer have with the present ones. */
extern const char *cvg_present_labels(Oid type, const char *literal);

#endif							/* CVG_TABLE_TYPEFORM_H */
