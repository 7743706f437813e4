/**
 * Tests an operator's procedures for the etcd mirror, on real etcd members and bridge nodes with
 * mutual TLS.
 */
package dev.mallard.testnet.mirror;
