package escape

import (
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// This file sorts the functions of the standard library that take a value of any type, a reflect.Value or a type
// argument. One that is on no list counts as a setter, and TestEveryStandardFunctionIsListed names it.

// standardMaySet is maySet for a function of the standard library.
func standardMaySet(fn *types.Func, receivers, args []argument, named access) bool {
	given := unreachable
	for i, arg := range args {
		if isOpaque(fn.Signature().Params().At(i).Type()) {
			given = max(given, arg.hidden)
			if lastSetters.has(fn) {
				given = arg.hidden
			}
		}
	}
	for _, receiver := range receivers {
		if t := receiver.Type(); isOfReflect(t) && t.String() == "reflect.Value" {
			given = max(given, receiver.hidden)
		}
	}
	switch given = max(given, named); {
	case given == unreachable || harmless.has(fn):
		return false
	case given == byUnsafe:
		return unsafeSetters.has(fn)
	}
	return true
}

// A table has the names of functions by import path, separated by white space. A method is named like Decoder.Decode.
type table map[string]string

func (t table) lists(path, name string) bool { return slices.Contains(strings.Fields(t[path]), name) }

func (t table) has(fn *types.Func) bool {
	name := fn.Name()
	if receiver := fn.Signature().Recv(); receiver != nil {
		if named, ok := gocode.Indirect(receiver.Type()).(*types.Named); ok {
			name = named.Obj().Name() + "." + name
		}
	}
	return t.lists(fn.Pkg().Path(), name)
}

// setters may set the exported fields in what they are given. After gob.Register, a decoder makes such values.
var setters = table{
	"database/sql":        `ConvertAssign Row.Scan Rows.Scan`,
	"database/sql/driver": `RowsColumnScanner.ScanColumn`,
	"encoding/asn1":       `Unmarshal UnmarshalWithParams`,
	"encoding/binary":     `Decode Read`,
	"encoding/gob":        `Decoder.Decode Decoder.DecodeValue Register RegisterName`,
	"encoding/json":       `Decoder.Decode Unmarshal`,
	"encoding/json/v2":    `Unmarshal UnmarshalDecode UnmarshalRead`,
	"encoding/xml":        `Decoder.Decode Decoder.DecodeElement Unmarshal`,
	"net/rpc":             `ClientCodec.ReadResponseBody ServerCodec.ReadRequestBody`,
	"reflect": `Copy Swapper Value.Bytes Value.Clear Value.Convert Value.Grow Value.Set Value.SetBool Value.SetBytes
		Value.SetCap Value.SetComplex Value.SetFloat Value.SetInt Value.SetIterKey Value.SetIterValue Value.SetLen
		Value.SetMapIndex Value.SetPointer Value.SetString Value.SetUint Value.SetZero`,
	"testing/quick": `Check CheckEqual Value`,
}

// lastSetters fill only the last value that they are given.
var lastSetters = table{
	"net/rpc": `Client.Call Client.Go`,
}

// unsafeSetters give a way to set any field.
var unsafeSetters = table{
	"reflect": `NewAt SliceAt Value.InterfaceData Value.Pointer Value.UnsafeAddr Value.UnsafePointer`,
}

// harmless only read, keep or copy whole what they are given, or call its methods. That holds for the Scan functions
// of fmt too, which cannot fill a struct.
var harmless = table{
	"arena":          `Clone MakeSlice New`,
	"cmp":            `Compare Less Or`,
	"container/heap": `Interface.Push Push`,
	"container/list": `List.InsertAfter List.InsertBefore List.PushBack List.PushFront`,
	"context":        `Context.Value WithValue`,
	"crypto/hkdf":    `Expand Extract Key`,
	"crypto/pbkdf2":  `Key`,
	"crypto/x509":    `Certificate.CreateCRL CreateCertificate CreateCertificateRequest MarshalPKCS8PrivateKey MarshalPKIXPublicKey`,
	"database/sql": `Conn.ExecContext Conn.QueryContext Conn.QueryRowContext DB.Exec DB.ExecContext DB.Query DB.QueryContext
		DB.QueryRow DB.QueryRowContext Named Null.Scan Null.Value NullBool.Scan NullByte.Scan NullFloat64.Scan
		NullInt16.Scan NullInt32.Scan NullInt64.Scan NullString.Scan NullTime.Scan Scanner.Scan Stmt.Exec
		Stmt.ExecContext Stmt.Query Stmt.QueryContext Stmt.QueryRow Stmt.QueryRowContext Tx.Exec Tx.ExecContext
		Tx.Query Tx.QueryContext Tx.QueryRow Tx.QueryRowContext`,
	"database/sql/driver":    `IsScanValue IsValue NotNull.ConvertValue Null.ConvertValue ValueConverter.ConvertValue`,
	"encoding/asn1":          `Marshal MarshalWithParams`,
	"encoding/binary":        `Append Encode Size Write`,
	"encoding/gob":           `Encoder.Encode Encoder.EncodeValue`,
	"encoding/json":          `Encoder.Encode Marshal MarshalIndent`,
	"encoding/json/jsontext": `AppendFormat AppendQuote AppendUnquote`,
	"encoding/json/v2":       `GetOption Marshal MarshalEncode MarshalFunc MarshalToFunc MarshalWrite UnmarshalFromFunc UnmarshalFunc`,
	"encoding/xml":           `Encoder.Encode Encoder.EncodeElement Marshal MarshalIndent`,
	"errors":                 `As AsType`,
	"fmt": `Append Appendf Appendln Errorf Fprint Fprintf Fprintln Fscan Fscanf Fscanln Print Printf Println Scan Scanf
		Scanln Sprint Sprintf Sprintln Sscan Sscanf Sscanln`,
	"go/ast":        `Fprint NotNilFilter Print`,
	"go/constant":   `Make`,
	"go/doc":        `NewFromFiles`,
	"go/format":     `Node`,
	"go/parser":     `ParseExprFrom ParseFile`,
	"go/printer":    `Config.Fprint Fprint`,
	"hash/maphash":  `Comparable ComparableHasher.Equal ComparableHasher.Hash WriteComparable`,
	"html/template": `HTMLEscaper IsTrue JSEscaper Template.Execute Template.ExecuteTemplate URLQueryEscaper`,
	"iter":          `Pull Pull2`,
	"log": `Fatal Fatalf Fatalln Logger.Fatal Logger.Fatalf Logger.Fatalln Logger.Panic Logger.Panicf Logger.Panicln
		Logger.Print Logger.Printf Logger.Println Panic Panicf Panicln Print Printf Println`,
	"log/slog": `Any AnyValue Debug DebugContext Error ErrorContext Group Info InfoContext Log Logger.Debug Logger.DebugContext
		Logger.Error Logger.ErrorContext Logger.Info Logger.InfoContext Logger.Log Logger.Warn Logger.WarnContext
		Logger.With Record.Add Warn WarnContext With`,
	"maps":          `All Clone Collect Copy DeleteFunc Equal EqualFunc Insert Keys Values`,
	"math/rand/v2":  `N Rand.N`,
	"net/rpc":       `ClientCodec.WriteRequest Register RegisterName Server.Register Server.RegisterName ServerCodec.WriteResponse`,
	"net/textproto": `Conn.Cmd Writer.PrintfLine`,
	"reflect": `Append AppendSlice ArenaNew ArrayOf ChanOf DeepEqual FuncOf Indirect MakeChan MakeFunc MakeMap MakeMapWithSize
		MakeSlice MapIter.Key MapIter.Next MapIter.Reset MapIter.Value MapOf New PointerTo PtrTo SliceOf
		Type.AssignableTo Type.ConvertibleTo Type.Implements TypeAssert TypeFor TypeOf Value.Addr Value.Bool
		Value.Call Value.CallSlice Value.CanAddr Value.CanComplex Value.CanConvert Value.CanFloat Value.CanInt
		Value.CanInterface Value.CanSet Value.CanUint Value.Cap Value.Close Value.Comparable Value.Complex Value.Elem
		Value.Equal Value.Field Value.FieldByIndex Value.FieldByIndexErr Value.FieldByName Value.FieldByNameFunc
		Value.Fields Value.Float Value.Index Value.Int Value.Interface Value.IsNil Value.IsValid Value.IsZero
		Value.Kind Value.Len Value.MapIndex Value.MapKeys Value.MapRange Value.Method Value.MethodByName Value.Methods
		Value.NumField Value.NumMethod Value.OverflowComplex Value.OverflowFloat Value.OverflowInt Value.OverflowUint
		Value.Recv Value.Send Value.Seq Value.Seq2 Value.Slice Value.Slice3 Value.String Value.TryRecv Value.TrySend
		Value.Type Value.Uint ValueOf VisibleFields Zero`,
	"runtime":       `AddCleanup KeepAlive Pinner.Pin SetFinalizer`,
	"runtime/cgo":   `NewHandle`,
	"runtime/pprof": `Profile.Add Profile.Remove`,
	"runtime/trace": `Logf`,
	"simd": `Float32sFromArch Float64sFromArch Int16sFromArch Int32sFromArch Int64sFromArch Int8sFromArch Mask16sFromArch
		Mask32sFromArch Mask64sFromArch Mask8sFromArch Uint16sFromArch Uint32sFromArch Uint64sFromArch Uint8sFromArch`,
	"slices": `All AppendSeq Backward BinarySearch BinarySearchFunc Chunk Clip Clone Collect Compact CompactFunc Compare
		CompareFunc Concat Contains ContainsFunc Delete DeleteFunc Equal EqualFunc Grow Index IndexFunc Insert
		IsSorted IsSortedFunc Max MaxFunc Min MinFunc Repeat Replace Reverse Sort SortFunc SortStableFunc Sorted
		SortedFunc SortedStableFunc Values`,
	"sort": `Slice SliceIsSorted SliceStable`,
	"sync": `Map.CompareAndDelete Map.CompareAndSwap Map.Delete Map.Load Map.LoadAndDelete Map.LoadOrStore Map.Store
		Map.Swap OnceValue OnceValues Pool.Put`,
	"sync/atomic": `Pointer.CompareAndSwap Pointer.Load Pointer.Store Pointer.Swap Value.CompareAndSwap Value.Store Value.Swap`,
	"syscall":     `NewCallback NewCallbackCDecl`,
	"syscall/js":  `Value.Call Value.Invoke Value.New Value.Set Value.SetIndex ValueOf`,
	"testing": `F.Add F.Fuzz TB.Error TB.Errorf TB.Fatal TB.Fatalf TB.Log TB.Logf TB.Skip TB.Skipf common.Error common.Errorf
		common.Fatal common.Fatalf common.Log common.Logf common.Skip common.Skipf`,
	"text/template": `HTMLEscaper IsTrue JSEscaper Template.Execute Template.ExecuteTemplate URLQueryEscaper`,
	"unique":        `Handle.Value Make`,
	"weak":          `Make Pointer.Value`,
}
