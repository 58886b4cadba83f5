package migrate

import (
	"encoding/json"
	"fmt"
)

// Failure returns the text of a failure.json with today's fields. Those that related it to failures of other checks become
// sentences in Notes. Any other text is returned as it is.
func Failure(text []byte) []byte {
	var old struct {
		Symptoms  []struct{ Key, Name string }
		SymptomOf string
		LikeKnown string
	}
	if json.Unmarshal(text, &old) != nil {
		return text
	}
	var notes []string
	for _, s := range old.Symptoms {
		notes = append(notes, fmt.Sprintf("the failure %s has the same cause: %s", s.Name, s.Key))
	}
	if old.SymptomOf != "" {
		notes = append(notes, "it has the same cause as the failure "+old.SymptomOf)
	}
	if old.LikeKnown != "" {
		notes = append(notes, fmt.Sprintf("it has the cause of the known %s, which violates another check", old.LikeKnown))
	}
	var fields map[string]json.RawMessage
	if len(notes) == 0 || json.Unmarshal(text, &fields) != nil {
		return text
	}
	fields["Notes"], _ = json.Marshal(notes) // strings have an encoding
	text, _ = json.Marshal(fields)           // and so has what was decoded
	return text
}
