package dev.mallard.chain;

/**
 * Why a node's transactions are not mined.
 *
 * @param detail quotes the chain node where it refused
 * @param remedy what the operator can do
 */
public record SendingProblem(String detail, String remedy) {}
