/** The demos and benchmarks that run on local networks with etcd clusters. */
@NullMarked
package dev.mallard.testnet.etcd;

import org.jspecify.annotations.NullMarked;
