/**
 * Completes a transaction group with the references, budget and fee that simulation shows it to
 * need. This package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.plan;

import org.jspecify.annotations.NullMarked;
