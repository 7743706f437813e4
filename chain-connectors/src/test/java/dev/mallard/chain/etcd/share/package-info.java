/** Two real etcd clusters, between which tests carry messages by hand. */
@NullMarked
package dev.mallard.chain.etcd.share;

import org.jspecify.annotations.NullMarked;
