# Makes the script that updates one release to the next: the statements of the new install script
# that the old one lacks.
#	awk -f src/upgrade/scripts/update.awk BY-HAND.sql OLD.sql NEW.sql
# Existing tables are left alone.  Views and functions are replaced in place, so they keep their
# dependents and privileges.
#
# BY-HAND.sql has what a comparison cannot find out.  Each of its parts starts with a line "--- begin",
# "--- before WORDS" (the first statement that starts with these words) or "--- end".

# The kind and name of the object that a statement creates.  BY-HAND.sql moves objects between our
# two schemas, so the schema does not count.
function name(s, words)
{
	split(s, words, /[ (]+/)
	sub(/^converge_internal\./, "converge.", words[3])
	return words[2] " " words[3]
}

function put_part(place)
{
	printf "%s", by_hand[place]
	delete by_hand[place]
}

FILENAME == ARGV[1] {
	if (sub(/^--- /, ""))
		place = $0
	else
		by_hand[place] = by_hand[place] $0 "\n"
	next
}

/^(--|\\)/ && !body { next }
/^\/\*/, /\*\/$/ { next }
!body && /^[ \t]*$/ { next }

{
	statement = statement (statement == "" ? "" : "\n") $0
	if (gsub(/\$\$/, "&") % 2)
		body = !body
	if (body || $0 !~ /;[ \t]*$/)
		next

	text = statement
	gsub(/[ \t\n]+/, " ", text)
	# An object that has moved keeps the privileges that an administrator has set.
	if (text ~ /^(GRANT|REVOKE) /)
		gsub(/converge_internal\./, "converge.", text)
	# No command changes these properties of operators and their classes, so BY-HAND.sql does.
	if (text ~ /^CREATE OPERATOR /)
		gsub(/ DEFAULT|, HASHES|, MERGES/, "", text)
	if (FILENAME == ARGV[2])
	{
		old[text]
		old[name(text)]
	}
	else if (!(text in old) || text ~ /^SET LOCAL |converge_script\./)
	{
		if (!begun++)
			put_part("begin")
		for (place in by_hand)
			if (index("before " text, place) == 1)
				put_part(place)
		if (text ~ /^CREATE (VIEW|FUNCTION) / && name(text) in old)
			sub(/^CREATE/, "CREATE OR REPLACE", statement)
		if (text !~ /^CREATE TABLE / || !(name(text) in old))
			print statement
	}
	statement = ""
}

END {
	if (!begun)
		put_part("begin")
	put_part("end")
	for (place in by_hand)
	{
		print "update.awk: nothing comes " place > "/dev/stderr"
		exit 1
	}
}
