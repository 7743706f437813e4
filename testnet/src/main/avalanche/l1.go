package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/ava-labs/avalanchego/api/info"
	"github.com/ava-labs/avalanchego/genesis"
	"github.com/ava-labs/avalanchego/ids"
	"github.com/ava-labs/avalanchego/snow/consensus/snowball"
	"github.com/ava-labs/avalanchego/utils/constants"
	"github.com/ava-labs/avalanchego/utils/units"
	"github.com/ava-labs/avalanchego/vms/platformvm"
	"github.com/ava-labs/avalanchego/vms/platformvm/txs"
	"github.com/ava-labs/avalanchego/vms/secp256k1fx"
	"github.com/ava-labs/avalanchego/wallet/subnet/primary"
	"github.com/ava-labs/avalanchego/wallet/subnet/primary/common"
)

const (
	createTimeout = 3 * time.Minute
	pollInterval  = 200 * time.Millisecond
	weiPerAccount = "1000000000000000000000000"
	// subnet-evm requires the genesis block's limit to equal that of its default fee config.
	blockGasLimit = "8000000"
)

var evmAddress = regexp.MustCompile(`^0x[0-9a-fA-F]{40}$`)

// createL1 makes the running nodes the validators of a new L1, and writes its id to D/blockchain-id.
func createL1(args []string) error {
	flags := flag.NewFlagSet("create", flag.ExitOnError)
	dir := flags.String("dir", "", "the folder that init wrote")
	chainID := flags.Uint64("chain-id", 0, "EVM chain id")
	fund := flags.String("fund", "", "comma-separated addresses that get a million native tokens each")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if *dir == "" || *chainID == 0 || *fund == "" {
		return errors.New("create needs --dir, --chain-id and --fund")
	}
	firstBlock, err := evmGenesis(*chainID, strings.Split(*fund, ","))
	if err != nil {
		return err
	}
	nodes, err := readConfigs(*dir)
	if err != nil {
		return err
	}
	if nodes[0].TrackSubnets != "" {
		return fmt.Errorf("%s already has an L1", *dir)
	}
	ctx, cancel := context.WithTimeout(context.Background(), createTimeout)
	defer cancel()
	subnet, chain, err := issue(ctx, nodes, firstBlock)
	if err != nil {
		return err
	}
	for _, node := range nodes {
		node.TrackSubnets = subnet.String()
		if err := errors.Join(node.write(), node.syncWrites(chain.String())); err != nil {
			return err
		}
	}
	fmt.Printf("restart the nodes; the L1 then answers at %s/ext/bc/%s/rpc\n", nodes[0].url(), chain)
	return os.WriteFile(filepath.Join(*dir, "blockchain-id"), []byte(chain.String()), 0o644)
}

// evmGenesis names no fee config, upgrade or precompile, so subnet-evm's defaults apply.
func evmGenesis(chainID uint64, accounts []string) ([]byte, error) {
	alloc := map[string]any{}
	for _, account := range accounts {
		if !evmAddress.MatchString(account) {
			return nil, fmt.Errorf("--fund: %q is not 0x and 40 hex digits", account)
		}
		alloc[account] = map[string]string{"balance": weiPerAccount}
	}
	return json.Marshal(map[string]any{
		"config":     map[string]any{"chainId": chainID},
		"timestamp":  fmt.Sprint(time.Now().Unix()), // upgrades such as Cancun activate by time
		"gasLimit":   blockGasLimit,
		"difficulty": "0",
		"alloc":      alloc,
	})
}

// issue sends the three P-Chain transactions and returns when every node has accepted them.
func issue(ctx context.Context, nodes []nodeConfig, firstBlock []byte) (subnet, chain ids.ID, err error) {
	validators, err := awaitValidators(ctx, nodes)
	if err != nil {
		return subnet, chain, err
	}
	keys := secp256k1fx.NewKeychain(genesis.EWOQKey)
	wallet, err := primary.MakePWallet(ctx, nodes[0].url(), keys, primary.WalletConfig{})
	if err != nil {
		return subnet, chain, err
	}
	deadline := common.WithContext(ctx)
	owner := &secp256k1fx.OutputOwners{Threshold: 1, Addrs: keys.Addresses().List()}
	fmt.Println("creating the subnet")
	tx, err := wallet.IssueCreateSubnetTx(owner, deadline)
	if err != nil {
		return subnet, chain, err
	}
	subnet = tx.ID()
	fmt.Println("creating the chain")
	tx, err = wallet.IssueCreateChainTx(subnet, firstBlock, constants.SubnetEVMID, nil, "mallard", deadline)
	if err != nil {
		return subnet, chain, err
	}
	chain = tx.ID()
	fmt.Println("converting the subnet to an L1")
	// Without a validator manager contract the L1's validator set is fixed.
	tx, err = wallet.IssueConvertSubnetToL1Tx(subnet, chain, nil, validators, deadline)
	if err != nil {
		return subnet, chain, err
	}
	for _, node := range nodes {
		if err := platformvm.AwaitTxAccepted(platformvm.NewClient(node.url()), ctx, tx.ID(), pollInterval); err != nil {
			return subnet, chain, fmt.Errorf("%s: %w", node.url(), err)
		}
	}
	return subnet, chain, nil
}

// awaitValidators describes each node as an L1 validator, once its P-Chain runs and it has its peers.
func awaitValidators(ctx context.Context, nodes []nodeConfig) ([]*txs.ConvertSubnetToL1Validator, error) {
	// A poll samples K units of weight. With K in total it reaches every validator, and one of four
	// may be offline. With larger weights, that outage fails over a third of the polls, and a block
	// needs 20 successful polls in a row.
	weight := (snowball.DefaultParameters.K + len(nodes) - 1) / len(nodes)
	var validators []*txs.ConvertSubnetToL1Validator
	for _, node := range nodes {
		fmt.Println("waiting for", node.url())
		client := info.NewClient(node.url())
		for !isReady(ctx, client, len(nodes)-1) {
			select {
			case <-ctx.Done():
				return nil, fmt.Errorf("%s is not up with all its peers after %s", node.url(), createTimeout)
			case <-time.After(pollInterval):
			}
		}
		id, proof, err := client.GetNodeID(ctx)
		if err != nil {
			return nil, err
		}
		validators = append(validators, &txs.ConvertSubnetToL1Validator{
			NodeID:  id.Bytes(),
			Weight:  uint64(weight),
			Balance: units.KiloAvax, // pays the P-Chain's continuous validator fee
			Signer:  *proof,
		})
	}
	return validators, nil
}

func isReady(ctx context.Context, client *info.Client, peersWanted int) bool {
	if done, err := client.IsBootstrapped(ctx, "P"); err != nil || !done {
		return false
	}
	peers, err := client.Peers(ctx, nil)
	return err == nil && len(peers) >= peersWanted
}
