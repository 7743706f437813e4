/**
 * Tests of repository-wide rules, such as the allowed package dependencies, and that every protocol
 * clause has an implementation and a test.
 */
@NullMarked
package dev.mallard.testnet.rules;

import org.jspecify.annotations.NullMarked;
