/**
 * The demos and benchmarks that run on local networks with etcd clusters. They set up replication
 * with the operators' commands, and verify it by comparing etcd's own revision history with what
 * arrived, so that this comparison does not rely on the bridge nodes' reports.
 */
@NullMarked
package dev.mallard.testnet.scenarios.etcd;

import org.jspecify.annotations.NullMarked;
