/*
 * rp-vlan: IEEE 802.1Q in user space, for kernels without VLAN interfaces or without VLAN filtering in bridges.
 *
 *   rp-vlan interface TAP NIC VLAN                          TAP has the NIC's frames of that VLAN, without their tag
 *   rp-vlan port TAP NIC UNTAGGED [all|VLAN...] [!VLAN...]  TAP joins a plain bridge in the NIC's place
 *
 * UNTAGGED is the VLAN of the port's frames without a tag; with 0 they are dropped, and with `own` they stay without one, for the
 * bridge's own address. The bridge does not get the frames of a !VLAN, which a VLAN interface beside it takes.
 */
#include "common.h"
#include "nic.h"

#include <poll.h>
#include <string.h>

#define VLAN_MAX 4094
#define TAGS 4096
#define DROP UINT16_MAX

/* For each tag, the one that the frame goes on with. */
static uint16_t upward[TAGS], downward[TAGS];

static void connect_tags(long at_nic, long at_tap)
{
	upward[at_nic] = (uint16_t)at_tap;
	downward[at_tap] = (uint16_t)at_nic;
}

static void configure_port(int count, char **words)
{
	bool is_own = strcmp(words[0], "own") == 0;
	long untagged = is_own ? 0 : parse_number("vlan", words[0], 0, VLAN_MAX);

	for (int i = 1; i < count; i++) {
		if (words[i][0] == '!') {
			upward[parse_number("vlan", words[i] + 1, 1, VLAN_MAX)] = DROP;
			continue;
		}
		bool is_all = strcmp(words[i], "all") == 0;
		long last = is_all ? VLAN_MAX : parse_number("vlan", words[i], 1, VLAN_MAX);

		for (long vlan = is_all ? 1 : last; vlan <= last; vlan++)
			connect_tags(vlan, vlan);
	}
	if (is_own || untagged != 0)
		connect_tags(0, untagged);
}

static void forward(struct frame *frame, const uint16_t *tags, int fd, bool is_port)
{
	/* The bridge has one spanning tree for all VLANs. */
	uint16_t tag = is_port && frame_is_link_local(frame) ? 0 : tags[frame_vlan(frame)];

	if (tag != DROP) {
		frame_set_vlan(frame, tag);
		frame_write(fd, frame->bytes, frame->length);
	}
}

int main(int argc, char **argv)
{
	static struct frame frame;
	static struct nic nic;
	struct tap tap;
	bool is_port = argc >= 5 && strcmp(argv[1], "port") == 0;

	if (!is_port && (argc != 5 || strcmp(argv[1], "interface") != 0))
		usage_error("usage", "rp-vlan interface|port TAP NIC VLAN...");
	for (size_t tag = 0; tag < TAGS; tag++)
		upward[tag] = downward[tag] = DROP;
	if (is_port)
		configure_port(argc - 4, argv + 4);
	else
		connect_tags(parse_number("vlan", argv[4], 1, VLAN_MAX), 0);
	tap_open(&tap, argv[2]);
	nics_open(&nic, argv + 3, 1);
	for (;;) {
		struct pollfd fds[] = {{.fd = nic.fd, .events = POLLIN}, {.fd = tap.fd, .events = POLLIN}};

		tap_set_carrier(&tap, nic.has_link);
		poll(fds, 2, TICK_MS);
		if (fds[0].revents != 0 && nic_read(&nic, &frame))
			forward(&frame, upward, tap.fd, is_port);
		if (fds[1].revents != 0 && tap_read(&tap, &frame))
			forward(&frame, downward, nic.fd, is_port);
	}
}
