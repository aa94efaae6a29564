/* Everything that makes the kernel wake the relay thread on time; what is refused is reported and gone without. */
#ifndef RINGPROOF_REALTIME_H
#define RINGPROOF_REALTIME_H

#include "out.h"

#include <stdbool.h>
#include <sys/types.h>

struct realtime {
	bool fifo;
	bool latency_held;
	bool memory_locked;
	int latency_fd; /* The kernel keeps the promise as long as this is open. */
	char fifo_note[160];
	char latency_note[160];
	char memory_note[160];
};

/* For the calling thread. Must run after the helper threads have started, which would inherit the priority. */
void realtime_enter(struct realtime *realtime, bool wanted);

/* For another process's first thread, and so for what that starts. May block. Gives 0, or why it was refused (errno). */
int realtime_lend(pid_t pid);

void realtime_write(const struct realtime *realtime, struct out *out, const char *key);

/* For a further thread of a panel that has real-time scheduling: it then comes before the thread that relays frames. */
bool realtime_enter_above_relay(void);

#endif
