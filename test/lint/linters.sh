#!/usr/bin/env bash
# test/lint/linters.sh: clang-tidy, perlcritic, perltidy, shellcheck, flake8, mypy, actionlint,
# eslint and tsc.  What they look for is said here, for eslint in js/, and for perltidy in
# tools/perltidyrc.  Files of release 0.1.0 (released.txt) are left alone.
# Last line: "N passed, N failed".
set -euo pipefail
cd "$(dirname "$0")/../.."
. tools/lib.sh

passed=0 failed=0

# newer PATTERN: files whose names match, and are not of 0.1.0
newer()
{
	find src test tools make bench docs examples monitoring .ci .github \
		-type d \( -name build -o -name 'build-*' -o -name node_modules \) -prune -o -type f -print |
		grep -E "$1" | sort | grep -vxFf test/lint/released.txt
}

# check PROGRAM FILES COMMAND...: its output are the findings
check()
{
	local program=$1 files=$2 found rc=0 each

	shift 2
	if ! command -v "$program" >/dev/null; then
		say "# skipped: there is no $program"
		return 0
	fi
	[ -n "$files" ] || die "no files for $program"
	# starting some of them takes as long as checking a dozen files
	each=$(($(grep -c '' <<<"$files") / (4 * $(nproc)) + 4))
	found=$(printf '%s\n' "$files" | xargs -r -P "$(nproc)" -n "$each" "$@" 2>/dev/null) || rc=$?
	if [ -n "$found" ] || [ $rc != 0 ]; then
		failed=$((failed + 1))
		say "not ok - $program (exit code of xargs: $rc)"
		say "$found"
	else
		passed=$((passed + 1))
		say "ok - $program on $(printf '%s' "$files" | grep -c '') files"
	fi
}

# tidy CHECKS INCLUDEDIR SERVER-INCLUDEDIR FILE...: run clang-tidy on those files that it has not
# passed before.  As in a compiler cache, a pass in build/tidy/ is named after all that went into it:
# the program, the checks, and the text of the file and of every header that it includes.
tidy()
{
	local flags rc=0 version file text key found

	set -o pipefail
	version=$(clang-tidy-22 --version) || return 1
	for file in "${@:4}"; do
		flags=(-std=gnu23 -Isrc -I"$2" -I"$3" -D_GNU_SOURCE -DCVG_VERSION='""')
		[[ $file = src/* ]] || flags+=(-DFRONTEND)
		text=$("$(cvg_cc)" -E -fdirectives-only "${flags[@]}" "$file" | sha1sum) || text=''
		key=$(printf '%s\n' "$version" "$1 $text" | sha1sum)
		key=build/tidy/${key%% *}
		if [ -z "${ANEW:-}" ] && [ -e "$key" ]; then
			touch "$key"	# passes that have not been used for a month are deleted
		elif found=$(clang-tidy-22 --quiet --checks="$1" "$file" -- "${flags[@]}") && [ -z "$found" ]; then
			[ -z "$text" ] || touch "$key"
		else
			echo "${found:-clang-tidy has failed on $file}"
			rc=1
		fi
	done
	return $rc
}

# What the server's own headers and macros make of the code is what counts.
if pc=$(cvg_find_pg_config); then
	mkdir -p build/tidy
	find build/tidy -type f -mtime +30 -delete
	export -f tidy cvg_cc
	check clang-tidy-22 "$(newer '\.c$')" bash -c 'tidy "$@"' tidy \
		'-*,clang-analyzer-core.*,clang-analyzer-deadcode.*,clang-analyzer-unix.*,bugprone-infinite-loop,bugprone-integer-division,bugprone-misplaced-*,bugprone-sizeof-*,bugprone-suspicious-*,bugprone-too-small-loop-variable' \
		"$("$pc" --includedir)" "$("$pc" --includedir-server)"
else
	say "# skipped: clang-tidy needs the server's headers"
fi
check perlcritic "$(newer '\.p[lm]$')" perlcritic --quiet --severity 5 --verbose '%f:%l: %m (%p)\n' \
	--include ProhibitUnusedVariables --include ProhibitUnreachableCode \
	--include ProhibitConditionalDeclarations --exclude ProhibitSleepViaSelect
# With another version of perltidy, only the width of lines is checked.
lack=$(perl tools/format_perl.pl --usable 2>&1) || say "# skipped: $lack"
check tools/format_perl.pl "$(newer '\.p[lm]$')" tools/format_perl.pl --check
check shellcheck "$(newer '\.sh$|/run$')" shellcheck --format=gcc --external-sources --source-path=SCRIPTDIR --severity=warning

check flake8 "$(newer '\.py$')" flake8 --max-line-length=100

# Code outside of the tests has types.  mypy gets a project as a whole, by its folder.  Debian has
# no type stubs for Django.
check mypy "$(newer '\.py$' | grep -v ^test/ | cut -d/ -f1,2 | uniq)" mypy --strict \
	--ignore-missing-imports --allow-subclassing-any --cache-dir=build/mypy --no-error-summary

# Debian has no actionlint.
command -v actionlint >/dev/null || ! cvg_conda "$PWD/build/actionlint" actionlint || PATH=$PATH:$PWD/build/actionlint/bin
check actionlint "$(newer '^\.github/workflows/')" actionlint -oneline

# eslint and tsc are npm's, in the versions of js/package-lock.json.  The script of a
# page is checked as a file of its own that has it on the same lines.
js=tmp_check_lint
if ! command -v npm >/dev/null; then
	say "# skipped: there is no npm for eslint and tsc"
elif ! { mkdir -p $js && cp test/lint/js/* $js/ && { cmp -s $js/package-lock.json $js/installed ||
	{ npm ci --engine-strict --prefix $js --no-audit --no-fund >$js/npm.log 2>&1 && cp $js/package-lock.json $js/installed; }; }; }; then
	say "# skipped: npm does not get eslint and tsc, which need Node.js 26; see $js/npm.log"
else
	rm -f $js/*.page.js
	while IFS= read -r page; do
		awk '/^<\/script>/ { on = 0 } { print on ? $0 : "" } /^<script>/ { on = 1 }' "$page" >"$js/$(basename "$(dirname "$page")").page.js"
	done < <(newer '^docs/.*\.html$')
	PATH=$PWD/$js/node_modules/.bin:$PATH
	check eslint "$(newer '\.[cm]?js$'; ls $js/*.page.js)" eslint -c $js/eslint.config.mjs --no-ignore
	check tsc "$(ls $js/*.page.js)" tsc --noEmit --allowJs --checkJs --strict --target es2022 --lib es2022,dom,dom.iterable
	# tsc looks for the types of packages above the file, so it gets copies
	scripts=$(newer '\.[cm]?js$' | grep -v ^test/)
	xargs cp --parents -t $js <<<"$scripts"
	check tsc "$(sed "s,^,$js/," <<<"$scripts")" tsc --noEmit --allowJs --checkJs --strict --skipLibCheck \
		--target es2022 --lib es2022 --module node16
	{
		echo "import type { PrometheusDashboard } from './dashboard';"
		echo "export const dashboard: PrometheusDashboard ="
		cat monitoring/dashboard.json
	} >$js/json.ts
	check tsc $js/json.ts tsc --noEmit --strict --skipLibCheck --module esnext --moduleResolution bundler --target es2022
fi
say "$passed passed, $failed failed"
[ $failed -eq 0 ]
