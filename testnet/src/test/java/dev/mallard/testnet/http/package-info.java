/** The conformance suite that every HTTP client passes. */
@NullMarked
package dev.mallard.testnet.http;

import org.jspecify.annotations.NullMarked;
