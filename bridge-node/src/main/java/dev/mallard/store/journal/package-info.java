/**
 * What safety depends on: signing high-water marks, bundles and frontiers, with group commit and
 * recovery ([G-3], [CERT-1]).
 */
@NullMarked
package dev.mallard.store.journal;

import org.jspecify.annotations.NullMarked;
