/**
 * The commands for ledgers (sources without contracts, such as etcd), and for mirroring and
 * reconciling etcd keys.
 */
@NullMarked
package dev.mallard.app.cli.ledger;

import org.jspecify.annotations.NullMarked;
