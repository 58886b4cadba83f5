#include <malloc.h>

// x_cgo_sim_arenas gives each thread a malloc arena of its own. Otherwise glibc shares them
// beyond a number that depends on the host's processors, and simulated threads would allocate
// at the random addresses of real ones.
void
x_cgo_sim_arenas(void *unused)
{
#ifdef M_ARENA_MAX
	mallopt(M_ARENA_MAX, 1<<20);
#endif
}

// x_cgo_sim_restorer is where a signal handler returns to. It calls rt_sigreturn, with the stack
// as it is. Only amd64 simulates C.
__asm__(
	".pushsection .text\n"
	".globl x_cgo_sim_restorer\n"
	".type x_cgo_sim_restorer, %function\n"
	"x_cgo_sim_restorer:\n"
#ifdef __x86_64__
	"	movq $15, %rax\n"
	"	syscall\n"
#endif
	"	nop\n"
	".size x_cgo_sim_restorer, . - x_cgo_sim_restorer\n"
	".popsection\n"
);
