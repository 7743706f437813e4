package main

import (
	"encoding/binary"
	"errors"
	"math/big"
	"slices"
)

const (
	deliveryEntriesMax = 512
	feeBitsMax         = 96
	outcomesHeadBytes  = 25
	answerHeadBytes    = 32

	executed, failed, expired = 1, 2, 3
)

var (
	errDelivered = errors.New("already delivered")
	errGap       = errors.New("an entry is not the next one")
	errSequence  = errors.New("the bundle's number does not fit")
	errEpochEnds = errors.New("entries after a validator set update need the new set's certificate")
)

// delivery is a run of entries and a certificate for its end. Whoever submits it is trusted with nothing.
type delivery struct {
	From       uint64  `json:"from"`
	Epoch      uint64  `json:"epoch"`
	Sequence   uint64  `json:"sequence"`
	Header     hash    `json:"header"`
	Signers    blob    `json:"signers"` // bit i%8 of byte i/8 is validator i
	Signatures blob    `json:"signatures"`
	Entries    []entry `json:"entries"`
}

// receipt has a byte for each entry from First on.
type receipt struct {
	First    uint64 `json:"first"`
	Outcomes blob   `json:"outcomes"`
}

// arrival is what a delivery did.
type arrival struct {
	receipt
	Block     block     `json:"block"`
	Tx        hash      `json:"tx"`
	Submitter address   `json:"submitter"`
	Sequence  uint64    `json:"sequence"`
	Receipts  []receipt `json:"receipts,omitempty"` // that it brought
}

// deliver runs certified entries in their order, each once ([DLV-1], [DLV-3]), and tells the source ([DLV-4]).
func (s *state) deliver(l *link, submitter address, d delivery) error {
	entries, err := s.accept(l, d)
	if err != nil {
		return err
	}
	a := arrival{receipt{First: entries[0].Index}, s.block, s.tx, submitter, d.Sequence, nil}
	fees, asked := new(big.Int), false
	for _, e := range entries {
		if l.Epoch != d.Epoch {
			return errEpochEnds
		}
		if e.Flags&flagSystem != 0 {
			a.Outcomes = append(a.Outcomes, s.executeSystem(l, e.Payload, &a))
		} else {
			a.Outcomes = append(a.Outcomes, s.execute(l, e))
		}
		fees.Add(fees, e.Fee.Big())
		asked = asked || e.Flags&flagReceipt != 0
	}
	if asked || fees.Sign() != 0 {
		s.sendSystem(l, []byte{kindOutcomes}, packed(a.First, 8), fees.FillBytes(make([]byte, 16)), a.Outcomes)
	}
	l.Deliveries++
	s.put(key("delivery", l.Chain, l.Deliveries), a)
	return nil
}

// accept continues the hash chain with the entries that are new, and requires a certificate for the result.
func (s *state) accept(l *link, d delivery) ([]entry, error) {
	if len(d.Entries) == 0 || len(d.Entries) > deliveryEntriesMax {
		return nil, errMalformed
	}
	known := slices.IndexFunc(d.Entries, func(e entry) bool { return e.Index > l.Accepted })
	if known < 0 {
		return nil, errDelivered
	}
	own := s.id()
	for _, e := range d.Entries[known:] {
		if l.Accepted++; e.Index != l.Accepted {
			return nil, errGap
		}
		if e.Fee.Big().BitLen() > feeBitsMax || e.Flags&flagSystem == 0 && len(e.Payload) > payloadBytesMax {
			return nil, errMalformed
		}
		l.AcceptedAcc = e.extend(l.AcceptedAcc, l.Chain, own)
	}
	if d.Sequence <= l.Sequence || d.Sequence > l.Accepted {
		return nil, errSequence
	}
	l.Sequence = d.Sequence
	return d.Entries[known:], s.believed(l).verify(d, d.digest(own, l.Accepted, l.AcceptedAcc), s.block.Time)
}

// execute is where an application of your own acts on a message. This one keeps it for its recipient to read.
func (s *state) execute(l *link, e entry) byte {
	outcome := byte(executed)
	switch {
	case e.Deadline != 0 && s.block.Time > e.Deadline:
		outcome = expired
	case e.Flags&flagAsk != 0: // nobody here answers questions
		outcome = failed
	default:
		s.put(key("in", l.Chain, e.Index), e)
	}
	if e.Flags&flagAnswer != 0 || outcome != executed && e.Flags&(flagReceipt|flagRefund) != 0 {
		s.sendSystem(l, []byte{kindAnswer}, packed(e.Index, 8), []byte{outcome}, e.Sender[:], packed(0, 2), e.Payload)
	}
	return outcome
}

// executeSystem takes up what the other chain reports. What makes no sense fails, and harms nobody.
func (s *state) executeSystem(l *link, payload []byte, a *arrival) byte {
	if len(payload) < 9 {
		return failed
	}
	kind, number := payload[0], binary.BigEndian.Uint64(payload[1:])
	switch {
	case kind == kindOutcomes && len(payload) > outcomesHeadBytes:
		r := receipt{number, payload[outcomesHeadBytes:]}
		if !s.takeReceipt(l, r) {
			return failed
		}
		a.Receipts = append(a.Receipts, r)
	case kind == kindAnswer && len(payload) >= answerHeadBytes: // senders are plain keys: the receipt tells them enough
	case kind == kindTable:
		t, sound := readTable(payload)
		if !sound {
			return failed
		}
		if t.epoch > l.Epoch { // else a vote has named it, or a later one ([EPOCH-8])
			s.takeUp(l, t.epoch, payload)
			s.confirm(l)
		}
	case kind == kindConfirmation && len(payload) == 9:
		l.Confirmed = max(l.Confirmed, number)
	default:
		return failed
	}
	return executed
}

func (s *state) takeReceipt(l *link, r receipt) bool {
	last := r.First + uint64(len(r.Outcomes)) - 1
	unknown := func(outcome byte) bool { return outcome < executed || outcome > expired }
	if r.First == 0 || r.First > l.Sent || last > l.Sent || slices.ContainsFunc(r.Outcomes, unknown) {
		return false
	}
	l.Reported = max(l.Reported, get[departure](s, key("out", l.Chain, last)).Messages)
	return true
}

func (s *state) believed(l *link) table {
	t, _ := readTable(get[blob](s, key("table", l.Chain, l.Epoch)))
	return t
}

func (s *state) takeUp(l *link, epoch uint64, payload blob) {
	l.Epoch = epoch
	s.put(key("table", l.Chain, epoch), payload)
}

func (s *state) confirm(l *link) { s.sendSystem(l, []byte{kindConfirmation}, packed(l.Epoch, 8)) }
