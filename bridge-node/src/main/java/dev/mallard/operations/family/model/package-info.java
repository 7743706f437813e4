/** Plans and findings. The sub-packages have the other values that ports return. */
@NullMarked
package dev.mallard.operations.family.model;

import org.jspecify.annotations.NullMarked;
