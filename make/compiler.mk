# The compiler is GCC 16 or later: gcc-16 if there is one, since a distribution's "gcc" may be older.
# The server's own choice does not count; "make CC=..." does.
ifneq ($(origin CC),command line)
override CC := $(if $(shell command -v gcc-16 2>/dev/null),gcc-16,gcc)
endif

# An older GCC stops only what compiles, so that "make clean" and "make test", which installs a newer
# one, still work.  clang calls itself GCC 4.
OLD_GCC := $(shell echo __clang__ __GNUC__ | $(CC) -E -P -x c - 2>/dev/null | \
	awk '$$1 == "__clang__" && $$2 < 16 { print $$2 }')
ifneq ($(OLD_GCC),)
override CC = $(error pg_converge needs GCC 16 or later, but found GCC $(OLD_GCC); see docs/start/install.md)
endif
