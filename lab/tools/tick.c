/*
 * rp-tick.so, preloaded into corosync: says that the clock ticks once a millisecond.
 *
 * libqb sleeps for the whole milliseconds until its next timer plus one tick, and polls without a pause through the rest.
 * With a tick of a nanosecond, that is up to a millisecond of a processor for every timer: nothing on a server, but in a lab
 * all nodes do so on the same few cores, in real time. Now it sleeps, and its timers are up to a millisecond late.
 */
#include <time.h>

int clock_getres(clockid_t clock, struct timespec *tick)
{
	(void)clock;
	if (tick != NULL) {
		*tick = (struct timespec){.tv_nsec = 1000000};
	}
	return 0;
}
