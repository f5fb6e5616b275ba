/*-------------------------------------------------------------------------
 *
 * text_diff.h
 *	  An edit script between two texts, as their writer would describe it.
 *
 * Texts are compared by lines, changed lines by words, and only very long words by characters.  So
 * a corrected word or number is replaced whole, and two corrections of it cannot mix to a third.
 * The exception is a word that has only gained or lost a beginning or an end, which is what
 * appending to a text does.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_TEXT_DIFF_H
#define CVG_CORE_BASE_TEXT_DIFF_H

#include "core/base/diff.h"

/* Like cvg_diff(), with positions in bytes.  No edit begins or ends within a UTF-8 character. */
extern int	cvg_diff_text(CvgSlice a, CvgSlice b, CvgDiff **script);

/*
 * Like cvg_diff_text(), but without regard to lines.  An insertion or deletion that fits several
 * places gets the last, so that two writers of it agree.
 */
extern int	cvg_diff_words(CvgSlice a, CvgSlice b, CvgDiff **script);

/* Return the next word, number or ideograph from *at on, and advance *at; empty at the end. */
extern CvgSlice cvg_next_word(CvgSlice text, int *at);

/* Return one edit, from the first word that differs to the last. */
extern CvgDiff cvg_changed_words(CvgSlice a, CvgSlice b);

#endif							/* CVG_CORE_BASE_TEXT_DIFF_H */
