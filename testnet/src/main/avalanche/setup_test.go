package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ava-labs/avalanchego/genesis"
)

func TestInitWritesAPrivateNetworkOnLoopback(t *testing.T) {
	dir := t.TempDir()
	args := []string{"init", "--dir", dir, "--plugin", os.DevNull, "--validators", "2"}
	if err := run(args); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(filepath.Join(dir, "node1", "config.json"))
	var config map[string]any
	if err := json.Unmarshal(text, &config); err != nil {
		t.Fatal(err)
	}
	for key, want := range map[string]any{
		"network-id": 88888.0, "bootstrap-ips": "", "bootstrap-ids": "", "state-sync-ips": "127.0.0.1:9651",
		"public-ip": "127.0.0.1", "http-host": "127.0.0.1", "staking-host": "127.0.0.1",
	} {
		if config[key] != want {
			t.Errorf("%s is %v, not %v", key, config[key], want)
		}
	}
	rules := genesis.GetStakingConfig(networkID)
	if _, _, err := genesis.FromFile(networkID, filepath.Join(dir, "genesis.json"), &rules); err != nil {
		t.Error(err)
	}
	if run(args) == nil {
		t.Error("a second init overwrote the network")
	}
}

func TestCreateNamesAMalformedAddress(t *testing.T) {
	err := run([]string{"create", "--dir", t.TempDir(), "--chain-id", "7", "--fund", "0x12"})
	if err == nil || !strings.Contains(err.Error(), `"0x12"`) {
		t.Errorf("got %v", err)
	}
}
