package orders

import (
	"context"
	"log"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kgo"
)

type kafkaStore struct {
	client *kgo.Client

	mu       sync.Mutex
	consumed []string
}

// NewKafka returns a store that produces to the topic "orders". It also consumes the topic from
// its start, and List returns the orders that have arrived so far.
func NewKafka(options ...kgo.Opt) (Store, error) {
	topic := []kgo.Opt{kgo.DefaultProduceTopic("orders"), kgo.ConsumeTopics("orders")}
	client, err := kgo.NewClient(append(topic, options...)...)
	if err != nil {
		return nil, err
	}
	s := &kafkaStore{client: client}
	go s.consume()
	return s, nil
}

func (s *kafkaStore) consume() {
	for {
		fetches := s.client.PollFetches(context.Background())
		if err := fetches.Err(); err != nil {
			log.Print(err)
		}
		s.mu.Lock()
		for _, record := range fetches.Records() {
			s.consumed = append(s.consumed, string(record.Value))
		}
		s.mu.Unlock()
	}
}

// Add leaves retries to the client, which sends a record until the broker acknowledges it.
func (s *kafkaStore) Add(order string) error {
	return s.client.ProduceSync(context.Background(), kgo.StringRecord(order)).FirstErr()
}

func (s *kafkaStore) List() ([]string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.consumed), nil
}
