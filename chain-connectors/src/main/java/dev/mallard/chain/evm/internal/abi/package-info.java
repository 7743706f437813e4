/**
 * Holds the generated wrappers and encoders with which calls of the bridge contracts are built, the
 * topics of their events, and the Inbox's storage layout. This package is internal and may change
 * in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.abi;

import org.jspecify.annotations.NullMarked;
