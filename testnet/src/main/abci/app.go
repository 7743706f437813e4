package main

import (
	"context"
	"encoding/json"
	"errors"

	dbm "github.com/cometbft/cometbft-db"
	abci "github.com/cometbft/cometbft/abci/types"
	cmtcrypto "github.com/cometbft/cometbft/proto/tendermint/crypto"
)

const (
	codeRefused, codeDelivered = 1, 2
	// A delivery in the mempool keeps equal ones out. So it must live long enough to reach a block.
	spareBlocksMin = 5
)

// app is what CometBFT calls, one call at a time.
type app struct {
	abci.BaseApplication
	tree tree
	root hash   // committed
	next hash   // after the block that is being committed
	pool *state // with what waits in the mempool, so that deliveries can follow each other
}

// genesis is the app_state of the genesis file.
type genesis struct {
	ID      uint64   `json:"id"`
	Members []member `json:"members"`
}

func newApp(db dbm.DB) *app {
	a := &app{tree: tree{db, map[hash][]byte{}}}
	a.moveTo(a.tree.saved())
	return a
}

func (a *app) moveTo(root hash) {
	a.root = root
	a.pool = a.draft()
}

// draft begins the next block. Its hash and its own time are not known yet.
func (a *app) draft() *state {
	s := &state{changes: map[string][]byte{}, below: func(key string) []byte {
		value, _, err := a.tree.find(a.root, key)
		return must(value, err)
	}}
	last := get[block](s, key("block", get[uint64](s, "height")))
	s.block = block{Height: last.Height + 1, Parent: last.Hash, Time: last.Time, Before: a.root}
	return s
}

func (a *app) seal(s *state) hash {
	s.put("height", s.block.Height)
	s.put(key("block", s.block.Height), s.block)
	return a.tree.with(a.root, s.changes)
}

// Info tells CometBFT which blocks to run again after a crash.
func (a *app) Info(context.Context, *abci.RequestInfo) (*abci.ResponseInfo, error) {
	return &abci.ResponseInfo{LastBlockHeight: int64(a.pool.block.Height - 1), LastBlockAppHash: a.root.Bytes()}, nil
}

func (a *app) InitChain(_ context.Context, request *abci.RequestInitChain) (*abci.ResponseInitChain, error) {
	var g genesis
	err := json.Unmarshal(request.AppStateBytes, &g)
	if err != nil {
		return nil, err
	}
	var c council
	var validators []abci.ValidatorUpdate
	for _, m := range g.Members {
		if c.Members, err = changed(c.Members, m); err != nil {
			return nil, err
		}
		validators = append(validators, m.update())
	}
	s := a.draft()
	s.block = block{Time: uint64(request.Time.Unix())}
	s.put("id", g.ID)
	s.beginEpoch(c)
	a.moveTo(a.seal(s)) // on disk with block 1
	return &abci.ResponseInitChain{Validators: validators, AppHash: a.root.Bytes()}, nil
}

func (a *app) CheckTx(_ context.Context, request *abci.RequestCheckTx) (*abci.ResponseCheckTx, error) {
	var spareBlocks uint64
	if request.Type == abci.CheckTxType_New {
		spareBlocks = spareBlocksMin
	}
	code, log := verdict(a.pool.run(request.Tx, spareBlocks))
	return &abci.ResponseCheckTx{Code: code, Log: log}, nil
}

// FinalizeBlock checks everything again: a proposer can put any bytes into its block.
func (a *app) FinalizeBlock(_ context.Context, request *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	s := a.draft()
	s.block.Hash, s.block.Time, s.tx = hash(request.Hash), uint64(request.Time.Unix()), hash(request.Hash)
	var results []*abci.ExecTxResult
	for _, tx := range request.Txs {
		code, log := verdict(s.run(tx, 0))
		results = append(results, &abci.ExecTxResult{Code: code, Log: log})
	}
	updates := s.endBlock()
	a.next = a.seal(s)
	return &abci.ResponseFinalizeBlock{TxResults: results, ValidatorUpdates: updates, AppHash: a.next.Bytes()}, nil
}

func (a *app) Commit(context.Context, *abci.RequestCommit) (*abci.ResponseCommit, error) {
	a.moveTo(a.next)
	return &abci.ResponseCommit{}, a.tree.save(a.root)
}

// Query takes a key as path, and an app hash as data; none for the newest. It returns the value, or its proof.
func (a *app) Query(_ context.Context, request *abci.RequestQuery) (*abci.ResponseQuery, error) {
	root := a.root
	if len(request.Data) == len(root) {
		root = hash(request.Data)
	}
	value, nodes, err := a.tree.find(root, request.Path)
	if code, log := verdict(err); err != nil || !request.Prove {
		return &abci.ResponseQuery{Code: code, Log: log, Value: value}, nil
	}
	proof := &cmtcrypto.ProofOps{}
	for _, node := range nodes {
		proof.Ops = append(proof.Ops, cmtcrypto.ProofOp{Data: node})
	}
	return &abci.ResponseQuery{ProofOps: proof}, nil
}

func verdict(err error) (code uint32, log string) {
	switch {
	case err == nil:
		return abci.CodeTypeOK, ""
	case errors.Is(err, errDelivered):
		return codeDelivered, err.Error()
	}
	return codeRefused, err.Error()
}
