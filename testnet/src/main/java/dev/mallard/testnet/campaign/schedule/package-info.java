/** Fault schedules, and how a seed generates one. */
@NullMarked
package dev.mallard.testnet.campaign.schedule;

import org.jspecify.annotations.NullMarked;
