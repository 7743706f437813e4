package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	rpc "github.com/cometbft/cometbft/rpc/client/http"
	"github.com/ethereum/go-ethereum/crypto"
)

const (
	txLifeBlocks   = 100
	timeoutSeconds = 30
)

var errAbsent = errors.New("no such key")

// client asks a node for the commands of this program. Unlike a bridge node it believes what it is told.
type client struct{ *rpc.HTTP }

func (c client) get(key string, value any) error {
	answer, err := c.ABCIQuery(context.Background(), key, nil)
	if err != nil {
		return err
	}
	if len(answer.Response.Value) == 0 {
		return fmt.Errorf("%w: %s", errAbsent, key)
	}
	return json.Unmarshal(answer.Response.Value, value)
}

// submit returns when the transaction has run.
func (c client) submit(tx transaction, keyFile string) error {
	secret, err := crypto.LoadECDSA(keyFile)
	if err != nil {
		return fmt.Errorf("--key: %w", err)
	}
	if err := errors.Join(c.get("id", &tx.Chain), c.get("height", &tx.Until)); err != nil {
		return err
	}
	tx.Until, tx.Salt = tx.Until+txLifeBlocks, rand.Uint64()
	raw := tx.signed(secret)
	answer, err := c.BroadcastTxSync(context.Background(), raw)
	if err != nil {
		return err
	}
	if answer.Code != 0 {
		return fmt.Errorf("refused: %s", answer.Log)
	}
	id := key("tx", crypto.Keccak256Hash(crypto.PubkeyToAddress(secret.PublicKey).Bytes(), raw[signatureBytes:]))
	for end := time.Now().Add(timeoutSeconds * time.Second); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if err := c.get(id, &block{}); !errors.Is(err, errAbsent) {
			return err
		}
	}
	return fmt.Errorf("%s has not run yet; it may until block %d", id, tx.Until)
}

// tableFor returns the table that certifies the first entries to a chain; the present one if that is not connected.
func (c client) tableFor(chain uint64) (table blob, err error) {
	var id uint64
	var present council
	if err := errors.Join(c.get("id", &id), c.get("council", &present)); err != nil {
		return nil, err
	}
	l := link{FirstEpoch: present.Epoch}
	if err := c.get(key("link", chain), &l); err != nil && !errors.Is(err, errAbsent) {
		return nil, err
	}
	err = c.get(key("table", id, l.FirstEpoch), &table)
	return table, err
}

// head returns the newest block, as chain.trusted-block wants it.
func (c client) head() (string, error) {
	status, err := c.Status(context.Background())
	if err != nil {
		return "", err
	}
	if status.SyncInfo.LatestBlockHeight == 0 || status.SyncInfo.CatchingUp {
		return "", errors.New("the node is not ready yet")
	}
	return fmt.Sprintf("%d:%s", status.SyncInfo.LatestBlockHeight, status.SyncInfo.LatestBlockHash), nil
}
