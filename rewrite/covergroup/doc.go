// Package covergroup turns the directives that declare a covergroup into its spec and the code that
// samples it.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// The points of a group are checked at every place where it is sampled, in the scope there, and
// must have the same type at all of them. Their bins are derived from the types at the first place,
// and do not depend on the order of the directives. A point whose values are intervals has a
// function in the added file that finds the bin of a value, with literals only; conditions are
// evaluated in place. Nothing is evaluated in a program that nobody observes:
//
//	//ijon:group node ; by r
//	//ijon:point role = r.state
//	//ijon:point lag = r.commit - r.applied ; bins 0, 1..7, 8..
//
//	if ijongo_observed() { ijongo_sample0(r, ijongo_g0p0(ijongo_u64(r.state)), ijongo_g0p1(ijongo_u64(r.commit - r.applied))) }
//
//	func ijongo_g0p1(v ijongo_rt.Uint64) ijongo_rt.Int {
//		switch v {
//		case 0:
//			return 0
//		}
//		switch {
//		case 1 <= v && v <= 7:
//			return 1
//		case 8 <= v && v <= 18446744073709551615:
//			return 2
//		}
//		return -2
//	}
//
// A point needs no bins clause if its type is an enumeration. That is a type with at least two
// constants, which are either strings, or integers that are close together and are not flags.
//
// A constant that only counts the rest, such as numStates, gets no bin, and the manifest names it.
// Such a constant is declared last, and is one more than the highest of the rest. Its name begins
// with the word num, n, number, max, end, last, count or sentinel, or ends with count, max, end,
// num, last or sentinel. It does get a bin if another constant has the opposite word, such as min
// for max.
//
// The conditions of a cross are decided for every tuple of bins before anything
// runs. A type whose watched points name no group has a group for itself. It is
// sampled after the writes to each of these fields, and then says nothing of the
// points of its other fields.
package covergroup
