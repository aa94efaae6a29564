/*
 * Ends a lab when its owner has gone. The owner holds the panel's standard input open through Docker's API, so the input
 * ends however the owner ends, and wherever it ran.
 */
#ifndef RINGPROOF_LIFELINE_H
#define RINGPROOF_LIFELINE_H

#include "clock.h"

#include <stdbool.h>
#include <sys/types.h>

#define LAB_NAME_BYTES 64

/* Starts the thread that watches standard input. The first process of each of the lab's devices is `rp-run LAB`. */
bool lifeline_start(const char *lab);

/* Ends this process with the lab too. May block. Gives 0, or why the panel could not end it (errno). */
int lifeline_guard(pid_t pid);

/* From now on the lab outlives its owner. */
void lifeline_stay(void);

/* For how long the watching thread, which has no real-time priority, hardly ran, if that was in the last two seconds. */
nanos lifeline_stall(void);

/* The same with the wait that is still going on, for a caller that runs while that thread does not. */
nanos lifeline_starvation(void);

/* Whether this is the first process of one of the lab's devices. */
bool lifeline_is_device(pid_t pid);

#endif
