package dev.mallard.evm.client;

import static dev.mallard.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.response.EthBlock;

/**
 * A deployment whose contract views all read one fixed block. Log queries are not limited to that
 * block.
 */
public final class PinnedChain extends DeployedChain {
  private final ContractsVersion version;
  private final EthBlock.Block header;

  private PinnedChain(
      ChainFile file, ChainClient chain, ContractsVersion version, EthBlock.Block header) {
    super(file, chain, DefaultBlockParameter.valueOf(header.getNumber()));
    this.version = version;
    this.header = header;
  }

  /** Returns the deployment pinned at the chain's newest block. */
  public static PinnedChain newest(ChainFile file, ChainClient chain, ContractsVersion version)
      throws IOException {
    return new PinnedChain(file, chain, version, header(chain, DefaultBlockParameterName.LATEST));
  }

  /** Returns the deployment pinned at the newest block that the chain's profile counts as final. */
  public static PinnedChain finalized(DeployedChain deployed) throws IOException {
    String rpc = "the RPC of " + deployed.file().label();
    BlockRef head =
        deployed
            .finalizedHead()
            .orElseThrow(() -> new IOException(rpc + " has no finalized block"))
            .ref();
    EthBlock.Block header =
        header(deployed.chain(), DefaultBlockParameter.valueOf(BigInteger.valueOf(head.number())));
    if (!Hash32.fromHex(header.getHash()).equals(head.hash())) {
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
    var number = DefaultBlockParameter.valueOf(BigInteger.valueOf(block));
    return new PinnedChain(file(), chain(), version, header(chain(), number));
  }

  @Override
  public ContractsVersion version() {
    return version;
  }

  /** Returns the pinned block's number. */
  public long block() {
    return header.getNumber().longValueExact();
  }

  /** Returns the pinned block's timestamp. */
  public Instant time() {
    return ChainTime.instant(header.getTimestamp());
  }

  /** Returns the code at an address in the pinned block, in hex. */
  public String code(BridgeAddress address) throws IOException {
    var number = DefaultBlockParameter.valueOf(header.getNumber());
    String code =
        chain()
            .requireSuccess(chain().web3j().ethGetCode(address.toHex(), number).send())
            .getCode();
    if (code == null) {
      throw new IOException(file().label() + " did not return the code of " + address.toHex());
    }
    return code;
  }

  /** Returns whether the pinned block is still on the canonical chain. */
  public boolean isCanonical() throws IOException {
    var number = DefaultBlockParameter.valueOf(header.getNumber());
    return header(chain(), number).getHash().equals(header.getHash());
  }

  /** Returns the hash of the block that is currently canonical at a height. */
  public Hash32 hashOf(long block) throws IOException {
    var number = DefaultBlockParameter.valueOf(BigInteger.valueOf(block));
    return Hash32.fromHex(header(chain(), number).getHash());
  }

  /** Returns the timestamp of the block at a height. */
  public Instant timeOf(long block) throws IOException {
    var number = DefaultBlockParameter.valueOf(BigInteger.valueOf(block));
    return ChainTime.instant(header(chain(), number).getTimestamp());
  }

  private static EthBlock.Block header(ChainClient chain, DefaultBlockParameter which)
      throws IOException {
    EthBlock response = chain.web3j().ethGetBlockByNumber(which, false).send();
    if (response.hasError() || response.getBlock() == null) {
      throw new IOException(
          chainLabel(chain.chainId()) + " did not return block " + which.getValue());
    }
    return response.getBlock();
  }
}
