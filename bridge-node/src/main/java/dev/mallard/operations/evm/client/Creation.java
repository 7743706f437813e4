package dev.mallard.operations.evm.client;

import dev.mallard.operations.family.model.IoFunction;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;

/**
 * A contract that a deployment creates.
 *
 * @param binary the generated wrapper's {@code BINARY}
 * @param arguments gives the constructor's arguments for the StakeRegistry's address. It is called
 *     just before they are used, because some, such as recent block headers, go stale
 */
@SuppressWarnings("rawtypes") // web3j's encoder takes a list of raw Type.
public record Creation(String name, String binary, IoFunction<Address, List<Type>> arguments) {}
