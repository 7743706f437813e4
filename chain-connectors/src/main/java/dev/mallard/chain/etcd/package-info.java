/** Uses etcd clusters as ledgers, through etcd's gRPC API. */
@NullMarked
package dev.mallard.chain.etcd;

import org.jspecify.annotations.NullMarked;
