/**
 * The values that the contract readers of all chain families return. This package is not published
 * API, and may change in any release.
 */
@NullMarked
package dev.mallard.chain.model;

import org.jspecify.annotations.NullMarked;
