package dev.mallard.operations.evm.client;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import org.web3j.protocol.core.DefaultBlockParameter;

/**
 * A deployment whose contract views all read one fixed block. Log queries are not limited to that
 * block.
 */
public final class PinnedChain extends DeployedChain {
  private final ContractsVersion version;
  private final BlockHead header;

  private PinnedChain(
      ChainFile file, ChainClient chain, ContractsVersion version, BlockHead header) {
    super(file, chain, parameter(header));
    this.version = version;
    this.header = header;
  }

  /** Returns the deployment pinned at the chain's newest block. */
  public static PinnedChain newest(ChainFile file, ChainClient chain, ContractsVersion version)
      throws IOException {
    return new PinnedChain(file, chain, version, chain.blocks().latest());
  }

  /** Returns the deployment pinned at the newest block that the chain's profile counts as final. */
  public static PinnedChain finalized(DeployedChain deployed) throws IOException {
    String rpc = deployed.rpcLabel();
    BlockRef head =
        deployed
            .finalizedHead()
            .orElseThrow(() -> new IOException(rpc + " has no finalized block"))
            .ref();
    BlockHead header = deployed.chain().blocks().header(head.number());
    if (!header.ref().equals(head)) {
      throw new IOException(rpc + " returned two different blocks " + head.number());
    }
    return new PinnedChain(deployed.file(), deployed.chain(), deployed.version(), header);
  }

  /** Returns a copy pinned at the chain's newest block. */
  public PinnedChain advance() throws IOException {
    return newest(file(), chain(), version);
  }

  /** Returns a copy pinned at the block with the given number. */
  public PinnedChain at(long block) throws IOException {
    return new PinnedChain(file(), chain(), version, chain().blocks().header(block));
  }

  @Override
  public ContractsVersion version() {
    return version;
  }

  /** Returns the pinned block's number. */
  public long block() {
    return header.ref().number();
  }

  /** Returns the pinned block's timestamp. */
  public Instant time() {
    return ChainTime.instant(BigInteger.valueOf(header.timestampSeconds()));
  }

  /** Returns the code at an address in the pinned block, in hex. */
  public String code(BridgeAddress address) throws IOException {
    String code =
        chain()
            .requireSuccess(chain().web3j().ethGetCode(address.toHex(), parameter(header)).send())
            .getCode();
    if (code == null) {
      throw new IOException(file().label() + " did not return the code of " + address.toHex());
    }
    return code;
  }

  /** Returns whether the pinned block is still on the canonical chain. */
  public boolean isCanonical() throws IOException {
    return hashOf(block()).equals(header.ref().hash());
  }

  /** Returns the hash of the block that is currently canonical at a height. */
  public Hash32 hashOf(long block) throws IOException {
    return chain().blocks().header(block).ref().hash();
  }

  /** Returns the timestamp of the block at a height. */
  public Instant timeOf(long block) throws IOException {
    return ChainTime.instant(BigInteger.valueOf(chain().timeOf(block)));
  }

  private static DefaultBlockParameter parameter(BlockHead header) {
    return DefaultBlockParameter.valueOf(BigInteger.valueOf(header.ref().number()));
  }
}
