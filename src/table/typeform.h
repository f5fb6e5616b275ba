/*-------------------------------------------------------------------------
 *
 * typeform.h
 *	  What types are made of, and values of a type that was made otherwise.
 *
 * The form of a type is its name, followed by
 *	 "=form"		for a domain, of the type below it,
 *	 "(a,b=2)"		for a composite type, its attributes in their order,
 *	 "{a=2}"		for an enum, labels that other values had before.
 * A number says which member of its name it is, where that is not the first.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_TYPEFORM_H
#define CVG_TABLE_TYPEFORM_H

#include "compat.h"

#include "catalog/pg_type.h"
#include "core/gossip/entry.h"
#include "nodes/parsenodes.h"

/* If the statement renamed or dropped a member of a type, record that. */
extern void cvg_labels_note(Node *stmt);

/* The current name of the n-th member that had this name: empty if it was dropped, NULL if there were fewer. */
extern const char *cvg_member_named(Oid type, const char *name, int n);

/* The number of a current member among those that had its name. */
extern int	cvg_member_number(Oid type, const char *name);

/* The names (char *) that members gave up, sorted.  They may be in use again. */
extern List *cvg_former_names(Oid type);

/* The enum value that last had this label, or InvalidOid. */
extern Oid	cvg_former_label(Oid type, const char *label);

/* Names as every node spells them, palloc'ed.  A type is qualified unless it is built in; a table always. */
extern CvgSlice cvg_type_name(Oid type);
extern char *cvg_table_name(const char *schema, const char *table);

/* A copy of the fixed part of a type's row in pg_type. */
extern FormData_pg_type cvg_type_row(Oid type);

/* The form of a type; palloc'ed. */
extern CvgSlice cvg_type_form(Oid type);

/* The local type that a form names, or for a domain its base type; 0 if there is none. */
extern Oid	cvg_type_of_form(CvgSlice form);

/*
 * Is this a different form of the type, which may be an array but not a domain?  Then values are read by
 * the names of its members.  *known says whether all of those have been members here.
 */
extern bool cvg_form_is_other(Oid type, CvgSlice form, bool *known);

/* Convert a value of another form to the present one. */
extern CvgValue cvg_form_translate(Oid type, CvgSlice form, CvgValue value);

/*
 * For comparing nodes whose attributes are in different orders: a form, or a value, with the attributes
 * sorted by name.
 */
extern CvgSlice cvg_form_order(CvgSlice form);
extern CvgValue cvg_form_order_value(CvgSlice form, CvgValue value);

/* Pad a row literal from before 0.3.0 for attributes that were added since; palloc'ed if it changes. */
extern const char *cvg_present_composite(Oid type, const char *literal);

#endif							/* CVG_TABLE_TYPEFORM_H */
