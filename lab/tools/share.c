/*
 * rp-share.so, preloaded into daemons that have real-time scheduling: it makes them ordinary processes while they take too much of
 * the host, until they have calmed down. Otherwise every process without real time would stand still: Ceph, other labs, and the
 * one that watches them and ends their traffic.
 *
 *   RP_REAL_TIME_PERCENT   corosync's share of a processor. Members that disagree answer each other's JOINs without a pause, and
 *                          on servers each has its own cores for that.
 *   RP_REAL_TIME_YIELDS    for Open vSwitch, which may need a whole processor to forward frames in time. It keeps its real time
 *                          until an ordinary thread starves, and says so on its standard error.
 */
#include <dirent.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define LOOK_US 100000

/* So much of what it has not used is kept for a burst, such as a start or a new membership. */
#define SAVED_US_MAX 200000

/* An ordinary thread that sleeps all the time is woken within tens of milliseconds, even on a host with a load of 40. */
#define STARVED_US 400000

/* corosync locks its memory, stacks included. */
#define STACK_BYTES 262144

static int64_t earned_us;

/* The ordinary thread, or 0, and whether it has run since the last look. */
static _Atomic pid_t canary;
static atomic_bool has_canary_run;

static int64_t used_us(void)
{
	struct timespec time;
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
	return time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

/* The caller keeps its own scheduling, or it would be late when it is needed. */
static void schedule_others(int policy, const struct sched_param *parameters)
{
	DIR *threads = opendir("/proc/self/task");
	if (threads == NULL) {
		return;
	}
	for (struct dirent *entry; (entry = readdir(threads)) != NULL;) {
		pid_t thread = atoi(entry->d_name);
		if (thread > 0 && thread != gettid() && thread != canary) {
			sched_setscheduler(thread, policy, parameters);
		}
	}
	closedir(threads);
}

static void *run_canary(void *unused)
{
	canary = gettid();
	sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){0});
	for (;;) {
		usleep(LOOK_US);
		has_canary_run = true;
	}
	return unused;
}

static void *watch(void *unused)
{
	struct sched_param lent;
	sched_getparam(0, &lent);
	bool is_prompt = true;
	/* Counted in looks, because a frozen container stops both threads for any length of time. */
	int64_t starved_us = 0;
	for (int64_t saved_us = SAVED_US_MAX, before_us = used_us();;) {
		usleep(LOOK_US);
		int64_t now_us = used_us();
		saved_us += earned_us - (now_us - before_us);
		saved_us = saved_us < 0 ? 0 : saved_us > SAVED_US_MAX ? SAVED_US_MAX : saved_us;
		before_us = now_us;
		starved_us = canary == 0 || atomic_exchange(&has_canary_run, false) ? 0 : starved_us + LOOK_US;
		if (canary != 0) {
			saved_us = starved_us >= STARVED_US ? 0 : is_prompt ? SAVED_US_MAX : saved_us;
		}
		if (saved_us == (is_prompt ? 0 : SAVED_US_MAX)) {
			is_prompt = !is_prompt;
			schedule_others(is_prompt ? SCHED_RR : SCHED_OTHER, is_prompt ? &lent : &(struct sched_param){0});
			if (!is_prompt && canary != 0) {
				fputs("rp-share: gave up real time\n", stderr);
			}
		}
	}
	return unused;
}

static void start_thread(void *(*run)(void *))
{
	pthread_attr_t attributes;
	pthread_attr_init(&attributes);
	pthread_attr_setstacksize(&attributes, STACK_BYTES);
	/* Signals are for the daemon's own threads. */
	sigset_t all, before;
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	pthread_t thread;
	pthread_create(&thread, &attributes, run, NULL);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
}

__attribute__((constructor)) static void start(void)
{
	const char *percent = getenv("RP_REAL_TIME_PERCENT");
	bool yields = getenv("RP_REAL_TIME_YIELDS") != NULL;
	if ((percent == NULL && !yields) || sched_getscheduler(0) != SCHED_RR) {
		return;
	}
	earned_us = percent == NULL ? LOOK_US : atoll(percent) * LOOK_US / 100;
	if (yields) {
		start_thread(run_canary);
	}
	start_thread(watch);
}
