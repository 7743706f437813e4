/** A transfer's terms, plan and outcome. */
@NullMarked
package dev.mallard.bridge.family.model.transfer;

import org.jspecify.annotations.NullMarked;
