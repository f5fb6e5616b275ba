#!/usr/bin/env bash
# tools/gcc.sh [PREFIX]: install conda-forge's GCC 16 as PREFIX/bin/gcc-16, for a distribution that
# has none.  PREFIX is /usr/local unless given.  It needs micromamba, and leaves "gcc" as it is.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

prefix=$(realpath -m "${1:-/usr/local}")
dir=$prefix/lib/gcc-16

command -v micromamba >/dev/null || die "there is no micromamba, which gets GCC 16 from conda-forge"
micromamba create -q -y -p "$dir" --override-channels -c conda-forge gcc=16
# With this file, all that it builds would look for its libraries in conda's folder.
rm -f "$dir"/lib/gcc/*/*/specs

# It compiles against the system's headers and libraries, which Debian keeps in folders for each
# architecture.  The system's sanitizers are those of an older GCC.
mkdir -p "$prefix/bin"
cat >"$prefix/bin/gcc-16" <<END
#!/bin/sh
exec "\${0%/*}/../lib/gcc-16/bin/gcc" --sysroot=/ -isystem /usr/include/$(uname -m)-linux-gnu \\
	-B/usr/lib/$(uname -m)-linux-gnu -static-libasan -static-libubsan "\$@"
END
chmod 755 "$prefix/bin/gcc-16"
ln -sf ../lib/gcc-16/bin/gcov "$prefix/bin/gcov-16"
say "pg_converge: installed $prefix/bin/gcc-16"
