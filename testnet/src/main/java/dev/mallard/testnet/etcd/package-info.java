/**
 * Real etcd clusters with a bridge node process beside each member, and the demos and the
 * measurement that run on them. They are set up by the commands that operators use.
 */
@NullMarked
package dev.mallard.testnet.etcd;

import org.jspecify.annotations.NullMarked;
