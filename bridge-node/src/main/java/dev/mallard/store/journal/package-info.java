/**
 * The journal, which stores the records that safety depends on: signing high-water marks, bundles
 * and frontiers. It provides group commit and crash recovery ([G-3], [CERT-1]).
 */
@NullMarked
package dev.mallard.store.journal;

import org.jspecify.annotations.NullMarked;
