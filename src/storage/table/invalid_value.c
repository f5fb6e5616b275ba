/*-------------------------------------------------------------------------
 *
 * invalid_value.c
 *	  Handling values from other nodes that a column cannot have here.
 *
 * invalid_value.h explains when errors are caught, and what becomes of the row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/table/invalid_value.h"

bool		cvg_invalid_allowed = false;

/* Is this SQLSTATE in a class that the server lacks, so that a user's function has chosen it? */
static bool
is_custom(int sqlerrcode)
{
	static const char server_classes[] =
		"00 01 02 03 08 09 0A 0B 0F 0L 0P 0Z 10 20 21 22 23 24 25 26 27 28 2B 2D 2F 34 38 39 3B 3D "
		"3F 40 42 44 53 54 55 57 58 72 F0 HV P0 XX";
	const char *code = unpack_sql_state(sqlerrcode);

	return strstr(server_classes, (char[]) {code[0], code[1], '\0'}) == NULL;
}

bool
cvg_error_blames_data(int sqlerrcode)
{
	int			category = ERRCODE_TO_CATEGORY(sqlerrcode);

	return category == ERRCODE_DATA_EXCEPTION ||
		category == ERRCODE_INTEGRITY_CONSTRAINT_VIOLATION ||
		category == ERRCODE_PLPGSQL_ERROR || category == ERRCODE_CASE_NOT_FOUND ||
		category == ERRCODE_CARDINALITY_VIOLATION ||
		sqlerrcode == ERRCODE_S_R_E_FUNCTION_EXECUTED_NO_RETURN_STATEMENT ||
		sqlerrcode == ERRCODE_PROGRAM_LIMIT_EXCEEDED ||
		sqlerrcode == ERRCODE_EXTERNAL_ROUTINE_EXCEPTION || is_custom(sqlerrcode);
}

bool
cvg_invalid_is_not(int sqlerrcode)
{
	int			category = ERRCODE_TO_CATEGORY(sqlerrcode);

	return category == ERRCODE_TRANSACTION_ROLLBACK || category == ERRCODE_INSUFFICIENT_RESOURCES ||
		category == ERRCODE_OPERATOR_INTERVENTION || category == ERRCODE_SYSTEM_ERROR ||
		sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE || sqlerrcode == ERRCODE_DATA_CORRUPTED ||
		sqlerrcode == ERRCODE_INDEX_CORRUPTED;
}

const ErrorData *
cvg_invalid_attempt(CvgAttemptFn fn, void *arg)
{
	ErrorData  *error = cvg_attempt(fn, arg);

	if (error != NULL && !cvg_error_blames_data(error->sqlerrcode))
		ReThrowError(error);
	return error;
}

const ErrorData *
cvg_stored_attempt(CvgAttemptFn fn, void *arg)
{
	bool		allowed = cvg_invalid_allowed;
	ErrorData  *error;

	cvg_invalid_allowed = true;
	error = cvg_attempt(fn, arg);
	cvg_invalid_allowed = allowed;
	if (error != NULL && cvg_invalid_is_not(error->sqlerrcode))
		ReThrowError(error);
	return error;
}

/* The arguments and the result of get_value(). */
typedef struct DecodeAttempt
{
	CvgCodec   *codec;
	CvgValue	value;
	Datum		result;
	bool		isnull;
} DecodeAttempt;

/* Decode the value in a DecodeAttempt; called in a subtransaction. */
static void
get_value(void *arg)
{
	DecodeAttempt		   *get = arg;

	get->result = cvg_codec_get(get->codec, get->value, &get->isnull);
}

void
cvg_invalid_add(CvgInvalid **list, CvgRel *rel, int column, CvgValue value, const char *reason)
{
	CvgInvalid *invalid = palloc(sizeof(CvgInvalid));

	Assert(column >= 0 && column < rel->desc->ncolumns);
	reason = psprintf("column \"%s\": %s", cvg_slice_string(rel->desc->columns[column].name),
					  reason);
	*invalid = (CvgInvalid) {column, value, reason, *list};
	*list = invalid;
}

Datum
cvg_invalid_get(CvgInvalid **invalid, CvgRel *rel, int column, CvgValue value, bool *isnull)
{
	DecodeAttempt			get = {&rel->columns[column].codec, value};
	const ErrorData *error;

	if (!cvg_invalid_allowed || invalid == NULL)
		return cvg_codec_get(get.codec, value, isnull);
	error = cvg_invalid_attempt(get_value, &get);
	if (error != NULL)
		cvg_invalid_add(invalid, rel, column, value, error->message);
	*isnull = error != NULL || get.isnull;
	return get.result;
}

Datum
cvg_invalid_fit(CvgInvalid **invalid, CvgRel *rel, int column, Datum value, bool *isnull)
{
	CvgCodec   *codec = &rel->columns[column].codec;
	CvgReader	reader;
	CvgBuf		buf;

	if (codec->typmod == -1 && codec->type == codec->base)
		return value;

	/* decoding applies the typmod and the domain, so encode the value and decode it again */
	cvg_buf_init(&buf);
	cvg_codec_put(codec, value, *isnull, &buf);
	reader = cvg_reader(cvg_buf_slice(&buf));
	return cvg_invalid_get(invalid, rel, column, cvg_get_value(&reader), isnull);
}

const CvgInvalid *
cvg_invalid_of(const CvgInvalid *invalid, int column)
{
	while (invalid != NULL && invalid->column != column)
		invalid = invalid->next;
	return invalid;
}
