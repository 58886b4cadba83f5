package door

// Open reports whether the keys open the door.
func Open(keys []byte) bool {
	turns := 0
	for _, k := range keys {
		if k != "up"[turns] {
			//ijon:cover wrong
			return false
		}
		if turns++; turns == 2 {
			return false
		}
	}
	//ijon:cover short
	return false
}
