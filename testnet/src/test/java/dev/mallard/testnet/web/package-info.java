/** Tests the web UI and the TypeScript client against real nodes. */
@NullMarked
package dev.mallard.testnet.web;

import org.jspecify.annotations.NullMarked;
