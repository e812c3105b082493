// CoreDNS with only the plugins that cluster DNS needs.
//
// go.mod requires the same versions as ../kubernetes, so that most packages are compiled once for both.
package main

import (
	"github.com/coredns/coredns/coremain"
	_ "github.com/coredns/coredns/plugin/errors"
	_ "github.com/coredns/coredns/plugin/kubernetes"
)

func main() { coremain.Run() }
