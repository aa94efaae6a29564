/*
 * Keeps a lab from taking all processors at real-time priority. The host's other processes would stand still, among them the lab's
 * owner and the Docker daemon, and nobody could end the lab.
 */
#ifndef RINGPROOF_OVERLOAD_H
#define RINGPROOF_OVERLOAD_H

#include <stdbool.h>
#include <stdint.h>

/* Starts the thread that makes the lab's processes ordinary ones for some seconds, whenever ordinary ones starve because of them. */
bool overload_start(void);

/* How long the pauses have lasted in all. A second counts when it begins. */
uint64_t overload_paused_us(void);

#endif
