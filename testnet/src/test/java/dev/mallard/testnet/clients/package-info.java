/**
 * Tests that run the bridge on real GoQuorum and Sonic networks. They take those clients from the
 * {@code PATH}, and run only with the Maven profile {@code clients}.
 */
@NullMarked
package dev.mallard.testnet.clients;

import org.jspecify.annotations.NullMarked;
