/** The properties that every run must have. */
@NullMarked
package dev.mallard.testnet.campaign.check;

import org.jspecify.annotations.NullMarked;
