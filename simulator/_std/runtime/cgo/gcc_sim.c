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
