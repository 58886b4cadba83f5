#define _GNU_SOURCE
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

// The cases return the line at which something is wrong, or 0.
#define CHECK(x) if (!(x)) return __LINE__

static int blocked(int sig) {
	sigset_t set;
	pthread_sigmask(SIG_BLOCK, 0, &set);
	return sigismember(&set, sig);
}

static char *newPage(void) { return mmap(0, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0); }

static struct sigaction ofGo;
static __thread char *volatile lazy;       // a page that the handler makes writable
static __thread sigjmp_buf *volatile back; // where it jumps to
static __thread volatile int blockedAll;

static void onFault(int sig, siginfo_t *info, void *context) {
	if (back) siglongjmp(*back, 1);
	if (!lazy || info->si_addr != lazy) {
		ofGo.sa_sigaction(sig, info, context);
		return;
	}
	blockedAll = blocked(SIGSEGV) && blocked(SIGUSR1);
	usleep(1000);
	mprotect(info->si_addr, 4096, PROT_READ | PROT_WRITE);
}

void handleFaults(void) {
	struct sigaction action = {.sa_sigaction = onFault, .sa_flags = SA_SIGINFO | SA_ONSTACK};
	sigfillset(&action.sa_mask);
	sigaction(SIGSEGV, &action, &ofGo);
}

void restoreFaults(void) { sigaction(SIGSEGV, &ofGo, 0); }

// unprotects has a handler that blocks all signals, sleeps and returns.
int unprotects(void) {
	struct sigaction now;
	CHECK(sigaction(SIGSEGV, 0, &now) == 0 && now.sa_sigaction == onFault);
	for (volatile int i = 0; i < 3; i++) {
		double inRegister = i + 0.5;
		char *page = lazy = newPage();
		__asm__ volatile("movb $7, (%1)" : "+x"(inRegister) : "r"(page) : "memory");
		CHECK(*page == 7 && inRegister == i + 0.5 && blockedAll && !blocked(SIGSEGV) && !blocked(SIGUSR1));
	}
	lazy = 0;
	return 0;
}

// faults reports whether a function faults. The handler jumps out.
static int faults(void (*f)(void)) {
	sigjmp_buf here;
	int jumped = sigsetjmp(here, 1);
	if (!jumped) {
		back = &here;
		f();
	}
	back = 0;
	return jumped;
}

static void touch(void) { *(volatile char *)newPage() = 1; }

int jumps(void) {
	for (int i = 0; i < 3; i++) CHECK(faults(touch) && !blocked(SIGSEGV));
	return 0;
}

// descend calls itself until the stack is full.
static void descend(void) {
	void (*volatile again)(void) = descend;
	again();
	again = 0;
}

static void *overflow(void *unused) {
	stack_t stack = {.ss_sp = malloc(1 << 16), .ss_size = 1 << 16}, old;
	int ok = sigaltstack(&stack, &old) == 0 && old.ss_flags == SS_DISABLE;
	ok = ok && sigaltstack(0, &old) == 0 && old.ss_sp == stack.ss_sp && old.ss_flags == 0;
	return (void *)(long)(ok && faults(descend) && faults(descend));
}

// overflows has a thread with a signal stack fill its own stack.
int overflows(void) {
	pthread_attr_t small;
	pthread_t t;
	void *ok;
	CHECK(pthread_attr_init(&small) == 0 && pthread_attr_setstacksize(&small, 1 << 17) == 0);
	CHECK(pthread_create(&t, &small, overflow, 0) == 0 && pthread_join(t, &ok) == 0 && ok);
	return 0;
}

// faultTwice faults while SIGSEGV is blocked, as the jump out of the handler leaves it.
void faultTwice(void) {
	sigjmp_buf here;
	handleFaults();
	back = &here;
	sigsetjmp(here, 0);
	touch();
}

static int ends[2];
static __thread volatile int raised;

static void onRaise(int sig, siginfo_t *info, void *context) {
	if (back) siglongjmp(*back, 1);
	raised += info->si_signo == sig && info->si_pid == getpid() && blocked(sig) && write(ends[1], "x", 1) == 1;
}

// raises sends signals to its own thread.
int raises(void) {
	struct sigaction action = {.sa_sigaction = onRaise, .sa_flags = SA_SIGINFO}, old, oldAbort;
	CHECK(pipe(ends) == 0 && sigaction(SIGUSR1, &action, &old) == 0);
	char c;
	raised = 0;
	CHECK(raise(SIGUSR1) == 0 && raised == 1 && read(ends[0], &c, 1) == 1 && !blocked(SIGUSR1));

	sigset_t set;
	sigemptyset(&set);
	sigaddset(&set, SIGUSR1);
	CHECK(pthread_sigmask(SIG_BLOCK, &set, 0) == 0 && raise(SIGUSR1) == 0 && raise(SIGUSR1) == 0 && raised == 1);
	CHECK(pthread_sigmask(SIG_UNBLOCK, &set, 0) == 0 && raised == 2);

	CHECK(sigaction(SIGABRT, &action, &oldAbort) == 0 && faults(abort) && sigaction(SIGABRT, &oldAbort, 0) == 0);

	action.sa_flags |= SA_RESETHAND;
	CHECK(sigaction(SIGUSR1, &action, 0) == 0 && raise(SIGUSR1) == 0 && raised == 3);
	CHECK(sigaction(SIGUSR1, &old, &action) == 0 && action.sa_handler == SIG_DFL);
	return 0;
}

// A file that is mapped beyond its end raises SIGBUS, and the handler makes it longer.
static int shortFile;

static void onBusError(int sig) {
	if (ftruncate(shortFile, 4096) != 0) abort();
}

__attribute__((constructor)) static void beforeGo(void) { signal(SIGBUS, onBusError); }

// early has Go forward a fault to a handler that is older than its own.
int early(void) {
	CHECK((shortFile = memfd_create("short", 0)) >= 0);
	volatile char *p = mmap(0, 4096, PROT_READ, MAP_SHARED, shortFile, 0);
	CHECK(p != MAP_FAILED && *p == 0 && lseek(shortFile, 0, SEEK_END) == 4096 && !blocked(SIGBUS));
	return 0;
}
