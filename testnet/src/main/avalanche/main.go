// Command mallard-avalanche sets up an Avalanche L1 on a private network of this machine.
//
//	mallard-avalanche init --dir D --plugin SUBNET_EVM [--validators 4] [--base-port 9650]
//	avalanchego --config-file D/node0/config.json      (one process a validator)
//	mallard-avalanche create --dir D --chain-id 91001 --fund 0xADDRESS,0xADDRESS
//
// avalanchego reads the list of subnets to track at start-up, so restart the nodes after create.
package main

import (
	"errors"
	"fmt"
	"os"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "mallard-avalanche:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) > 0 {
		switch args[0] {
		case "init":
			return initNetwork(args[1:])
		case "create":
			return createL1(args[1:])
		}
	}
	return errors.New("the commands are init and create; each takes --help")
}
