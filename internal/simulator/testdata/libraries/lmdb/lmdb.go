// Package lmdb tests LMDB, as the shared library of the host.
package lmdb

/*
#cgo LDFLAGS: -llmdb
#include <lmdb.h>

static int put(MDB_txn *txn, MDB_dbi db, size_t row, char *value, size_t size) {
	return mdb_put(txn, db, &(MDB_val){sizeof row, &row}, &(MDB_val){size, value}, MDB_NOOVERWRITE);
}

// count walks all rows. They are numbered from 1, and begin with the name of the machine.
static int count(MDB_txn *txn, MDB_dbi db, char name, size_t *rows) {
	MDB_cursor *c;
	MDB_val key, value;
	int err = mdb_cursor_open(txn, db, &c);
	while (!err && !(err = mdb_cursor_get(c, &key, &value, MDB_NEXT))) {
		if (*(size_t *)key.mv_data != ++*rows || *(char *)value.mv_data != name) err = MDB_CORRUPTED;
	}
	mdb_cursor_close(c);
	return err == MDB_NOTFOUND ? 0 : err;
}
*/
import "C"

import (
	"errors"
	"log"
	"os"
	"runtime"
	"strings"
	"time"

	"libraries/commits"
)

// Flags of an environment.
const (
	writeMap   = C.MDB_WRITEMAP
	noMetaSync = C.MDB_NOMETASYNC
)

func check(err C.int) {
	if err != 0 {
		log.Fatal(C.GoString(C.mdb_strerror(err)))
	}
}

// serve checks the database, and then adds rows for ever. Two writers compete for its lock.
func serve(name string, flags int) {
	if _, err := os.Stat("db"); err != nil {
		create()
	}
	env := open("db", flags)
	var rows C.size_t
	transact(env, func(txn *C.MDB_txn, db C.MDB_dbi) { check(C.count(txn, db, C.char(name[0]), &rows)) })
	value, committed := C.CString(strings.Repeat(name, 300)), make(chan int)
	for range 2 {
		go func() {
			for {
				time.Sleep(100 * time.Millisecond)
				var row C.size_t
				transact(env, func(txn *C.MDB_txn, db C.MDB_dbi) {
					rows++
					row = rows
					check(C.put(txn, db, row, value, 300))
				})
				committed <- int(row)
			}
		}()
	}
	for most := int(rows); ; most = max(most, <-committed) {
		commits.Say(most)
	}
}

func open(dir string, flags int) (env *C.MDB_env) {
	check(C.mdb_env_create(&env))
	check(C.mdb_env_set_mapsize(env, 64<<20))
	check(C.mdb_env_open(env, C.CString(dir), C.uint(flags), 0o666))
	return env
}

// create makes the database under another name. A power failure can tear the first write of
// mdb_env_open, and the next one then fails with MDB_INVALID.
func create() {
	err := errors.Join(os.RemoveAll("new"), os.Mkdir("new", 0o777))
	env := open("new", 0)
	check(C.mdb_env_sync(env, 1))
	C.mdb_env_close(env)
	if err := errors.Join(err, os.Rename("new", "db")); err != nil {
		log.Fatal(err)
	}
}

func transact(env *C.MDB_env, do func(*C.MDB_txn, C.MDB_dbi)) {
	runtime.LockOSThread() // the lock of writers belongs to a thread
	defer runtime.UnlockOSThread()
	var txn *C.MDB_txn
	var db C.MDB_dbi
	check(C.mdb_txn_begin(env, nil, 0, &txn))
	check(C.mdb_dbi_open(txn, nil, C.MDB_INTEGERKEY, &db))
	do(txn, db)
	check(C.mdb_txn_commit(txn))
}
