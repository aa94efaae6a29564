#include "overload.h"

#include "lifeline.h"
#include "machine.h"
#include "realtime.h"

#include <dirent.h>
#include <errno.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOOK_US 500000

/* Beyond the stall after which a run counts as skewed anyway (src/engines/interface/busyness.ts). */
#define STARVED (1500 * 1000 * NANOS_PER_US)

/* The share of all processors from which real-time processes count as the cause. It is well below all, as it lacks interrupts. */
#define SHARE_PERCENT_MIN 60

/*
 * The lifeline's thread needs almost no time. So it can be served in the gaps that real-time processes leave, while Docker and the
 * lab's owner stand still. From this share on, others count as starved whatever that thread says. It is a chosen
 * share: on two processors, three labs with bulk traffic took 90 %, and one of them alone less than a third.
 */
#define CROWDING_PERCENT_MIN 75
#define CROWDING_LOOKS 3

/*
 * Counting all processes takes time from the relay, so it needs a sign: the lifeline's thread is this late, or the panel uses this
 * much of a processor on a full host. These limits are chosen too.
 */
#define LATE (250 * 1000 * NANOS_PER_US)
#define OWN_PERCENT_MIN 10
#define IDLE_PERCENT_MAX 10

/* With the two seconds until the next pause, ordinary processes get most of the time. */
#define PAUSE_SECONDS 5

#define DEVICES_MAX 1024
#define THREADS_MAX 16384

struct paused {
	pid_t thread;
	ino_t device;
};

/* A device's processes are those in the pid namespace of its first one. */
static ino_t devices[DEVICES_MAX];
static size_t device_count;

static struct paused paused[THREADS_MAX];
static size_t paused_count;

static nanos real_time_used;
static atomic_uint paused_seconds;

static void for_each_in(const char *folder, void (*visit)(pid_t))
{
	DIR *entries = opendir(folder);
	if (!entries) {
		return;
	}
	for (struct dirent *entry; (entry = readdir(entries));) {
		pid_t pid = atoi(entry->d_name);
		if (pid > 0) {
			visit(pid);
		}
	}
	closedir(entries);
}

/* 0: the thread has ended. */
static ino_t namespace_of(pid_t thread)
{
	char path[48];
	struct stat found;
	snprintf(path, sizeof path, "/proc/%d/ns/pid", thread);
	return stat(path, &found) == 0 ? found.st_ino : 0;
}

/* 0: the process has ended. */
static nanos time_used_by(pid_t pid)
{
	clockid_t clock;
	struct timespec used;
	bool is_known = clock_getcpuclockid(pid, &clock) == 0 && clock_gettime(clock, &used) == 0;
	return is_known ? (nanos)used.tv_sec * NANOS_PER_SECOND + (nanos)used.tv_nsec : 0;
}

static void add_time_used(pid_t pid)
{
	int policy = sched_getscheduler(pid);
	if (policy == SCHED_RR || policy == SCHED_FIFO) {
		real_time_used += time_used_by(pid);
	}
}

static nanos time_used(void)
{
	real_time_used = 0;
	for_each_in("/proc", add_time_used);
	return real_time_used;
}

/* All labs of the host count together. A host that is busy with ordinary work is no reason to pause. */
static bool real_time_takes(unsigned percent)
{
	cpu_set_t allowed;
	int processors = sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? CPU_COUNT(&allowed) : 1;
	nanos began = clock_monotonic();
	nanos before = time_used();
	usleep(LOOK_US);
	nanos after = time_used();
	nanos available = (nanos)processors * (clock_monotonic() - began);
	/* The sum falls when a process ends. */
	return after > before && 100 * (after - before) > percent * available;
}

static bool real_time_crowds_host(void)
{
	unsigned looks = 0;
	while (looks < CROWDING_LOOKS && real_time_takes(CROWDING_PERCENT_MIN)) {
		looks++;
	}
	return looks == CROWDING_LOOKS;
}

/* Sleeps for one look, and tells whether the panel worked on a full host meanwhile. */
static bool works_on_full_host(void)
{
	nanos own_before = time_used_by(getpid());
	struct ticks before = machine_ticks();
	usleep(LOOK_US);
	nanos own = time_used_by(getpid()) - own_before;
	struct ticks after = machine_ticks();
	uint64_t idle = after.idle - before.idle;
	return 100 * own > OWN_PERCENT_MIN * LOOK_US * NANOS_PER_US &&
		100 * idle < IDLE_PERCENT_MAX * (idle + after.busy - before.busy);
}

static void note_device(pid_t pid)
{
	if (device_count < DEVICES_MAX && lifeline_is_device(pid)) {
		devices[device_count++] = namespace_of(pid);
	}
}

static void make_ordinary(pid_t thread)
{
	sched_setscheduler(thread, SCHED_OTHER, &(struct sched_param){0});
}

static void pause_thread(pid_t thread)
{
	if (paused_count < THREADS_MAX && sched_getscheduler(thread) == SCHED_RR) {
		paused[paused_count++] = (struct paused){thread, namespace_of(thread)};
		make_ordinary(thread);
	}
}

/* A device's first process keeps its priority, so that a daemon which it starts during the pause inherits it. */
static void pause_process(pid_t pid)
{
	char threads[48];
	ino_t own = namespace_of(pid);
	snprintf(threads, sizeof threads, "/proc/%d/task", pid);
	for (size_t index = 0; own != 0 && index < device_count; index++) {
		if (devices[index] == own && !lifeline_is_device(pid)) {
			for_each_in(threads, pause_thread);
		}
	}
}

static void pause_lab(void)
{
	struct sched_param relay;
	sched_getparam(getpid(), &relay);
	device_count = paused_count = 0;
	for_each_in("/proc", note_device);
	for_each_in("/proc", pause_process);
	make_ordinary(getpid());
	for (unsigned second = 0; second < PAUSE_SECONDS; second++) {
		paused_seconds++;
		sleep(1);
	}
	sched_setscheduler(getpid(), SCHED_FIFO, &relay);
	for (struct paused *one = paused; one < paused + paused_count; one++) {
		/* The number of a thread that has ended may by now be another one's. */
		if (one->device != 0 && namespace_of(one->thread) == one->device) {
			realtime_lend(one->thread);
		}
	}
}

static void *watch(void *unused)
{
	/* Above the relay threads of all labs, which may be the ones that take the processors. */
	if (!realtime_enter_above_relay()) {
		return unused;
	}
	for (;;) {
		bool may_crowd = works_on_full_host() || lifeline_starvation() > LATE;
		if ((lifeline_starvation() > STARVED && real_time_takes(SHARE_PERCENT_MIN)) ||
			(may_crowd && real_time_crowds_host())) {
			pause_lab();
		}
	}
}

bool overload_start(void)
{
	pthread_t thread;
	errno = pthread_create(&thread, NULL, watch, NULL);
	return errno == 0 && pthread_detach(thread) == 0;
}

uint64_t overload_paused_us(void)
{
	return (uint64_t)paused_seconds * NANOS_PER_SECOND / NANOS_PER_US;
}
