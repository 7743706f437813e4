package main

import (
	"encoding/binary"
	"errors"
	"math"
	"math/big"
	"slices"

	"github.com/ethereum/go-ethereum/crypto"
)

const (
	tableHeadBytes = 41
	tableRowsMax   = 700
	stakeBytes     = 12
)

var (
	errEpoch   = errors.New("the certificate is of another epoch")
	errExpired = errors.New("the source's validator set has expired")
	errStake   = errors.New("too little stake has signed")
)

// table says whose signatures count for a chain ([EPOCH-1]). Its bytes are those of SystemPayload.sol.
type table struct {
	epoch, end uint64
	quorum     *big.Int
	keys       []address
	stakes     []*big.Int
}

func writeTable(epoch, end uint64, members []member) blob {
	third := packed(uint64(power(members)-1)/3, stakeBytes)
	payload := slices.Concat([]byte{kindTable}, packed(epoch, 8), packed(end, 8), third, third)
	for _, m := range members {
		payload = slices.Concat(payload, packed(uint64(m.Power), stakeBytes), m.Key[:])
	}
	return payload
}

// readTable takes exactly the tables that bridge nodes take (TableUpdate.java).
func readTable(payload []byte) (t table, sound bool) {
	size := len(payload) - tableHeadBytes
	if size <= 0 || size%32 != 0 || size/32 > tableRowsMax || payload[0] != kindTable {
		return t, false
	}
	stake := func(at []byte) *big.Int { return new(big.Int).SetBytes(at[:stakeBytes]) }
	t.epoch, t.end = binary.BigEndian.Uint64(payload[1:]), binary.BigEndian.Uint64(payload[9:])
	u, r, total := stake(payload[17:]), stake(payload[29:]), new(big.Int)
	var last address
	for row := range slices.Chunk(payload[tableHeadBytes:], 32) {
		key := address(row[stakeBytes:])
		if key.Cmp(last) <= 0 { // a key that is there twice would count twice
			return t, false
		}
		t.keys, t.stakes, last = append(t.keys, key), append(t.stakes, stake(row)), key
		total.Add(total, stake(row))
	}
	t.quorum = new(big.Int).Sub(total, u)
	fits := t.epoch >= 1 && t.epoch <= math.MaxInt64 && total.BitLen() <= 8*stakeBytes
	return t, fits && r.Cmp(u) <= 0 && t.quorum.Cmp(new(big.Int).Add(u, r)) > 0
}

// verify requires that enough stake has signed, and nobody else ([CERT-2], [EPOCH-5]).
func (t table) verify(d delivery, digest hash, now uint64) error {
	if d.Epoch != t.epoch {
		return errEpoch
	}
	if now > t.end {
		return errExpired
	}
	signed, rest := new(big.Int), d.Signatures
	for i := range 8 * len(d.Signers) {
		if d.Signers[i/8]>>(i%8)&1 == 0 {
			continue
		}
		if i >= len(t.keys) || len(rest) < signatureBytes {
			return errMalformed
		}
		if key, err := signer(digest, rest[:signatureBytes]); err != nil || key != t.keys[i] {
			return errSignature
		}
		signed.Add(signed, t.stakes[i])
		rest = rest[signatureBytes:]
	}
	if len(rest) != 0 {
		return errMalformed
	}
	if signed.Cmp(t.quorum) < 0 {
		return errStake
	}
	return nil
}

// digest is what the source's validators sign ([CERT-1]). The destination's id stands for its Inbox' address too.
func (d delivery) digest(destination, count uint64, acc hash) hash {
	text := func(s string) []byte { return crypto.Keccak256([]byte(s)) }
	domain := crypto.Keccak256(
		text("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"),
		text("Mallard"), text("1"), word(destination), word(destination))
	attestation := crypto.Keccak256(
		text("Attestation(uint64 source,uint64 destination,uint64 epoch,uint64 sequence,uint64 count,bytes32 acc,bytes32 header)"),
		word(d.From), word(destination), word(d.Epoch), word(d.Sequence), word(count), acc[:], d.Header[:])
	return crypto.Keccak256Hash([]byte{0x19, 0x01}, domain, attestation)
}
