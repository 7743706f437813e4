/** Fault schedules for the fault campaign, and their generation from a seed. */
@NullMarked
package dev.mallard.testnet.campaign.schedule;

import org.jspecify.annotations.NullMarked;
