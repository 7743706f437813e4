/** etcd clusters as ledgers, over the gRPC API. */
@NullMarked
package dev.mallard.chain.etcd;

import org.jspecify.annotations.NullMarked;
