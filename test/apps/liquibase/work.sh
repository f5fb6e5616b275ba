#!/bin/bash
# Inserts items until its standard input ends, and then prints how many.
inserted=0
while read -r -t 0.05; [ $? -gt 128 ]; do
	psql -Xq -c "INSERT INTO item (name) VALUES ('item $inserted')" || break
	inserted=$((inserted + 1))
done
echo "$inserted"
