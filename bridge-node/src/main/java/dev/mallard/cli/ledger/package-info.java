/**
 * The commands for ledgers (chains without contracts, such as an etcd cluster), and for mirroring
 * and reconciling etcd keys.
 */
@NullMarked
package dev.mallard.cli.ledger;

import org.jspecify.annotations.NullMarked;
