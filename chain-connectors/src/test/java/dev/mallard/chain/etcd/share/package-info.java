/**
 * Tests key sharing between two real etcd clusters. The tests relay the messages themselves,
 * without bridge nodes.
 */
@NullMarked
package dev.mallard.chain.etcd.share;

import org.jspecify.annotations.NullMarked;
