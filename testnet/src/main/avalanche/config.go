package main

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
)

const loopback = "127.0.0.1"

// nodeConfig is avalanchego's config file. Empty values are written too: without these keys
// avalanchego joins mainnet and listens for peers on all interfaces.
type nodeConfig struct {
	NetworkID    uint32 `json:"network-id"`
	GenesisFile  string `json:"genesis-file"`
	DataDir      string `json:"data-dir"`
	PluginDir    string `json:"plugin-dir"`
	PublicIP     string `json:"public-ip"`
	HTTPHost     string `json:"http-host"`
	HTTPPort     int    `json:"http-port"`
	StakingHost  string `json:"staking-host"`
	StakingPort  int    `json:"staking-port"`
	BootstrapIPs string `json:"bootstrap-ips"`
	BootstrapIDs string `json:"bootstrap-ids"`
	// A node dials its state sync peers as it dials bootstrap nodes, but its P-Chain does not wait
	// for them. The validators can therefore start in any order.
	PeerIPs      string `json:"state-sync-ips"`
	PeerIDs      string `json:"state-sync-ids"`
	TrackSubnets string `json:"track-subnets"`
	// The default exceeds the hard limit of many containers.
	FileLimit int `json:"fd-limit"`
}

func (c nodeConfig) url() string {
	return fmt.Sprintf("http://%s:%d", loopback, c.HTTPPort)
}

func (c nodeConfig) write() error {
	return writeJSON(filepath.Join(c.DataDir, "config.json"), c)
}

// syncWrites changes the only subnet-evm setting that is not the default. By default its database
// buffers writes in memory: validators that are killed together lose their last accepted block, and
// then accept another at the same height.
func (c nodeConfig) syncWrites(blockchain string) error {
	dir := filepath.Join(c.DataDir, "configs", "chains", blockchain)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	database := base64.StdEncoding.EncodeToString([]byte(`{"sync":true}`))
	return writeJSON(filepath.Join(dir, "config.json"), map[string]string{"database-config": database})
}

func nodeDir(dir string, index int) string {
	return filepath.Join(dir, fmt.Sprintf("node%d", index))
}

func readConfigs(dir string) ([]nodeConfig, error) {
	var configs []nodeConfig
	for {
		path := filepath.Join(nodeDir(dir, len(configs)), "config.json")
		text, err := os.ReadFile(path)
		if os.IsNotExist(err) && len(configs) > 0 {
			return configs, nil
		}
		if err != nil {
			return nil, fmt.Errorf("--dir must be a folder that init wrote: %w", err)
		}
		var config nodeConfig
		if err := json.Unmarshal(text, &config); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		configs = append(configs, config)
	}
}

func writeJSON(path string, value any) error {
	text, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(path, append(text, '\n'), 0o644)
}
