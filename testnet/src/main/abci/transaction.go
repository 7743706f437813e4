package main

import (
	"bytes"
	"crypto/ecdsa"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"github.com/ethereum/go-ethereum/crypto"
)

const (
	txBytesMax     = 512 << 10
	signatureBytes = 64
	// Comes before what is signed. Nothing else that a bridge key signs begins so.
	txPrefix = "Mallard transaction\n"
)

var (
	errMalformed    = errors.New("malformed")
	errSignature    = errors.New("a signature is not good")
	errOtherChain   = errors.New("it is meant for another chain")
	errLate         = errors.New("its last block has passed, or is too near")
	errReplay       = errors.New("it has run before")
	errNotConnected = errors.New("that chain is not connected")
)

// transaction travels as a signature and then this JSON. It does one of three things.
type transaction struct {
	Chain   uint64    `json:"chain"`
	Until   uint64    `json:"until"` // the last block that may run it
	Salt    uint64    `json:"salt"`  // tells equal ones apart
	Send    *sending  `json:"send,omitempty"`
	Deliver *delivery `json:"deliver,omitempty"`
	Vote    *proposal `json:"vote,omitempty"`
}

// run takes any bytes. It changes nothing if it returns an error.
func (s *state) run(raw []byte, spareBlocks uint64) error {
	if len(raw) <= signatureBytes || len(raw) > txBytesMax {
		return errMalformed
	}
	var tx transaction
	body := raw[signatureBytes:]
	// One spelling only: what a JSON parser forgives must not decide consensus.
	if json.Unmarshal(body, &tx) != nil || !bytes.Equal(body, must(json.Marshal(tx))) {
		return errMalformed
	}
	if tx.Until < s.block.Height+spareBlocks {
		return errLate
	}
	from, err := signer(crypto.Keccak256Hash([]byte(txPrefix), body), raw[:signatureBytes])
	if err != nil {
		return err
	}
	// The id leaves the signature out: another signature of the same text is still a replay.
	draft := &state{s.raw, map[string][]byte{}, s.block, crypto.Keccak256Hash(from[:], body)}
	if err := draft.apply(from, tx); err != nil {
		return err
	}
	draft.put(key("tx", draft.tx), s.block)
	maps.Copy(s.changes, draft.changes)
	return nil
}

func (s *state) apply(from address, tx transaction) error {
	switch {
	case tx.Chain != s.id():
		return errOtherChain
	case s.raw(key("tx", s.tx)) != nil:
		return errReplay
	case tx.Send != nil && tx.Deliver == nil && tx.Vote == nil:
		return s.withLink(tx.Send.To, func(l *link) error { return s.send(l, from, *tx.Send) })
	case tx.Send == nil && tx.Deliver != nil && tx.Vote == nil:
		return s.withLink(tx.Deliver.From, func(l *link) error { return s.deliver(l, from, *tx.Deliver) })
	case tx.Send == nil && tx.Deliver == nil && tx.Vote != nil:
		return s.vote(from, *tx.Vote)
	}
	return errMalformed
}

func (s *state) id() uint64 { return get[uint64](s, "id") }

func (tx transaction) signed(secret *ecdsa.PrivateKey) []byte {
	body := must(json.Marshal(tx))
	return append(sign(crypto.Keccak256Hash([]byte(txPrefix), body), secret), body...)
}

// sign returns r, then s with the parity in its top bit (EIP-2098).
func sign(digest hash, secret *ecdsa.PrivateKey) []byte {
	signature := must(crypto.Sign(digest[:], secret))
	signature[32] |= signature[64] << 7
	return signature[:signatureBytes]
}

func signer(digest hash, compact []byte) (address, error) {
	signature := append(slices.Clone(compact), compact[32]>>7)
	signature[32] &= 0x7f
	public, err := crypto.Ecrecover(digest[:], signature)
	if err != nil {
		return address{}, errSignature
	}
	return address(crypto.Keccak256(public[1:])[12:]), nil
}
