// Package volumes is a block store on one machine. Its volumes share blocks by copy on write, and can
// be saved and rolled back.
//
// The bug: a machine that starts from a snapshot counts the references to its blocks again, and leaves
// out the images that undo a rollback. It then frees a block that only such an image has. That takes
// create, save, write, rollback and snapshot, and a restart.
//
// The shape: a sequence of calls, and then a restart.
package volumes
