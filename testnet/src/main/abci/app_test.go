package main

import (
	"bytes"
	"crypto/ecdsa"
	"encoding/json"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	dbm "github.com/cometbft/cometbft-db"
	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/types"
	"github.com/ethereum/go-ethereum/crypto"
)

const here, there, begin = 1, 2, 1_800_000_000

// side is four validators with powers 40, 30, 20 and 10.
type side struct {
	secrets []*ecdsa.PrivateKey
	members []member
}

func secret(n uint64) *ecdsa.PrivateKey { return must(crypto.ToECDSA(word(n))) }

func keyOf(secret *ecdsa.PrivateKey) address { return crypto.PubkeyToAddress(secret.PublicKey) }

func newSide(n uint64) side {
	s := side{secrets: []*ecdsa.PrivateKey{secret(n), secret(n + 1), secret(n + 2), secret(n + 3)}}
	slices.SortFunc(s.secrets, func(a, b *ecdsa.PrivateKey) int { return keyOf(a).Cmp(keyOf(b)) })
	for i, secret := range s.secrets {
		s.members = append(s.members, member{keyOf(secret), word(n + uint64(i)), int64(40 - 10*i), "host:1"})
	}
	return s
}

var ours, theirs, theirNext, stranger = newSide(10), newSide(20), newSide(30), secret(1)

// world is the application under a proposer who checks nothing, connected to one other chain.
type world struct {
	*testing.T
	app        *app
	validators *types.ValidatorSet // CometBFT halts on an update that this refuses
	now, salt  uint64
}

func newWorld(t *testing.T) *world {
	w := &world{T: t, app: newApp(dbm.NewMemDB()), now: begin}
	first := must(w.app.InitChain(t.Context(),
		&abci.RequestInitChain{Time: time.Unix(begin, 0), AppStateBytes: must(json.Marshal(genesis{here, ours.members}))}))
	w.validators = types.NewValidatorSet(must(types.PB2TM.ValidatorUpdates(first.Validators)))
	w.decide(proposal{Chain: there, Table: writeTable(1, begin+1000, theirs.members)})
	return w
}

func (w *world) finalize(txs ...[]byte) *abci.ResponseFinalizeBlock {
	return must(w.app.FinalizeBlock(w.Context(),
		&abci.RequestFinalizeBlock{Txs: txs, Time: time.Unix(int64(w.now), 0), Hash: word(w.app.pool.block.Height)}))
}

func (w *world) block(txs ...[]byte) []*abci.ExecTxResult {
	result := w.finalize(txs...)
	same(w, nil, w.validators.UpdateWithChangeSet(must(types.PB2TM.ValidatorUpdates(result.ValidatorUpdates))))
	must(w.app.Commit(w.Context(), nil))
	return result.TxResults
}

// expect runs a block with one transaction. One that is refused must leave no trace.
func (w *world) expect(want error, tx []byte) {
	w.Helper()
	without := hash(w.finalize().AppHash)
	_, log := verdict(want)
	same(w, log, w.block(tx)[0].Log)
	same(w, want != nil, w.app.root == without)
}

func same[T comparable](w *world, want, got T) {
	if w.Helper(); want != got {
		w.Fatalf("want %v, got %v", want, got)
	}
}

func (w *world) tx(by *ecdsa.PrivateKey, tx transaction) []byte {
	w.salt++
	tx.Chain, tx.Until, tx.Salt = here, math.MaxUint64, w.salt
	return tx.signed(by)
}

func (w *world) vote(by int, p proposal) []byte { return w.tx(ours.secrets[by], transaction{Vote: &p}) }

func (w *world) decide(p proposal) {
	w.Helper()
	w.expect(nil, w.vote(0, p))
	w.expect(nil, w.vote(1, p))
}

func (w *world) send(messages int) []byte {
	return w.tx(stranger, transaction{Send: &sending{To: there, Payloads: make([]blob, messages)}})
}

func (w *world) deliver(d delivery) []byte { return w.tx(stranger, transaction{Deliver: &d}) }

func (w *world) link() link { return get[link](w.app.draft(), key("link", there)) }

func (w *world) lastSent() entry {
	return get[departure](w.app.draft(), key("out", there, w.link().Sent)).Entry
}

// next numbers entries, and has 70 of 100 sign them.
func (w *world) next(by side, epoch uint64, entries ...entry) delivery {
	for i := range entries {
		entries[i].Index = w.link().Accepted + uint64(i) + 1
	}
	return w.certify(delivery{From: there, Epoch: epoch, Sequence: w.link().Sequence + 1, Entries: entries}, here, by, 0, 1)
}

func (w *world) certify(d delivery, destination uint64, by side, signers ...int) delivery {
	acc, count := w.link().AcceptedAcc, uint64(0)
	for _, e := range d.Entries {
		acc, count = e.extend(acc, there, here), e.Index
	}
	d.Signers, d.Signatures = blob{0}, nil
	for _, i := range signers {
		d.Signers[0] |= 1 << i
		d.Signatures = append(d.Signatures, sign(d.digest(destination, count, acc), by.secrets[i])...)
	}
	return d
}

func system(parts ...[]byte) entry { return entry{Flags: flagSystem, Payload: slices.Concat(parts...)} }

func outcomes(first uint64, codes ...byte) entry {
	return system([]byte{kindOutcomes}, packed(first, 8), packed(0, 16), codes)
}

func TestOnlyWhatIsCertifiedIsDelivered(t *testing.T) {
	w := newWorld(t)
	for name, c := range map[string]struct {
		want  error
		spoil func(*delivery)
	}{
		"another payload":      {errSignature, func(d *delivery) { d.Entries[0].Payload = blob("x") }},
		"another sender":       {errSignature, func(d *delivery) { d.Entries[0].Sender[0] = 1 }},
		"another bundle":       {errSignature, func(d *delivery) { d.Sequence++ }},
		"cut short":            {errSignature, func(d *delivery) { d.Entries = d.Entries[:1] }},
		"our own validators":   {errSignature, func(d *delivery) { *d = w.certify(*d, here, ours, 0, 1) }},
		"for another chain":    {errSignature, func(d *delivery) { *d = w.certify(*d, 3, theirs, 0, 1) }},
		"one signs twice":      {errSignature, func(d *delivery) { copy(d.Signatures[64:], d.Signatures) }},
		"most heads, 60 stake": {errStake, func(d *delivery) { *d = w.certify(*d, here, theirs, 1, 2, 3) }},
		"nobody":               {errStake, func(d *delivery) { *d = w.certify(*d, here, theirs) }},
		"beyond the table":     {errMalformed, func(d *delivery) { d.Signers[0] |= 16; d.Signatures = slices.Repeat(d.Signatures, 2) }},
		"a signature is short": {errMalformed, func(d *delivery) { d.Signatures = d.Signatures[:127] }},
		"a gap":                {errGap, func(d *delivery) { d.Entries = d.Entries[1:]; *d = w.certify(*d, here, theirs, 0, 1) }},
		"an endless bundle":    {errSequence, func(d *delivery) { d.Sequence = 1 << 63; *d = w.certify(*d, here, theirs, 0, 1) }},
		"an endless fee":       {errMalformed, func(d *delivery) { d.Entries[0].Fee[0] = 1; *d = w.certify(*d, here, theirs, 0, 1) }},
		"an unknown source":    {errNotConnected, func(d *delivery) { d.From = 3 }},
	} {
		t.Log(name)
		d := w.next(theirs, 1, entry{}, entry{})
		c.spoil(&d)
		w.expect(c.want, w.deliver(d))
	}
}

func TestEntriesRunOnceAndAreReported(t *testing.T) {
	w := newWorld(t)
	d := w.next(theirs, 1, entry{Flags: flagReceipt, Payload: blob("hello")}, entry{Deadline: begin - 1}, entry{Flags: flagAsk})
	w.expect(nil, w.deliver(d))
	same(w, outcomes(1, executed, expired, failed).Payload.String(), w.lastSent().Payload.String())
	w.expect(errDelivered, w.deliver(d))

	overlapping := w.next(theirs, 1, entry{})
	overlapping.Entries = slices.Insert(overlapping.Entries, 0, entry{Index: 1, Payload: blob("forged")})
	w.expect(nil, w.deliver(overlapping))
	same(w, "hello", string(get[entry](w.app.draft(), key("in", there, 1)).Payload))
}

func TestATableEndsItsSignersWord(t *testing.T) {
	w := newWorld(t)
	update := system(writeTable(2, begin+1000, theirNext.members))
	w.expect(errEpochEnds, w.deliver(w.next(theirs, 1, update, entry{})))
	w.expect(nil, w.deliver(w.next(theirs, 1, update)))
	same(w, "0x040000000000000002", w.lastSent().Payload.String())
	w.expect(errEpoch, w.deliver(w.next(theirs, 1, entry{})))
	w.expect(errSignature, w.deliver(w.next(theirs, 2, entry{})))
	twice := slices.Repeat(theirs.members[:1], 2)
	w.expect(nil, w.deliver(w.next(theirNext, 2, system(writeTable(1, begin, theirs.members)), system(writeTable(3, begin, twice)))))
	same(w, 2, w.link().Epoch)
}

func TestAnExpiredTableCountsNoMoreAndAVoteRenewsIt(t *testing.T) {
	w := newWorld(t)
	renewal := proposal{Chain: there, Table: writeTable(5, begin+2000, theirNext.members)}
	w.now += 1000
	w.expect(nil, w.deliver(w.next(theirs, 1, entry{})))
	w.expect(errStillCounts, w.vote(0, renewal))
	w.now++
	w.expect(errExpired, w.deliver(w.next(theirs, 1, entry{})))
	w.decide(renewal)
	w.expect(nil, w.deliver(w.next(theirNext, 5, entry{})))
}

func TestTheNextTableIsAnnounced(t *testing.T) {
	w := newWorld(t)
	members := slices.Clone(ours.members)
	members[3].Power = 15
	w.decide(proposal{Member: &members[3]})
	same(w, 105, w.validators.TotalVotingPower())
	w.expect(errBusy, w.vote(2, proposal{Member: &members[0]}))
	same(w, writeTable(2, w.now+tableSeconds, members).String(), w.lastSent().Payload.String())
	w.now += tableSeconds / 2
	w.block()
	same(w, writeTable(3, w.now+tableSeconds, members).String(), w.lastSent().Payload.String())
}

func TestOneValidatorDecidesNothing(t *testing.T) {
	w := newWorld(t)
	greedy := ours.members[0]
	greedy.Power = 1000
	p := proposal{Member: &greedy}
	w.expect(errNoValidator, w.tx(stranger, transaction{Vote: &p}))
	for range 3 {
		same(w, errBusy.Error(), w.block(w.vote(0, p), w.vote(0, p))[1].Log)
	}
	w.expect(nil, w.vote(2, p))
	same(w, 100, w.validators.TotalVotingPower())
	for _, m := range []member{
		{greedy.Key, greedy.ConsensusKey, -1, "h"}, {greedy.Key, greedy.ConsensusKey, math.MaxInt64, "h"},
		{greedy.Key, word(99), 1, "h"}, {address{1}, greedy.ConsensusKey, 1, "h"},
		{address{1}, blob{1}, 1, "h"}, {address{1}, word(99), 0, "h"}, {address{}, word(99), 1, "h"},
	} {
		w.expect(errMember, w.vote(0, proposal{Member: &m}))
	}
}

func TestASenderIsWhoSigned(t *testing.T) {
	w := newWorld(t)
	tx := w.send(1)
	w.expect(nil, tx)
	same(w, keyOf(stranger), w.lastSent().Sender)
	w.expect(errReplay, tx)
	w.expect(errMalformed, append(tx, ' '))
	w.expect(nil, bytes.Replace(tx, []byte(`["0x"]`), []byte(`["0xff"]`), 1)) // as some key that nobody has
	same(w, false, keyOf(stranger) == w.lastSent().Sender)
	w.expect(errOtherChain, transaction{Chain: there, Until: 99}.signed(stranger))
	w.expect(errLate, transaction{Chain: here, Until: 1}.signed(stranger))
}

func TestASendMayHaveAGasLimit(t *testing.T) {
	w := newWorld(t)
	send := func(gas uint64) []byte {
		return w.tx(stranger, transaction{Send: &sending{To: there, Payloads: make([]blob, 1), GasLimit: gas}})
	}
	for _, gas := range []uint64{gasLimitMin, 0, gasLimitMax} {
		w.expect(nil, send(gas))
		same(w, gas, w.lastSent().GasLimit)
	}
	for _, gas := range []uint64{gasLimitMin - 1, gasLimitMax + 1, math.MaxUint64} {
		w.expect(errGasLimit, send(gas))
	}
}

// The file was recorded from the application as it was before sends had gas limits. Never regenerate it.
func TestOldBlocksReplayIdentically(t *testing.T) {
	w := &world{T: t, app: newApp(dbm.NewMemDB())}
	must(w.app.InitChain(t.Context(),
		&abci.RequestInitChain{Time: time.Unix(begin, 0), AppStateBytes: must(json.Marshal(genesis{here, ours.members}))}))
	for line := range bytes.Lines(must(os.ReadFile("testdata/blocks-without-gas-limits.jsonl"))) {
		var old struct {
			Time    uint64
			Txs     [][]byte
			Codes   []uint32
			AppHash hash
		}
		same(w, nil, json.Unmarshal(line, &old))
		w.now = old.Time
		result := w.finalize(old.Txs...)
		for i, code := range old.Codes {
			same(w, code, result.TxResults[i].Code)
		}
		same(w, old.AppHash, hash(result.AppHash))
		must(w.app.Commit(t.Context(), nil))
	}
	same(w, 4, w.link().Messages)
}

func TestSendingWaitsForReceipts(t *testing.T) {
	w := newWorld(t)
	w.expect(nil, w.send(waitingMax))
	w.expect(nil, w.deliver(w.next(theirs, 1, outcomes(math.MaxUint64, 1, 1, 1), outcomes(1, 9), outcomes(waitingMax, 1, 1))))
	w.expect(errFull, w.send(1))
	w.expect(nil, w.deliver(w.next(theirs, 1, outcomes(1, executed, failed))))
	w.expect(errFull, w.send(3))
	w.expect(nil, w.send(2))
}

func TestANoticeIsSkippedAndASystemEntryMayAskForAReceipt(t *testing.T) {
	w := newWorld(t)
	sent, confirmed := w.link().Sent, w.link().Confirmed
	w.expect(nil, w.deliver(w.next(theirs, 1, system([]byte{7, 1}))))
	same(w, sent, w.link().Sent)

	asking := system([]byte{kindConfirmation}, packed(0, 8))
	asking.Flags |= flagReceipt
	w.expect(nil, w.deliver(w.next(theirs, 1, asking)))
	same(w, sent+1, w.link().Sent)
	same(w, string(outcomes(2, executed).Payload), string(w.lastSent().Payload))
	same(w, confirmed, w.link().Confirmed)
}

func TestADeliveryThatEndsAtOnceKeepsNoOtherOutOfTheMempool(t *testing.T) {
	w := newWorld(t)
	d := w.next(theirs, 1, entry{})
	check := func(tx []byte) uint32 { return must(w.app.CheckTx(t.Context(), &abci.RequestCheckTx{Tx: tx})).Code }
	same(w, codeRefused, check(transaction{Chain: here, Until: w.app.pool.block.Height, Deliver: &d}.signed(ours.secrets[0])))
	same(w, 0, check(w.deliver(d)))
	same(w, codeDelivered, check(w.deliver(d)))
}

func TestABlockRunsAgainAfterACrash(t *testing.T) {
	w := newWorld(t)
	tx := w.send(50)
	same(w, 0, must(w.app.CheckTx(t.Context(), &abci.RequestCheckTx{Tx: w.send(1)})).Code)
	before := hash(w.finalize(tx).AppHash)
	w.app = newApp(w.app.tree.db)
	same(w, 2, must(w.app.Info(t.Context(), nil)).LastBlockHeight)
	w.block(tx)
	same(w, before, w.app.root)
}

// Spoiled transactions are signed by validators, and spoiled reports are certified, so that they get far.
func TestGarbageHaltsNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	spoil := func(good []byte, letters string) []byte {
		at := random.IntN(len(good))
		gone := []int{0, 1, 1, 1, 3, len(good)}[random.IntN(6)]
		return slices.Concat(good[:at], []byte{letters[random.IntN(len(letters))]}, good[min(len(good), at+gone):])
	}
	for range 100 {
		w := newWorld(t)
		table := writeTable(2, begin, theirs.members)
		for _, report := range []blob{outcomes(1, 1).Payload, append(blob{kindAnswer}, word(1)...), table} {
			w.expect(nil, w.deliver(w.next(theirs, 1, system(spoil(report, "\x00\x01\x03\x04\xff")))))
		}
		for _, good := range [][]byte{w.send(2), w.deliver(w.next(theirs, 1, entry{})),
			w.vote(0, proposal{Chain: 3, Table: table}), w.vote(0, proposal{Member: &ours.members[3]})} {
			body := spoil(good[signatureBytes:], `0019f-",}`)
			digest := crypto.Keccak256Hash([]byte(txPrefix), body)
			w.block(nil, spoil(good, "\x00\xff"), append(sign(digest, ours.secrets[0]), body...), append(sign(digest, ours.secrets[1]), body...))
			must(w.app.Query(t.Context(), &abci.RequestQuery{Path: string(body), Data: digest[:]}))
		}
		w.expect(nil, w.send(1))
	}
}
