// Command plugin serves the unmodified subnet-evm VM to avalanchego.
//
// It replaces subnet-evm's own entry point, which exits unless it may open 32768 files. That number
// has no flag and exceeds the hard limit of many containers; a test network needs far fewer.
package main

import (
	"context"
	"log"
	"os"
	"time"

	"github.com/ava-labs/avalanchego/vms/rpcchainvm"
	"github.com/ava-labs/subnet-evm/plugin/evm"
)

func main() {
	go exitWith(os.Getppid())
	if err := rpcchainvm.Serve(context.Background(), new(evm.VM)); err != nil {
		log.Fatal(err)
	}
}

// exitWith makes kill -9 of avalanchego a crash of the whole node. A plugin ignores SIGTERM until
// its node announces a shutdown, so an orphan would run on and keep the L1's database locked.
func exitWith(parent int) {
	for os.Getppid() == parent {
		time.Sleep(100 * time.Millisecond)
	}
	os.Exit(1)
}
