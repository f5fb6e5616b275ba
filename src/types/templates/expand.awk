# Joins the parts of the install script.  A line "@NAME key=value ..." in them stands for the file NAME.sql
# beside this one, where {key} stands for the value; a value with spaces is quoted.  A template that uses
# another hands on what it was given.
#
# A line "@union FILES COLUMN ..." stands for the UNION ALL of the queries in FILES, a glob.  Each follows a line
# "-- code: NAME", ends with a semicolon, and returns these columns; "code" is put before them.  A column is of
# type text unless it is given as NAME:TYPE.  A line "@codes FILES" stands for the list of their codes, as literals.
#
# A line "@views LIST FILES COLUMN ..." makes a view LIST_NAME of each such query instead, and a view LIST that has
# their names, and what each needs: the text of a line "-- needs: ..." before the query, or NULL.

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

function columns_from(first,    i, part, columns) {
	for (i = first; i <= NF; i++) {
		if (split($i, part, ":") == 1)
			part[2] = "text COLLATE \"default\""
		columns = columns ", " part[1] "::" part[2] " AS " part[1]
	}
	return columns
}

# Reads the queries of some files into code[], needs[] and query[], and returns their number.
function read_queries(files, columns,    list, file, line, open, n) {
	list = "LC_ALL=C ls " files
	while ((list | getline file) > 0) {
		while ((getline line < file) > 0) {
			if (line ~ /^-- code: [a-z_]+$/ && !open) {
				code[++n] = substr(line, 10)
				needs[n] = "NULL"
				query[n] = "SELECT '" code[n] "'::text AS code" columns " FROM ("
				open = 1
			} else if (open && sub(/^-- needs: /, "", line)) {
				gsub(/'/, "''", line)
				needs[n] = "'" line "'"
			} else if (line !~ /^ *(--|$)/) {
				if (!open) {
					print file ": a query has no line \"-- code: NAME\"" > "/dev/stderr"
					exit 1
				}
				if (sub(/;$/, ") q", line))
					open = 0
				query[n] = query[n] "\n        " line
			}
		}
		close(file)
	}
	close(list)
	return n
}

function union(    i, n) {
	n = read_queries($2, columns_from(3))
	for (i = 1; i <= n; i++)
		print "    " (i > 1 ? "UNION ALL " : "") query[i]
}

function views(    i, n, name, rows, times) {
	n = read_queries($3, columns_from(4))
	for (i = 1; i <= n; i++) {
		name = $2 "_" code[i] (times[code[i]]++ ? "_" times[code[i]] : "")
		print "CREATE VIEW " name " AS\n    " query[i] ";"
		print "COMMENT ON VIEW " name " IS 'internal: see " $2 "';"
		print "GRANT SELECT ON " name " TO PUBLIC;"
		rows = rows (i > 1 ? "," : "") "\n    ('" name "', " needs[i] ")"
	}
	print "CREATE VIEW " $2 " AS SELECT * FROM (VALUES" rows ") v (name, needs);"
}

function codes(    list, line, n) {
	list = "sed -n \"s/^-- code: //p\" " $2 " | LC_ALL=C sort -u"
	while ((list | getline line) > 0)
		print "        " (n++ ? ", " : "") "'" line "'"
	close(list)
}

/^@codes / { codes(); next }
/^@union / { union(); next }
/^@views / { views(); next }
/^@/ { use($0, "\n"); next }
{ print }
