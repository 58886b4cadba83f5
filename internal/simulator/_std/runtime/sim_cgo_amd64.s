#include "go_asm.h"
#include "go_tls.h"
#include "textflag.h"

// These functions switch between a real thread, on its system stack, and a simulated one.
// Both go on by a return instruction. No register needs saving: asmcgocall expects none to
// last, and a simulated thread stops only below crosscall2 or a signal frame, or when it is idle.

// CURRENT loads the simulated thread that runs, or 0. There has to be a g.
#define CURRENT(r) \
	get_tls(r) \
	MOVQ	g(r), r \
	MOVQ	g_m(r), r \
	MOVQ	(m_simDispatch+simDispatch_thread)(r), r

// simCEnter continues the thread in DI.
TEXT runtime·simCEnter(SB),NOSPLIT|NOFRAME,$0
	MOVQ	DI, BX
	MOVQ	SP, simCThread_hostSP(BX)
	MOVQ	BP, simCThread_hostBP(BX)
	RDFSBASEQ	AX
	MOVQ	AX, simCThread_hostTLS(BX)
	MOVQ	simCThread_tls(BX), AX
	WRFSBASEQ	AX
	MOVQ	simCThread_sp(BX), SP
	RET

// leave stops the thread in BX, with the reason in CX and the value in DX, and returns from simCEnter.
TEXT leave<>(SB),NOSPLIT|NOFRAME,$0
	MOVQ	SP, simCThread_sp(BX)
	MOVQ	CX, simCThread_why(BX)
	MOVQ	DX, simCThread_value(BX)
	MOVQ	simCThread_hostTLS(BX), AX
	WRFSBASEQ	AX
	MOVQ	simCThread_hostBP(BX), BP
	MOVQ	simCThread_hostSP(BX), SP
	RET

// simCCall calls the function of the thread in BX, which C preserves.
TEXT runtime·simCCall(SB),NOSPLIT|NOFRAME|TOPFRAME,$0
	MOVQ	simCThread_arg(BX), DI
	MOVQ	simCThread_fn(BX), AX
	CALL	AX
	MOVQ	AX, DX
	MOVQ	$const_simCReturned, CX
	JMP	leave<>(SB)

// simCIdle is the start routine of a thread for calls from Go. It never returns.
TEXT runtime·simCIdle(SB),NOSPLIT|NOFRAME,$0
	CURRENT(BX)
	MOVQ	$const_simCReturned, CX
	JMP	leave<>(SB)

// simCTrap is the handler of SIGSYS. DX has the ucontext.
TEXT runtime·simCTrap(SB),NOSPLIT|NOFRAME|TOPFRAME,$0
	get_tls(CX)
	CMPQ	g(CX), $0
	JEQ	other
	CURRENT(BX)
	TESTQ	BX, BX
	JZ	other
	MOVQ	$const_simCTrapped, CX
	JMP	leave<>(SB)
other:
	JMP	runtime·cgoSigtramp(SB)

// simCCallback has Go called for a simulated thread, with the arguments of cgocallback at DX.
// On a real thread it only returns 0 in BX.
TEXT runtime·simCCallback(SB),NOSPLIT|NOFRAME,$0
	get_tls(CX)
	MOVQ	g(CX), BX
	TESTQ	BX, BX
	JZ	real
	CURRENT(BX)
	TESTQ	BX, BX
	JZ	real
	MOVQ	$const_simCCalledBack, CX
	JMP	leave<>(SB)
real:
	RET

// simCSignal is the real handler of the signals that C handles.
TEXT runtime·simCSignal(SB),NOSPLIT|NOFRAME,$0
	ORL	$const_simForC, DI
	JMP	runtime·sigtramp(SB)

// func simHostTLS() uintptr
TEXT runtime·simHostTLS(SB),NOSPLIT,$0-8
	RDFSBASEQ	AX
	MOVQ	AX, ret+0(FP)
	RET
