package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/libs/log"
	"github.com/cometbft/cometbft/node"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/privval"
	"github.com/cometbft/cometbft/proxy"
	"github.com/cometbft/cometbft/types"
	"github.com/ethereum/go-ethereum/accounts/keystore"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/spf13/viper"
)

const (
	blockBytesMax = 2 << 20
	portsPerNode  = 10
	// Guards nothing: the key lies beside it in plain text too.
	password = "password"
)

// writeNetwork makes a home for each validator of a chain on this machine. One of power 0 may be voted in later.
func writeNetwork(dir string, id uint64, powers []int64, basePort int, pause time.Duration) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	g := genesis{ID: id}
	var homes []*config.Config
	var peers []string
	for i, power := range powers {
		at := func(offset int) string { return fmt.Sprintf("127.0.0.1:%d", basePort+portsPerNode*i+offset) }
		c := localConfig(pause).SetRoot(filepath.Join(dir, fmt.Sprint("node", i)))
		c.RPC.ListenAddress, c.P2P.ListenAddress = "tcp://"+at(0), "tcp://"+at(1)
		config.EnsureRoot(c.RootDir)
		m, err := writeMember(c, power, at(2))
		if err != nil {
			return err
		}
		if power != 0 {
			g.Members = append(g.Members, m)
		}
		homes = append(homes, c)
		peers = append(peers, p2p.IDAddressString(must(p2p.LoadOrGenNodeKey(c.NodeKeyFile())).ID(), at(1)))
	}
	doc := types.GenesisDoc{
		ChainID: fmt.Sprint("mallard-", id), GenesisTime: time.Now().UTC(),
		ConsensusParams: types.DefaultConsensusParams(), AppState: must(json.Marshal(g)),
	}
	doc.ConsensusParams.Block.MaxBytes = blockBytesMax
	for i, c := range homes {
		c.P2P.PersistentPeers = strings.Join(slices.Concat(peers[:i], peers[i+1:]), ",")
		config.WriteConfigFile(configFile(c.RootDir), c)
		if err := doc.SaveAs(c.GenesisFile()); err != nil {
			return err
		}
	}
	return nil
}

func localConfig(pause time.Duration) *config.Config {
	c := config.DefaultConfig()
	c.P2P.PexReactor, c.P2P.AddrBookStrict, c.P2P.AllowDuplicateIP = false, false, true
	c.Mempool.MaxTxBytes = txBytesMax
	c.TxIndex.Indexer = "null"
	c.Consensus.TimeoutPropose, c.Consensus.TimeoutCommit = time.Second, pause
	c.Consensus.TimeoutPrevote, c.Consensus.TimeoutPrecommit = pause, pause
	c.Consensus.PeerGossipSleepDuration = 50 * time.Millisecond
	return c
}

func writeMember(c *config.Config, power int64, endpoint string) (member, error) {
	secret := must(crypto.GenerateKey())
	consensus := privval.LoadOrGenFilePV(c.PrivValidatorKeyFile(), c.PrivValidatorStateFile())
	m := member{crypto.PubkeyToAddress(secret.PublicKey), consensus.Key.PubKey.Bytes(), power, endpoint}
	locked := must(keystore.EncryptKey(&keystore.Key{Address: m.Key, PrivateKey: secret}, password, keystore.LightScryptN, 1))
	file := func(name string) string { return filepath.Join(c.RootDir, name) }
	return m, errors.Join(
		crypto.SaveECDSA(file("bridge-key.hex"), secret),
		os.WriteFile(file("bridge-key.json"), locked, 0o600),
		os.WriteFile(file("bridge-key.password"), []byte(password+"\n"), 0o600),
		os.WriteFile(file("member.json"), must(json.Marshal(m)), 0o644))
}

func configFile(home string) string { return filepath.Join(home, "config", "config.toml") }

// start runs CometBFT and the application in this process, until it is told to stop.
func start(home string) error {
	c, file := config.DefaultConfig(), viper.New()
	file.SetConfigFile(configFile(home))
	if err := errors.Join(file.ReadInConfig(), file.Unmarshal(c)); err != nil {
		return err
	}
	db, err := config.DefaultDBProvider(&config.DBContext{ID: "application", Config: c.SetRoot(home)})
	if err != nil {
		return err
	}
	stop, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	n, err := node.NewNode(c,
		privval.LoadFilePV(c.PrivValidatorKeyFile(), c.PrivValidatorStateFile()), must(p2p.LoadNodeKey(c.NodeKeyFile())),
		proxy.NewLocalClientCreator(newApp(db)), node.DefaultGenesisDocProviderFunc(c), config.DefaultDBProvider,
		node.DefaultMetricsProvider(c.Instrumentation), log.NewFilter(log.NewTMLogger(os.Stderr), log.AllowError()))
	if err != nil {
		return err
	}
	if err := n.Start(); err != nil {
		return err
	}
	<-stop.Done()
	return n.Stop()
}
