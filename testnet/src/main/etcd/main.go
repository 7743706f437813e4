// The etcd of test networks: the server as its makers wrote it, with "ctl" in front their etcdctl,
// and with "utl" in front the snapshot commands of their etcdutl. `go install` refuses all three,
// because their modules have replace directives.
package main

import (
	"os"

	"github.com/spf13/cobra"
	"go.etcd.io/etcd/etcdctl/v3/ctlv3"
	"go.etcd.io/etcd/etcdutl/v3/etcdutl"
	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() {
	tool := ""
	if len(os.Args) > 1 {
		tool = os.Args[1]
	}
	switch tool {
	case "ctl":
		os.Args = os.Args[1:]
		ctlv3.MustStart()
	case "utl":
		os.Args = os.Args[1:]
		runEtcdutl()
	default:
		etcdmain.Main(os.Args)
	}
}

// The root command of etcdutl is in its package main, which cannot be imported.
func runEtcdutl() {
	root := &cobra.Command{Use: "etcdutl"}
	root.PersistentFlags().StringVarP(&etcdutl.OutputFormat, "write-out", "w", "simple", "output format")
	root.AddCommand(etcdutl.NewSnapshotCommand())
	if root.Execute() != nil {
		os.Exit(1)
	}
}
