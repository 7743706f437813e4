package dev.mallard.operations.flow.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A deployment that a node's configuration names, and the endpoints that reach it. */
public final class NodeChain {
  private final Family family;
  private final RsmId id;
  private final List<URI> endpoints;
  private final Optional<ChainDescriptor> file;
  private final Optional<NodeConfig.Remote> remote;

  private NodeChain(
      Family family,
      RsmId id,
      Stream<URI> endpoints,
      Optional<ChainDescriptor> file,
      Optional<NodeConfig.Remote> remote) {
    this.family = family;
    this.id = id;
    this.endpoints = endpoints.distinct().toList();
    this.file = file;
    this.remote = remote;
  }

  /** Returns a node's own chain, or empty if it has no contracts. Sends no request. */
  public static Optional<NodeChain> local(NodeConfig.Chain chain, List<ChainDescriptor> files) {
    return Families.of(chain).map(family -> local(family, chain, files));
  }

  private static NodeChain local(
      Family family, NodeConfig.Chain chain, List<ChainDescriptor> files) {
    List<? extends ChainDescriptor> own = family.describe(chain, files);
    return new NodeChain(
        family,
        chain.id(),
        own.stream().map(ChainDescriptor::rpc),
        Optional.of(own.getFirst()),
        Optional.empty());
  }

  /** Returns a node's own chain, and fails if it has no contracts. */
  public static NodeChain requireLocal(NodeConfig.Chain chain, List<ChainDescriptor> files)
      throws IOException {
    return local(Families.require(chain), chain, files);
  }

  /**
   * Returns a remote chain, or empty if it has no contracts of a known family. Sends no request.
   */
  public static Optional<NodeChain> remote(NodeConfig.Remote remote, List<ChainDescriptor> files) {
    Optional<ChainDescriptor> file =
        ChainDescriptor.find(files, remote.id())
            .filter(known -> known.family().equals(remote.family()));
    Stream<URI> endpoints =
        Stream.concat(
            remote.registry().stream().flatMap(registry -> registry.rpcUrls().stream()),
            file.map(ChainDescriptor::rpc).stream());
    return Families.named(remote.family())
        .filter(_ -> remote.hasContracts())
        .map(family -> new NodeChain(family, remote.id(), endpoints, file, Optional.of(remote)));
  }

  /** Returns the chain of a file that the user gives in place of the configuration. */
  public static NodeChain of(ChainDescriptor file) {
    return new NodeChain(
        Families.of(file), file.id(), Stream.of(file.rpc()), Optional.of(file), Optional.empty());
  }

  public Family family() {
    return family;
  }

  public RsmId id() {
    return id;
  }

  /** Returns the chain's name for reports. */
  public String label() {
    return file.map(ChainDescriptor::label).orElse("chain " + id);
  }

  /** Returns the endpoints in the order in which they are tried. A remote chain may have none. */
  public List<URI> endpoints() {
    return endpoints;
  }

  /** Returns the deployment's description, unless it must be read from an endpoint. */
  public Optional<ChainDescriptor> file() {
    return file;
  }

  /**
   * Describes the deployment at one of its endpoints. Sends requests only if {@link #file} is
   * empty.
   */
  public ChainDescriptor describe(URI endpoint, Access access) throws IOException {
    return file.isPresent()
        ? file.get().withRpc(endpoint)
        : family.locate(remote.orElseThrow(), endpoint, access);
  }

  /** Opens the deployment for a command, through the first endpoint that serves this chain. */
  public Deployment open(Chains chains) throws IOException {
    IOException failure = noEndpoint();
    for (URI endpoint : endpoints) {
      try {
        return chains.open(describe(endpoint, Access.COMMAND));
      } catch (MismatchException.WrongChain wrong) {
        failure =
            new IOException(
                "its RPC serves chain " + wrong.served() + ", not " + id + ": check the address",
                wrong);
      } catch (IOException failed) {
        failure = failed;
      }
    }
    throw failure;
  }

  /**
   * Opens the deployment for a caller that will run its checks. If it has a {@link #file}, opening
   * does not verify the chain id, so that those checks can report a wrong id as a finding.
   *
   * @throws MismatchException if the contracts are too new, if a remote chain's endpoint has
   *     another deployment, or if an endpoint serves another chain and no endpoint works; a node's
   *     own endpoints have separate checks
   */
  public Deployment openUnchecked(Chains chains) throws IOException {
    IOException failure = noEndpoint();
    for (URI endpoint : endpoints) {
      try {
        return chains.openUnchecked(describe(endpoint, Access.COMMAND));
      } catch (MismatchException.WrongChain wrong) {
        failure = wrong;
      } catch (MismatchException wrong) {
        if (remote.isPresent() || wrong instanceof MismatchException.TooNew) {
          throw wrong;
        }
        failure = new IOException(wrong.getMessage(), wrong);
      } catch (IOException failed) {
        // Keeps an earlier endpoint's configuration error. This endpoint's outage would be reported
        // only as a warning, and must not hide that error.
        failure = failure instanceof MismatchException ? failure : failed;
      }
    }
    throw failure;
  }

  private static IOException noEndpoint() {
    return new IOException("no RPC endpoint is configured for that chain");
  }
}
