package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ava-labs/avalanchego/genesis"
	"github.com/ava-labs/avalanchego/ids"
	"github.com/ava-labs/avalanchego/staking"
	"github.com/ava-labs/avalanchego/utils/constants"
	"github.com/ava-labs/avalanchego/utils/crypto/bls/signer/localsigner"
	"github.com/ava-labs/avalanchego/vms/platformvm/signer"
)

const (
	// Not the id "local": avalanchego fixes that network's genesis, and so its validators.
	networkID    = 88888
	portsPerNode = 2
)

// initNetwork writes the primary network's genesis and each validator's keys and config file.
func initNetwork(args []string) error {
	flags := flag.NewFlagSet("init", flag.ExitOnError)
	folder := flags.String("dir", "", "new folder for the network")
	plugin := flags.String("plugin", "", "the subnet-evm program")
	count := flags.Int("validators", 1, "number of nodes")
	port := flags.Int("base-port", 9650, "node i serves HTTP at this port + 2i, and peers at the next")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if *folder == "" || *plugin == "" || *count < 1 {
		return errors.New("init needs --dir, --plugin and at least one validator")
	}
	dir, err := filepath.Abs(*folder)
	if err != nil {
		return err
	}
	if entries, _ := os.ReadDir(dir); len(entries) > 0 {
		return fmt.Errorf("%s is not empty; name a new folder", dir)
	}
	if err := installPlugin(*plugin, filepath.Join(dir, "plugins")); err != nil {
		return err
	}
	stakers := make([]genesis.Staker, *count)
	for i := range stakers {
		if stakers[i], err = newStaker(filepath.Join(nodeDir(dir, i), "staking")); err != nil {
			return err
		}
	}
	for i := range stakers {
		if err := configOf(dir, i, *port, stakers).write(); err != nil {
			return err
		}
	}
	return writeGenesis(filepath.Join(dir, "genesis.json"), stakers)
}

// installPlugin copies the program to the name that avalanchego looks for: its VM id.
func installPlugin(program, dir string) error {
	content, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, constants.SubnetEVMID.String()), content, 0o755)
}

// newStaker writes a node's TLS and BLS keys under avalanchego's default names.
func newStaker(dir string) (staker genesis.Staker, err error) {
	keyFile, certFile := filepath.Join(dir, "staker.key"), filepath.Join(dir, "staker.crt")
	if err := staking.InitNodeStakingKeyPair(keyFile, certFile); err != nil {
		return staker, err
	}
	pair, err := staking.LoadTLSCertFromFiles(keyFile, certFile)
	if err != nil {
		return staker, err
	}
	cert, err := staking.ParseCertificate(pair.Leaf.Raw)
	if err != nil {
		return staker, err
	}
	blsKey, err := localsigner.FromFileOrPersistNew(filepath.Join(dir, "signer.key"))
	if err != nil {
		return staker, err
	}
	staker.NodeID = ids.NodeIDFromCert(cert)
	staker.RewardAddress = genesis.EWOQKey.Address()
	staker.Signer, err = signer.NewProofOfPossession(blsKey)
	return staker, err
}

func configOf(dir string, index, basePort int, stakers []genesis.Staker) nodeConfig {
	var peerIPs, peerIDs []string
	for i, peer := range stakers {
		if i != index {
			peerIPs = append(peerIPs, fmt.Sprintf("%s:%d", loopback, basePort+portsPerNode*i+1))
			peerIDs = append(peerIDs, peer.NodeID.String())
		}
	}
	return nodeConfig{
		NetworkID:   networkID,
		GenesisFile: filepath.Join(dir, "genesis.json"),
		DataDir:     nodeDir(dir, index),
		PluginDir:   filepath.Join(dir, "plugins"),
		PublicIP:    loopback,
		HTTPHost:    loopback,
		HTTPPort:    basePort + portsPerNode*index,
		StakingHost: loopback,
		StakingPort: basePort + portsPerNode*index + 1,
		PeerIPs:     strings.Join(peerIPs, ","),
		PeerIDs:     strings.Join(peerIDs, ","),
		FileLimit:   4096,
	}
}

// writeGenesis takes avalanchego's local genesis, which funds its public test key, with new stakers.
func writeGenesis(path string, stakers []genesis.Staker) error {
	config := genesis.LocalConfig
	config.NetworkID = networkID
	config.StartTime = uint64(time.Now().Add(-time.Minute).Unix()) // P-Chain gas accrues from here
	config.InitialStakers = stakers
	unparsed, err := config.Unparse()
	if err != nil {
		return err
	}
	return writeJSON(path, unparsed)
}
