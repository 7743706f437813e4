// The etcd of test networks: the server as its makers wrote it, and with "ctl" in front their
// etcdctl. `go install` refuses both, because their modules have replace directives.
package main

import (
	"os"

	"go.etcd.io/etcd/etcdctl/v3/ctlv3"
	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == "ctl" {
		os.Args = os.Args[1:]
		ctlv3.MustStart()
		return
	}
	etcdmain.Main(os.Args)
}
