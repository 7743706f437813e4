package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
)

const (
	payloadBytesMax = 8192
	// Messages without a receipt. Sending is free, and the next table must not wait behind a flood ([EPOCH-5]).
	waitingMax = 1024
	// As in Outbox.sol. A message that fits no block of its destination would stop the stream.
	gasLimitMin, gasLimitMax = 10_000, 2_000_000

	flagReceipt, flagRefund, flagAnswer, flagAsk, flagSystem = 0x01, 0x02, 0x04, 0x08, 0x80
	// The first byte of a system entry, as in SystemPayload.sol.
	kindOutcomes, kindAnswer, kindTable, kindConfirmation = 1, 2, 3, 4
)

var (
	errFull     = errors.New("too many messages wait for their receipts")
	errGasLimit = fmt.Errorf("a gas limit must be between %d and %d", gasLimitMin, gasLimitMax)
)

type entry struct {
	Index     uint64  `json:"index"`
	Sender    address `json:"sender"`
	Recipient address `json:"recipient"`
	GasLimit  uint64  `json:"gasLimit"`
	Flags     uint8   `json:"flags"`
	Deadline  uint64  `json:"deadline"`
	Fee       hash    `json:"fee"`
	Payload   blob    `json:"payload"`
}

// sending is a message for each payload, in their order. The sender is whoever signed.
type sending struct {
	To        uint64  `json:"to"`
	Recipient address `json:"recipient"`
	Deadline  uint64  `json:"deadline"`
	Payloads  []blob  `json:"payloads"`
	// For a recipient contract. Omitted when zero, so that transactions without it keep their one spelling.
	GasLimit uint64 `json:"gasLimit,omitempty"`
}

// departure is an entry in the outbox.
type departure struct {
	Entry    entry  `json:"entry"`
	Block    block  `json:"block"`
	Tx       hash   `json:"tx"`
	Messages uint64 `json:"messages"` // of users, up to here
}

func (s *state) send(l *link, from address, m sending) error {
	if len(m.Payloads) == 0 || slices.ContainsFunc(m.Payloads, func(p blob) bool { return len(p) > payloadBytesMax }) {
		return errMalformed
	}
	if m.GasLimit != 0 && (m.GasLimit < gasLimitMin || m.GasLimit > gasLimitMax) {
		return errGasLimit
	}
	if l.Messages-l.Reported+uint64(len(m.Payloads)) > waitingMax {
		return errFull
	}
	for _, payload := range m.Payloads {
		l.Messages++
		s.append(l, entry{
			Sender: from, Recipient: m.Recipient, GasLimit: m.GasLimit,
			Flags: flagReceipt, Deadline: m.Deadline, Payload: payload,
		})
	}
	return nil
}

func (s *state) sendSystem(l *link, parts ...[]byte) {
	s.append(l, entry{Flags: flagSystem, Payload: slices.Concat(parts...)})
}

func (s *state) append(l *link, e entry) {
	l.Sent++
	e.Index = l.Sent
	l.SentAcc = e.extend(l.SentAcc, s.id(), l.Chain)
	s.put(key("out", l.Chain, e.Index), departure{e, s.block, s.tx, l.Messages})
}

// extend continues a stream's hash chain ([OUT-1]).
func (e entry) extend(acc hash, source, destination uint64) hash {
	return crypto.Keccak256Hash(acc[:], crypto.Keccak256(
		word(source), word(destination), word(e.Index),
		common.LeftPadBytes(e.Sender[:], 32), common.LeftPadBytes(e.Recipient[:], 32),
		word(e.GasLimit), word(uint64(e.Flags)), word(e.Deadline), e.Fee[:], crypto.Keccak256(e.Payload)))
}

func word(n uint64) []byte { return binary.BigEndian.AppendUint64(make([]byte, 24, 32), n) }

func packed(n uint64, size int) []byte { return word(n)[32-size:] }
