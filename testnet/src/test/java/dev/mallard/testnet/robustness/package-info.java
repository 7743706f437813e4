/**
 * Tests the etcd mirror on clusters of three members under random writes and faults, and compares
 * the copy with the primary's recorded history.
 */
package dev.mallard.testnet.robustness;
