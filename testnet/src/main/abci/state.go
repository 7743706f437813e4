package main

import (
	"encoding/json"
	"fmt"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
)

type (
	hash    = common.Hash
	address = common.Address
	blob    = hexutil.Bytes
)

// state is a draft: changes on top of a root, or of another draft. Values are JSON. README.md lists the keys.
type state struct {
	below   func(key string) []byte
	changes map[string][]byte
	block   block // in which the changes happen
	tx      hash  // that causes them; the block's hash if none does
}

// block is kept for every height. So the newest app hash proves all former blocks and states.
type block struct {
	Height uint64 `json:"height"`
	Hash   hash   `json:"hash"`
	Parent hash   `json:"parent"`
	Time   uint64 `json:"time"`
	Before hash   `json:"before"` // the app hash after the parent
}

// link is how far the two streams with another chain have come.
type link struct {
	Chain      uint64 `json:"chain"`
	FirstEpoch uint64 `json:"firstEpoch"` // ours, when the outgoing stream began
	Sent       uint64 `json:"sent"`
	SentAcc    hash   `json:"sentAcc"`
	Messages   uint64 `json:"messages"`  // sent by users
	Reported   uint64 `json:"reported"`  // of these, covered by receipts
	Confirmed  uint64 `json:"confirmed"` // our newest epoch that was taken up there

	Epoch       uint64 `json:"epoch"` // theirs, whose validators certify the next entry
	Accepted    uint64 `json:"accepted"`
	AcceptedAcc hash   `json:"acceptedAcc"`
	Sequence    uint64 `json:"sequence"`
	Deliveries  uint64 `json:"deliveries"`
}

func key(kind string, parts ...any) string {
	for _, part := range parts {
		kind += "/" + fmt.Sprint(part)
	}
	return kind
}

func (s *state) raw(key string) []byte {
	if value, ok := s.changes[key]; ok {
		return value
	}
	return s.below(key)
}

// get returns the zero value for a key that is not there.
func get[T any](s *state, key string) (value T) {
	if raw := s.raw(key); raw != nil {
		if err := json.Unmarshal(raw, &value); err != nil {
			panic(err)
		}
	}
	return value
}

func (s *state) put(key string, value any) { s.changes[key] = must(json.Marshal(value)) }

// withLink changes the link to a chain that is connected.
func (s *state) withLink(chain uint64, change func(*link) error) error {
	l := get[*link](s, key("link", chain))
	if l == nil {
		return errNotConnected
	}
	err := change(l)
	s.put(key("link", chain), l)
	return err
}
