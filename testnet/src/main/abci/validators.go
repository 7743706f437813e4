package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"math"
	"regexp"
	"slices"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/ethereum/go-ethereum/crypto"
)

const (
	membersMax   = 100
	powerMax     = 1 << 40
	linksMax     = 31
	tableSeconds = 14 * 24 * 3600
)

var (
	errNoValidator = errors.New("only validators vote")
	errBusy        = errors.New("vote again after the next block")
	errMember      = errors.New("these validators would be unsound")
	errTable       = errors.New("that chain or its validator set cannot be registered")
	errStillCounts = errors.New("that chain's validator set has not expired")

	endpointForm = regexp.MustCompile(`^[\w.:\[\]-]{1,259}$`)
)

// member is a validator: its power in CometBFT is its stake in the bridge.
type member struct {
	Key          address `json:"key"`          // of its bridge node; it votes with it too
	ConsensusKey blob    `json:"consensusKey"` // Ed25519
	Power        int64   `json:"power"`
	Endpoint     string  `json:"endpoint"` // of its bridge node
}

// council is who validates, and what they have decided.
type council struct {
	Epoch   uint64             `json:"epoch"`
	End     uint64             `json:"end"`
	Members []member           `json:"members"` // ascending by key
	Links   []uint64           `json:"links"`
	Ballots map[address]ballot `json:"ballots"`
	Change  *member            `json:"change"` // decided, and not in force yet
	Decided uint64             `json:"decided"`
}

// ballot is a validator's last vote.
type ballot struct {
	Proposal hash   `json:"proposal"`
	Height   uint64 `json:"height"`
}

// proposal changes a member, or else names the validators of another chain.
type proposal struct {
	Member *member `json:"member,omitempty"`
	Chain  uint64  `json:"chain,omitempty"`
	Table  blob    `json:"table,omitempty"`
}

// vote carries a proposal out when more than two thirds of the power have voted for it.
func (s *state) vote(from address, p proposal) error {
	c := get[council](s, "council")
	if !slices.ContainsFunc(c.Members, func(m member) bool { return m.Key == from }) {
		return errNoValidator
	}
	if c.Change != nil || c.Ballots[from].Height == s.block.Height { // votes are free, so they must be few
		return errBusy
	}
	if err := s.checkProposal(c, p); err != nil {
		return err
	}
	id := crypto.Keccak256Hash(must(json.Marshal(p)))
	c.Ballots[from] = ballot{id, s.block.Height}
	agreed := slices.DeleteFunc(slices.Clone(c.Members), func(m member) bool { return c.Ballots[m.Key].Proposal != id })
	if 3*power(agreed) > 2*power(c.Members) {
		clear(c.Ballots)
		if c.Change, c.Decided = p.Member, s.block.Height; p.Member == nil {
			s.connect(&c, p)
		}
	}
	s.put("council", c)
	return nil
}

func (s *state) checkProposal(c council, p proposal) error {
	if p.Member != nil {
		if p.Chain != 0 || p.Table != nil {
			return errMalformed
		}
		_, err := changed(c.Members, *p.Member)
		return err
	}
	t, sound := readTable(p.Table)
	l := get[*link](s, key("link", p.Chain))
	switch {
	case !sound || t.end < s.block.Time || p.Chain == 0 || p.Chain > math.MaxInt64 || p.Chain == s.id():
		return errTable
	case l == nil && len(c.Links) == linksMax:
		return errTable
	case l == nil || l.Accepted == 0: // until something has arrived, a mistake can be mended
		return nil
	case s.block.Time <= s.believed(l).end:
		return errStillCounts
	case t.epoch <= l.Epoch:
		return errTable
	}
	return nil
}

// connect is where trust in another chain starts, or starts again ([EPOCH-8]).
func (s *state) connect(c *council, p proposal) {
	l := get[*link](s, key("link", p.Chain))
	if l == nil {
		l, c.Links = &link{Chain: p.Chain, FirstEpoch: c.Epoch}, append(c.Links, p.Chain)
	}
	t, _ := readTable(p.Table)
	if s.takeUp(l, t.epoch, p.Table); l.Accepted != 0 {
		s.confirm(l)
	}
	s.put(key("link", p.Chain), l)
}

// changed returns the members after a change. It refuses all that CometBFT would halt on.
func changed(members []member, m member) ([]member, error) {
	var next []member
	for _, old := range members {
		if (old.Key == m.Key) != bytes.Equal(old.ConsensusKey, m.ConsensusKey) {
			return nil, errMember
		}
		if old.Key != m.Key {
			next = append(next, old)
		}
	}
	if m.Power != 0 {
		next = append(next, m)
	} else if len(next) == len(members) {
		return nil, errMember
	}
	sound := m.Key != address{} && len(m.ConsensusKey) == 32 && endpointForm.MatchString(m.Endpoint)
	if !sound || m.Power < 0 || m.Power > powerMax || len(next) == 0 || len(next) > membersMax {
		return nil, errMember
	}
	slices.SortFunc(next, func(a, b member) int { return a.Key.Cmp(b.Key) })
	return next, nil
}

// endBlock tells CometBFT of a change at once. It counts there two blocks later, so its table follows after one:
// a header's validators are always those of the table in its app hash.
func (s *state) endBlock() []abci.ValidatorUpdate {
	c := get[council](s, "council")
	switch {
	case c.Change != nil && c.Decided == s.block.Height:
		return []abci.ValidatorUpdate{c.Change.update()}
	case c.Change != nil:
		c.Members, c.Change = must(changed(c.Members, *c.Change)), nil
		s.beginEpoch(c)
	case s.block.Time >= c.End-tableSeconds/2:
		s.beginEpoch(c)
	}
	return nil
}

// beginEpoch writes the next table into every stream ([EPOCH-1]).
func (s *state) beginEpoch(c council) {
	c.Epoch, c.End, c.Ballots = c.Epoch+1, s.block.Time+tableSeconds, map[address]ballot{}
	payload := writeTable(c.Epoch, c.End, c.Members)
	s.put("council", c)
	s.put(key("table", s.id(), c.Epoch), payload)
	for _, m := range c.Members {
		s.put(key("member", blob(m.Key[:])), c.Epoch)
	}
	for _, chain := range c.Links {
		l := get[*link](s, key("link", chain))
		s.sendSystem(l, payload)
		s.put(key("link", chain), l)
	}
}

func (m member) update() abci.ValidatorUpdate {
	return abci.Ed25519ValidatorUpdate(m.ConsensusKey, m.Power)
}

func power(members []member) (sum int64) {
	for _, m := range members {
		sum += m.Power
	}
	return sum
}
