// A chain without contracts that Mallard can connect: CometBFT and a small application. See docs/integrate/COMETBFT.md.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	rpc "github.com/cometbft/cometbft/rpc/client/http"
	flag "github.com/spf13/pflag"
)

const usage = `usage: mallard-abci COMMAND
  init DIR --chain ID --powers 40,30,20,10 --base-port PORT [--pause 500ms]
  start HOME
with --rpc URL:
  head                       the newest block, for chain.trusted-block
  get KEY                    a value of the state
  table [--chain ID]         the present table, or the one that a chain connects with
with --rpc URL --key FILE:
  send TEXT... --chain ID [--recipient ADDRESS] [--deadline UNIX-SECONDS] [--gas-limit GAS]
  connect TABLE --chain ID   vote for the validators of another chain
  power MEMBER.json POWER    vote for a validator's power; 0 removes it`

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	chain := flag.Uint64("chain", 0, "")
	powers := flag.Int64Slice("powers", []int64{1}, "")
	basePort := flag.Int("base-port", 26657, "")
	pause := flag.Duration("pause", 500*time.Millisecond, "")
	url := flag.String("rpc", "http://127.0.0.1:26657", "")
	keyFile := flag.String("key", "", "")
	deadline := flag.Uint64("deadline", 0, "")
	gasLimit := flag.Uint64("gas-limit", 0, "")
	var recipient address
	flag.TextVar(&recipient, "recipient", address{}, "")
	flag.Usage = func() { fmt.Println(usage) }
	flag.Parse()
	node, err := rpc.NewWithTimeout(*url, "/websocket", timeoutSeconds)
	if err != nil {
		return err
	}
	c, command, first, count := client{node}, flag.Arg(0), flag.Arg(1), flag.NArg()-1
	switch {
	case command == "init" && count == 1 && int64(*chain) > 0:
		return writeNetwork(first, *chain, *powers, *basePort, *pause)
	case command == "start" && count == 1:
		return start(first)
	case command == "head" && count == 0:
		return show(c.head())
	case command == "get" && count == 1:
		var value json.RawMessage
		err := c.get(first, &value)
		return show(string(value), err)
	case command == "table" && count == 0:
		return show(c.tableFor(*chain))
	case command == "send" && count > 0:
		m := sending{To: *chain, Recipient: recipient, Deadline: *deadline, GasLimit: *gasLimit}
		for _, text := range flag.Args()[1:] {
			m.Payloads = append(m.Payloads, blob(text))
		}
		return c.submit(transaction{Send: &m}, *keyFile)
	case command == "connect" && count == 1:
		p := proposal{Chain: *chain}
		if err := p.Table.UnmarshalText([]byte(first)); err != nil {
			return err
		}
		return c.submit(transaction{Vote: &p}, *keyFile)
	case command == "power" && count == 2:
		var m member
		file, err := os.ReadFile(first)
		if err != nil {
			return err
		}
		if err := errors.Join(json.Unmarshal(file, &m), json.Unmarshal([]byte(flag.Arg(2)), &m.Power)); err != nil {
			return err
		}
		return c.submit(transaction{Vote: &proposal{Member: &m}}, *keyFile)
	}
	return errors.New(usage)
}

func show(value any, err error) error {
	if err == nil {
		fmt.Println(value)
	}
	return err
}
