/**
 * Deploys, verifies and administers token routes for their issuers, and gas pools for their
 * sponsors.
 */
@NullMarked
package dev.mallard.operations.evm.issuer;

import org.jspecify.annotations.NullMarked;
