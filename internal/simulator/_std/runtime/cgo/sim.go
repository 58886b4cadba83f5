package cgo

import _ "unsafe"

//go:cgo_import_static x_cgo_sim_arenas
//go:linkname x_cgo_sim_arenas x_cgo_sim_arenas
//go:linkname _cgo_sim_arenas _cgo_sim_arenas
var x_cgo_sim_arenas byte
var _cgo_sim_arenas = &x_cgo_sim_arenas

//go:cgo_import_static x_cgo_sim_restorer
//go:linkname x_cgo_sim_restorer x_cgo_sim_restorer
//go:linkname _cgo_sim_restorer _cgo_sim_restorer
var x_cgo_sim_restorer byte
var _cgo_sim_restorer = &x_cgo_sim_restorer
