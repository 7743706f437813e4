/** Tests token routes and gas pools, from {@code route deploy} to the transfers over them. */
@NullMarked
package dev.mallard.testnet.commands.route;

import org.jspecify.annotations.NullMarked;
