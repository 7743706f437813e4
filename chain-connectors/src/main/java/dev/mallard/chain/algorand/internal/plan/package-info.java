/**
 * Completes a transaction group with the references, budget and fee that simulation shows it to
 * need. Test networks also execute groups and deploy through this package. This package is internal
 * and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.plan;

import org.jspecify.annotations.NullMarked;
