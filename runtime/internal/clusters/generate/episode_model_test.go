//go:build go1.27

package generate

import "testing"

func TestTheModelLearnsWhatPaysWhileGainsFall(t *testing.T) {
	pays, idle, early := trait{subject: "snapshot"}, trait{subject: "read"}, trait{subject: "early"}
	m := &model{with: map[trait]worth{}}
	for i := range 1000 {
		traits, gain := []trait{idle}, 0.0
		if i%2 == 0 {
			traits, gain = []trait{pays}, 100/float64(100+i)
		}
		if i < 200 {
			traits = append(traits, early)
		}
		m.learn(traits, gain, 1)
	}
	if a, b, c := m.predict([]trait{pays}), m.predict([]trait{idle}), m.predict([]trait{early}); a < 1.5 || b > 0.2 || c > 1.2 {
		t.Errorf("the factors are %.2f for what pays, %.2f for what does not, and %.2f for what only came early", a, b, c)
	}
}
