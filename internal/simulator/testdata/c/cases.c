#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>
#include "_cgo_export.h"

// The cases return the line at which something is wrong, or 0.
#define CHECK(x) if (!(x)) return __LINE__

long long now(void) {
	struct timespec t;
	clock_gettime(CLOCK_REALTIME, &t);
	return t.tv_sec * 1000000000LL + t.tv_nsec;
}

static struct timespec in(long long ns) {
	ns += now();
	return (struct timespec){ns / 1000000000, ns % 1000000000};
}

int files(char *name) {
	FILE *f = fopen(name, "w+");
	CHECK(f && fprintf(f, "%8d", 42) == 8 && fflush(f) == 0 && fsync(fileno(f)) == 0);
	struct flock lock = {.l_type = F_WRLCK};
	CHECK(fcntl(fileno(f), F_SETLKW, &lock) == 0);
	struct stat st;
	CHECK(fstat(fileno(f), &st) == 0 && st.st_size == 8 && labs(st.st_mtime - time(0)) < 2);
	char *p = mmap(0, 8, PROT_READ | PROT_WRITE, MAP_SHARED, fileno(f), 0);
	CHECK(p != MAP_FAILED);
	memcpy(p, "mapped", 6);
	CHECK(msync(p, 8, MS_SYNC) == 0 && munmap(p, 8) == 0 && fclose(f) == 0);
	CHECK(open("/no/such/file", O_RDONLY) == -1 && errno == ENOENT);
	return 0;
}

// sleeps waits for five times ms, in different ways.
int sleeps(int ms) {
	struct timeval tv = {ms / 1000, ms % 1000 * 1000};
	CHECK(select(0, 0, 0, 0, &tv) == 0 && tv.tv_sec == 0 && tv.tv_usec == 0);
	CHECK(usleep(ms * 1000) == 0 && poll(0, 0, ms) == 0);
	struct timespec until = in(ms * 1000000LL);
	CHECK(clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &until, 0) == 0);
	pthread_mutex_t mu = PTHREAD_MUTEX_INITIALIZER;
	pthread_cond_t never = PTHREAD_COND_INITIALIZER;
	until = in(ms * 1000000LL);
	pthread_mutex_lock(&mu);
	CHECK(pthread_cond_timedwait(&never, &mu, &until) == ETIMEDOUT);
	CHECK(gettimeofday(&tv, 0) == 0 && labs(tv.tv_sec - until.tv_sec) < 2 && labs(time(0) - until.tv_sec) < 2);
	return 0;
}

// echo sends three bytes to a port, and expects each back: after select, poll and epoll.
int echo(int port) {
	struct sockaddr_in to = {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}};
	int fd = socket(AF_INET, SOCK_STREAM, 0), ep = epoll_create1(0);
	CHECK(fd >= 0 && fd < FD_SETSIZE && connect(fd, (struct sockaddr *)&to, sizeof to) == 0);
	char c;
	fd_set set;
	FD_ZERO(&set);
	FD_SET(fd, &set);
	CHECK(write(fd, "a", 1) == 1 && select(fd + 1, &set, 0, 0, 0) == 1 && FD_ISSET(fd, &set) && read(fd, &c, 1) == 1 && c == 'a');
	CHECK(select(fd + 1, &set, 0, 0, &(struct timeval){0, 1000}) == 0 && !FD_ISSET(fd, &set));
	struct pollfd p = {fd, POLLIN};
	CHECK(send(fd, "b", 1, MSG_NOSIGNAL) == 1 && poll(&p, 1, -1) == 1 && p.fd == fd && recv(fd, &c, 1, 0) == 1 && c == 'b');
	struct epoll_event e = {EPOLLIN, {.fd = fd}};
	CHECK(epoll_ctl(ep, EPOLL_CTL_ADD, fd, &e) == 0 && write(fd, "c", 1) == 1 && epoll_wait(ep, &e, 1, -1) == 1);
	struct stat st;
	CHECK(read(e.data.fd, &c, 1) == 1 && c == 'c' && fstat(fd, &st) == 0 && S_ISSOCK(st.st_mode));
	CHECK(close(ep) == 0 && close(fd) == 0 && close(fd) == -1 && errno == EBADF);
	int ends[2];
	CHECK(pipe(ends) == 0 && ends[1] < FD_SETSIZE && close(ends[1]) == 0 && read(ends[0], &c, 1) == 0 && close(ends[0]) == 0);
	return 0;
}

static pthread_mutex_t recursive = PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;
static int inside;

// exclude sleeps with a lock, and calls Go, which calls it again.
int exclude(int depth) {
	CHECK(pthread_mutex_lock(&recursive) == 0 && inside++ == depth);
	usleep(100);
	int line = depth < 2 ? again(depth + 1) : 0;
	inside--;
	CHECK(pthread_mutex_unlock(&recursive) == 0);
	return line;
}

static __thread long own;

long swapOwn(long value) {
	long old = own;
	own = value;
	return old;
}

static void *work(void *number) {
	swapOwn((long)number);
	long line = exclude(0);
	sched_yield();
	worked(own);
	return (void *)line;
}

int threads(void) {
	pthread_t t[4];
	for (long i = 0; i < 4; i++) CHECK(pthread_create(&t[i], 0, work, (void *)i) == 0);
	for (int i = 0; i < 4; i++) {
		void *line;
		CHECK(pthread_join(t[i], &line) == 0 && line == 0);
	}
	return 0;
}

int names(void) {
	struct addrinfo *found;
	struct ifaddrs *interfaces;
	CHECK(getaddrinfo("localhost", "80", 0, &found) == 0 && getifaddrs(&interfaces) == 0);
	CHECK(strcmp(interfaces->ifa_name, "lo") == 0);
	return 0;
}

static void *hold(void *mu) { return (void *)(long)pthread_mutex_lock(mu); }

// introspects does what libraries do to learn of their threads and memory.
int introspects(void) {
	pthread_attr_t attr;
	char *stack;
	size_t size;
	CHECK(pthread_getattr_np(pthread_self(), &attr) == 0 && pthread_attr_getstack(&attr, (void **)&stack, &size) == 0);
	CHECK(stack < (char *)&size && (char *)&size < stack + size);
	int ends[2];
	void *volatile nowhere = (void *)8;
	CHECK(pipe(ends) == 0 && write(ends[1], nowhere, 1) == -1 && errno == EFAULT);
	pthread_mutexattr_t robust;
	pthread_mutex_t mu;
	pthread_t t;
	CHECK(pthread_mutexattr_init(&robust) == 0 && pthread_mutexattr_setrobust(&robust, PTHREAD_MUTEX_ROBUST) == 0);
	CHECK(pthread_mutex_init(&mu, &robust) == 0 && pthread_create(&t, 0, hold, &mu) == 0 && pthread_join(t, 0) == 0);
	CHECK(pthread_mutex_lock(&mu) == EOWNERDEAD && pthread_mutex_consistent(&mu) == 0 && pthread_mutex_unlock(&mu) == 0);
	return 0;
}

void panics(void) { fail(); }

// chance prints what differs between two runs on Linux.
void chance(void) {
	unsigned a, b;
	FILE *f = fopen("/dev/urandom", "r");
	if (getrandom(&a, sizeof a, 0) < 0 || fread(&b, sizeof b, 1, f) != 1) abort();
	void *large = realloc(malloc(1 << 20), 100 << 20);
	printf("chance: %x %x %p %p %p %lld %d %d\n", a, b, malloc(8), large, &a, now(), getpid(), sched_getcpu());
	fflush(stdout);
}

void crash(void) { *(volatile int *)8 = 0; }
