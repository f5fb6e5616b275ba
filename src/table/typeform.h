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

#include "core/gossip/entry.h"

/* Names as every node spells them, palloc'ed.  A type is qualified unless it is built in; a table always. */
extern CvgSlice cvg_type_name(Oid type);
extern char *cvg_table_name(const char *schema, const char *table);

/* The form of a type; palloc'ed. */
extern CvgSlice cvg_type_form(Oid type);

/* The type that is called so here, or below a domain the type that the form names; 0 if there is none. */
extern Oid	cvg_type_of_form(CvgSlice form);

/*
 * Is it another form of this type, which is no domain, but an array perhaps?  Then values are read by the
 * names of its members, once all of them have been members here: *known.
 */
extern bool cvg_form_is_other(Oid type, CvgSlice form, bool *known);

/* A value of another form as one of today's. */
extern CvgValue cvg_form_translate(Oid type, CvgSlice form, CvgValue value);

/*
 * Nodes may have attributes in different orders.  For comparing: a form, and a value, with the attributes in
 * the order of their names.
 */
extern CvgSlice cvg_form_order(CvgSlice form);
extern CvgValue cvg_form_order_value(CvgSlice form, CvgValue value);

/*
 * A row literal of a composite type from before 0.3.0, which may have been written before attributes
 * were added, as one of the present type; palloc'ed if it is another.
 */
extern const char *cvg_present_composite(Oid type, const char *literal);

#endif							/* CVG_TABLE_TYPEFORM_H */
