#include "machine.h"

#include "lifeline.h"
#include "overload.h"

#include <inttypes.h>
#include <sched.h>
#include <stdarg.h>
#include <stdio.h>

/* Gives how many fields were read from the file's start. */
__attribute__((format(scanf, 2, 3))) static int scan(const char *path, const char *format, ...)
{
	FILE *file = fopen(path, "re");
	if (!file) {
		return 0;
	}
	va_list fields;
	va_start(fields, format);
	int count = vfscanf(file, format, fields);
	va_end(fields);
	fclose(file);
	return count;
}

/* The first line of /proc/stat has user, nice, system, idle, iowait and irq (proc(5)). */
struct ticks machine_ticks(void)
{
	uint64_t user = 0, nice = 0, system = 0, idle = 0, irq = 0;
	scan("/proc/stat", "cpu %" SCNu64 " %" SCNu64 " %" SCNu64 " %" SCNu64 " %*u %" SCNu64, &user, &nice,
		&system, &idle, &irq);
	return (struct ticks){.busy = user + nice + system + irq, .idle = idle};
}

void machine_write(struct out *out)
{
	struct timespec now;
	cpu_set_t allowed;
	double load = 0;
	uint64_t waited_us;
	clock_gettime(CLOCK_REALTIME, &now);
	out_integer(out, "unixUs", (int64_t)now.tv_sec * 1000000 + now.tv_nsec / 1000);
	bool is_known = sched_getaffinity(0, sizeof allowed, &allowed) == 0;
	out_integer(out, "processors", is_known ? CPU_COUNT(&allowed) : CPU_SETSIZE);
	scan("/proc/loadavg", "%lf", &load);
	out_number(out, "load", load);
	/* Pressure stall information (Documentation/accounting/psi.rst). */
	if (scan("/proc/pressure/cpu", "some %*s %*s %*s total=%" SCNu64, &waited_us) == 1) {
		out_unsigned(out, "waitedUs", waited_us);
	} else {
		out_null(out, "waitedUs");
	}
	struct ticks ticks = machine_ticks();
	out_unsigned(out, "busyTicks", ticks.busy);
	out_unsigned(out, "idleTicks", ticks.idle);
	out_unsigned(out, "stallUs", lifeline_stall() / NANOS_PER_US);
	out_unsigned(out, "pausedUs", overload_paused_us());
}
