# The lab's probes, its user-space bonds and VLANs, and what starts its commands. `make` builds them in build/, as the node image does.
# rp-cpg needs the headers of libcpg (Debian: libcpg-dev); `make build/rp-probe` does without.
CFLAGS ?= -O2 -g
CFLAGS += -std=gnu11 -D_GNU_SOURCE -Wall -Wextra -Wshadow -Wconversion -Werror

all: build/rp-probe build/rp-cpg build/rp-run build/rp-relay build/rp-bond build/rp-vlan build/rp-tick.so build/rp-share.so build/rp-brief.so build/rp-firewall.so

build/rp-probe: probe.c respond.c roundtrip.c group.c mtu.c address.c common.c address.h common.h probe.h | build
	$(CC) $(CFLAGS) -o $@ $(filter %.c,$^)

build/rp-cpg: cpg.c common.c common.h | build
	$(CC) $(CFLAGS) -o $@ $(filter %.c,$^) -lcpg -lcorosync_common

build/rp-run: run.c common.c common.h | build
	$(CC) $(CFLAGS) -o $@ $(filter %.c,$^)

build/rp-relay: relay.c common.c common.h | build
	$(CC) $(CFLAGS) -o $@ $(filter %.c,$^)

build/rp-bond: bond.c lacp.c nic.c common.c lacp.h nic.h common.h | build
	$(CC) $(CFLAGS) -pthread -o $@ $(filter %.c,$^)

build/rp-vlan: vlan.c nic.c common.c nic.h common.h | build
	$(CC) $(CFLAGS) -pthread -o $@ $(filter %.c,$^)

build/rp-%.so: %.c | build
	$(CC) $(CFLAGS) -shared -fPIC -o $@ $^ -ldl

build:
	mkdir -p $@

clean:
	rm -rf build

.PHONY: all clean
