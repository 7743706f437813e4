/** Checks of the properties that every campaign run must satisfy. */
@NullMarked
package dev.mallard.testnet.campaign.check;

import org.jspecify.annotations.NullMarked;
