// Package testpattern takes apart the patterns of go test's flags -run and -skip.
package testpattern

// Split splits s at each separator that is neither escaped nor in brackets or parentheses.
func Split(s string, separator byte) (parts []string) {
	brackets, parens, from := 0, 0, 0
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c == '\\':
			i++
		case c == '[':
			brackets++
		case c == ']':
			brackets = max(brackets-1, 0)
		case brackets > 0:
		case c == '(':
			parens++
		case c == ')':
			parens--
		case c == separator && parens == 0:
			parts, from = append(parts, s[from:i]), i+1
		}
	}
	return append(parts, s[from:])
}
