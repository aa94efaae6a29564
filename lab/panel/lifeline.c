#include "lifeline.h"

#include "cgroup.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#define LAUNCHER "rp-run"
#define LOOK_MS 250
#define LOOK (LOOK_MS * 1000 * NANOS_PER_US)

/* Long enough for a client that asks twice a second. */
#define STALL_KEPT (2 * NANOS_PER_SECOND)

/* Docker completes the start of a container that the owner asked for just before it died, so one search is not enough. */
#define SEARCHES 4

/* A descriptor still means the same process when its number has been given to another. */
struct guarded {
	pid_t pid;
	int pid_fd;
	struct guarded *next;
};

static const char *lab_name;
static atomic_bool stays;
static _Atomic nanos stall;
static _Atomic nanos stalled_at;
static _Atomic nanos looked_at;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct guarded *guarded;

static bool send_signal(int pid_fd, int number)
{
	return syscall(SYS_pidfd_send_signal, pid_fd, number, NULL, 0) == 0;
}

static void end_process(pid_t pid, int pid_fd)
{
	if (send_signal(pid_fd, SIGKILL)) {
		cgroup_thaw(pid);
	}
}

static bool file_holds(pid_t pid, const char *name, const char *bytes, size_t length)
{
	char path[48];
	char found[128];
	snprintf(path, sizeof path, "/proc/%d/%s", pid, name);
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		return false;
	}
	bool is_same = read(fd, found, sizeof found) == (ssize_t)length && memcmp(found, bytes, length) == 0;
	close(fd);
	return is_same;
}

/* The name comes first because reading the arguments of a process that hangs would hang too. */
bool lifeline_is_device(pid_t pid)
{
	char words[sizeof LAUNCHER + LAB_NAME_BYTES];
	int length = snprintf(words, sizeof words, "%s%c%s", LAUNCHER, 0, lab_name);
	return file_holds(pid, "comm", LAUNCHER "\n", sizeof LAUNCHER) &&
		file_holds(pid, "cmdline", words, (size_t)length + 1);
}

static void end_devices(void)
{
	DIR *processes = opendir("/proc");
	if (!processes) {
		return;
	}
	for (struct dirent *entry; (entry = readdir(processes));) {
		pid_t pid = atoi(entry->d_name);
		int pid_fd = pid > 0 ? (int)syscall(SYS_pidfd_open, pid, 0) : -1;
		if (pid_fd >= 0) {
			if (lifeline_is_device(pid)) {
				end_process(pid, pid_fd);
			}
			close(pid_fd);
		}
	}
	closedir(processes);
}

static void end_lab(void)
{
	for (unsigned search = 0; search < SEARCHES; search++) {
		sleep(search > 0 ? 1 : 0);
		pthread_mutex_lock(&lock);
		for (struct guarded *one = guarded; one; one = one->next) {
			end_process(one->pid, one->pid_fd);
		}
		pthread_mutex_unlock(&lock);
		end_devices();
	}
	kill(getpid(), SIGTERM);
}

/* False when the input has ended. Whatever it holds is ignored. */
static bool watch_input(void)
{
	struct pollfd input = {.fd = stays ? -1 : STDIN_FILENO, .events = POLLIN};
	char ignored[256];
	looked_at = clock_monotonic();
	nanos due = looked_at + LOOK;
	int ready = poll(&input, 1, LOOK_MS);
	nanos now = clock_monotonic();
	/* Real-time processes leave others 50 ms of each second, so no single wait is long: late looks add up. */
	if (now > due + LOOK) {
		stall = (due - stalled_at < 2 * LOOK ? stall : 0) + now - due;
		stalled_at = now;
	}
	if (ready <= 0) {
		return true;
	}
	ssize_t got = read(STDIN_FILENO, ignored, sizeof ignored);
	return got > 0 || (got < 0 && (errno == EINTR || errno == EAGAIN));
}

static void *watch(void *unused)
{
	while (watch_input() || stays) {
	}
	end_lab();
	return unused;
}

bool lifeline_start(const char *lab)
{
	pthread_t thread;
	lab_name = lab;
	looked_at = clock_monotonic();
	errno = pthread_create(&thread, NULL, watch, NULL);
	return errno == 0 && pthread_detach(thread) == 0;
}

static void forget_dead(void)
{
	for (struct guarded **link = &guarded; *link;) {
		struct guarded *one = *link;
		if (poll(&(struct pollfd){.fd = one->pid_fd, .events = POLLIN}, 1, 0) > 0) {
			*link = one->next;
			close(one->pid_fd);
			free(one);
		} else {
			link = &one->next;
		}
	}
}

int lifeline_guard(pid_t pid)
{
	int pid_fd = (int)syscall(SYS_pidfd_open, pid, 0);
	struct guarded *one = pid_fd >= 0 && send_signal(pid_fd, 0) ? malloc(sizeof *one) : NULL;
	if (!one) {
		int refused = errno;
		if (pid_fd >= 0) {
			close(pid_fd);
		}
		return refused;
	}
	pthread_mutex_lock(&lock);
	forget_dead();
	*one = (struct guarded){.pid = pid, .pid_fd = pid_fd, .next = guarded};
	guarded = one;
	pthread_mutex_unlock(&lock);
	return 0;
}

void lifeline_stay(void)
{
	stays = true;
}

nanos lifeline_stall(void)
{
	return clock_monotonic() - stalled_at < STALL_KEPT ? stall : 0;
}

nanos lifeline_starvation(void)
{
	nanos due = looked_at + LOOK;
	nanos now = clock_monotonic();
	return lifeline_stall() + (now > due ? now - due : 0);
}
