/*
 * rp-brief.so, preloaded into corosync-quorumtool: asks for small buffers.
 *
 * For each of the tool's four connections corosync clears three rings of 1 MiB in shared memory, in the main loop that also
 * passes the token. Its answers are a few hundred bytes.
 */
#include <dlfcn.h>
#include <stddef.h>

enum { MESSAGE_BYTES_MAX = 32 * 1024 };

void *qb_ipcc_connect(const char *service, size_t message_bytes_max)
{
	void *(*connect)(const char *, size_t) = dlsym(RTLD_NEXT, "qb_ipcc_connect");
	(void)message_bytes_max;
	return connect(service, MESSAGE_BYTES_MAX);
}
