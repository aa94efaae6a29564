# The patch panel: one native process without libraries beyond libc and pthread.
#
#   make            build/ringproof-panel
#   make sanitize   build/sanitize/sanitized-panel, with the address and undefined-behaviour sanitizers
#   make wire       build/wire, the measuring device of tests and benchmarks
#   make WERROR=1   warnings are errors (the tests build so)

ifeq ($(origin CC),default)
CC = gcc
endif
OPTIMISE ?= -O2
WARNINGS = -Wall -Wextra -Wshadow -Wconversion -Wstrict-prototypes -Wmissing-prototypes -Wvla
CFLAGS ?= $(OPTIMISE) -g
override CFLAGS += -std=gnu17 -D_GNU_SOURCE -pthread $(WARNINGS) $(if $(WERROR),-Werror)
BUILD ?= build

SOURCES = $(sort $(wildcard *.c))
OBJECTS = $(SOURCES:%.c=$(BUILD)/%.o)
PROGRAM = $(BUILD)/ringproof-panel

.PHONY: all sanitize wire clean
all: $(PROGRAM)

$(PROGRAM): $(OBJECTS)
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $(OBJECTS)

$(BUILD)/%.o: %.c Makefile | $(BUILD)
	$(CC) $(CFLAGS) -MMD -MP -c -o $@ $<

$(BUILD):
	mkdir -p $@

wire: $(BUILD)/wire
$(BUILD)/wire: $(wildcard test/wire*.c) test/wire.h Makefile | $(BUILD)
	$(CC) $(CFLAGS) -o $@ $(filter %.c,$^)

# Under a name of its own: tests that look for what labs leave behind run at the same time.
sanitize:
	$(MAKE) BUILD=build/sanitize PROGRAM=build/sanitize/sanitized-panel OPTIMISE=-O1 \
		CFLAGS='-O1 -g -fno-omit-frame-pointer -fsanitize=address,undefined -fno-sanitize-recover=all' WERROR=$(WERROR)

clean:
	rm -rf build

-include $(OBJECTS:.o=.d)
