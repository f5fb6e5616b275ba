# Read after the Makefile, also that of an earlier release, for builds that are not optimized.  Most of
# their time goes into the server's headers, which compat.h gathers: the compiler takes compat.h.gch
# in their place.

# releases up to 0.5.0 have it directly in src/
COMPAT = $(wildcard src/node/compat.h src/compat.h)

$(OBJS): | $(COMPAT).gch

$(COMPAT).gch: $(COMPAT)
	$(CC) $(CFLAGS) $(filter-out -MMD -MP,$(CPPFLAGS)) -x c-header $< -o $@

# with a precompiled header, the compiler no longer says that it has read this one
$(OBJS): $(COMPAT)
