package process

import (
	"fmt"
	"os"
	"testing"
)

func TestDescriptors(t *testing.T) {
	for range 2 {
		fmt.Println("descriptor", must(os.Open(".")).Fd())
	}
}
