/**
 * Uses etcd clusters as ledgers, through etcd's gRPC API.
 *
 * <p>etcd has no contracts, so the bridge keeps an append-only log of blocks under its own key
 * prefix. A conditional transaction appends each block, so etcd's consensus orders concurrent
 * writers and every block is final at once. The nodes that run beside the voting members are the
 * validators.
 */
@NullMarked
package dev.mallard.chain.etcd;

import org.jspecify.annotations.NullMarked;
