/** An operator's procedures for the etcd mirror, on real members and nodes with mutual TLS. */
package dev.mallard.testnet.mirror;
