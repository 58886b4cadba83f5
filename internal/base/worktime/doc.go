// Package worktime measures how long processes have worked, so that a limit means the same on a busy
// host as on an idle one.
//
// A [Clock] counts the CPU time of processes, and real time only while none of them can run. The time in
// which they wait for a core does not count. On other systems than Linux it counts real time.
//
// CPU time counts at most as much as real time. A wait for a disk counts a tenth, because the disk may be busy with
// other programs.
package worktime
