/* The state of the machine that the panel runs on, for a client that may run on another one. */
#ifndef RINGPROOF_MACHINE_H
#define RINGPROOF_MACHINE_H

#include "out.h"

#include <stdint.h>

/* The time of all processors since the boot. */
struct ticks {
	uint64_t busy;
	uint64_t idle;
};

struct ticks machine_ticks(void);

/* Writes the fields of the answer to `machine`. May block. */
void machine_write(struct out *out);

#endif
