/** Tests {@code init} and {@code validator}, with each source of stake. */
@NullMarked
package dev.mallard.testnet.commands.validator;

import org.jspecify.annotations.NullMarked;
