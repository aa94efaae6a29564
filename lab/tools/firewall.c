/*
 * rp-firewall.so, preloaded into ucarp: drops the advertisements of the servers that a fault has cut it off from.
 *
 * The lab partitions servers on one switch with firewall rules. ucarp reads with libpcap, which gets every frame before any rule
 * does. The patch panel cannot drop them either: it does not see into tunnels, and the frame may be on its way through this server's
 * bridge to another one. So the lab also writes the addresses into a file, one a line (src/engines/docker/routing/firewall.ts).
 */
#include <arpa/inet.h>
#include <dlfcn.h>
#include <net/ethernet.h>
#include <netinet/ip.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/time.h>

#define DROPPED_SOURCES "/dev/shm/ringproof-dropped-sources"
#define SOURCE_OFFSET (ETHER_HDR_LEN + offsetof(struct ip, ip_src))

/* As in pcap.h, which the toolchain lacks. */
struct packet_header {
	struct timeval time;
	uint32_t captured_bytes;
	uint32_t length;
};

typedef void (*handler)(unsigned char *user, const struct packet_header *header, const unsigned char *frame);

/* ucarp has one thread. */
static handler own_handler;

static bool is_dropped(const unsigned char *source)
{
	FILE *file = fopen(DROPPED_SOURCES, "re");
	if (file == NULL) {
		return false;
	}
	char wanted[INET_ADDRSTRLEN];
	char listed[64];
	bool is_listed = false;
	inet_ntop(AF_INET, source, wanted, sizeof wanted);
	while (!is_listed && fscanf(file, "%63s", listed) == 1) {
		is_listed = strcmp(listed, wanted) == 0;
	}
	fclose(file);
	return is_listed;
}

/* ucarp also takes every frame for IPv4 right behind the Ethernet header (src/carp.c, packethandler). */
static void filter(unsigned char *user, const struct packet_header *header, const unsigned char *frame)
{
	if (header->captured_bytes < SOURCE_OFFSET + sizeof(struct in_addr) || !is_dropped(frame + SOURCE_OFFSET)) {
		own_handler(user, header, frame);
	}
}

int pcap_dispatch(void *capture, int count, handler callback, unsigned char *user)
{
	int (*dispatch)(void *, int, handler, unsigned char *) = dlsym(RTLD_NEXT, "pcap_dispatch");
	own_handler = callback;
	return dispatch(capture, count, filter, user);
}
