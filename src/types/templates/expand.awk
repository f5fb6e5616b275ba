# Joins the parts of the install script.  A line "@NAME key=value ..." in them stands for the file NAME.sql
# beside this one, where {key} stands for the value; a value with spaces is quoted.  A template that uses
# another hands on what it was given.
#
# A line "@union FILES COLUMN ..." stands for the UNION ALL of the queries in FILES, a glob.  Each follows a line
# "-- code: NAME", ends with a semicolon, and returns these columns; "code" is put before them.  A column is of
# type text unless it is given as NAME:TYPE.  A line "@codes FILES" stands for the list of their codes, as literals.

function value(key, scope,    at) {
	at = index(scope, "\n" key "=")
	if (at == 0) {
		print FILENAME ":" FNR ": no value for {" key "}" > "/dev/stderr"
		exit 1
	}
	scope = substr(scope, at + length(key) + 2)
	return substr(scope, 1, index(scope, "\n") - 1)
}

function fill(line, scope,    done, start, len) {
	while (match(line, /\{[a-z]+\}/)) {
		start = RSTART; len = RLENGTH
		done = done substr(line, 1, start - 1) value(substr(line, start + 1, len - 2), scope)
		line = substr(line, start + len)
	}
	return done line
}

function use(line, scope,    file, word, found) {
	match(line, /^@[a-z_]+/)
	file = templates "/" substr(line, 2, RLENGTH - 1) ".sql"
	line = substr(line, RLENGTH + 1)
	while (match(line, /[a-z]+=("[^"]*"|[^ "]+)/)) {
		word = substr(line, RSTART, RLENGTH)
		line = substr(line, RSTART + RLENGTH)
		gsub(/"/, "", word)
		scope = "\n" word scope
	}
	while ((found = (getline line < file)) > 0) {
		if (line ~ /^-- /)
			continue
		line = fill(line, scope)
		if (line ~ /^@/)
			use(line, scope)
		else
			print line
	}
	if (found < 0) {
		print FILENAME ":" FNR ": no template " file > "/dev/stderr"
		exit 1
	}
	close(file)
}

function union(    list, file, line, i, part, columns, open, n) {
	for (i = 3; i <= NF; i++) {
		if (split($i, part, ":") == 1)
			part[2] = "text COLLATE \"default\""
		columns = columns ", " part[1] "::" part[2] " AS " part[1]
	}
	list = "LC_ALL=C ls " $2
	while ((list | getline file) > 0) {
		while ((getline line < file) > 0) {
			if (line ~ /^-- code: [a-z_]+$/ && !open) {
				print "    " (n++ ? "UNION ALL " : "") "SELECT '" substr(line, 10) "'::text AS code" columns " FROM ("
				open = 1
			} else if (line !~ /^ *(--|$)/) {
				if (!open) {
					print file ": a query has no line \"-- code: NAME\"" > "/dev/stderr"
					exit 1
				}
				if (sub(/;$/, ") q", line))
					open = 0
				print "        " line
			}
		}
		close(file)
	}
	close(list)
}

function codes(    list, line, n) {
	list = "sed -n \"s/^-- code: //p\" " $2 " | LC_ALL=C sort -u"
	while ((list | getline line) > 0)
		print "        " (n++ ? ", " : "") "'" line "'"
	close(list)
}

/^@codes / { codes(); next }
/^@union / { union(); next }
/^@/ { use($0, "\n"); next }
{ print }
