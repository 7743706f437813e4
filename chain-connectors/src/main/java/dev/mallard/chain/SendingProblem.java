package dev.mallard.chain;

/**
 * The reason why a node's transactions are not being mined.
 *
 * @param detail a description of the problem, which quotes the chain node's error if it rejected a
 *     transaction
 * @param remedy advice that tells the operator how to fix the problem
 */
public record SendingProblem(String detail, String remedy) {}
