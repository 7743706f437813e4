package dev.mallard.cli.route;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.holder.AcceptOption;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Mixin;

/**
 * Keeps a command from raising what a token route or a gas pool may pay out while the incoming
 * stream may carry forged messages.
 */
final class LooseningGuard extends CommandSupport {
  @Mixin private AcceptOption accept = new AcceptOption();

  boolean accepts(String code) {
    return accept.accepts(code);
  }

  /**
   * Fails unless it is safe to raise what a contract on the chain {@code at} pays out for a remote
   * chain's messages.
   */
  void check(ChainOptions files, RsmId remote, RsmId at) throws IOException {
    check(files.chains(), remote, at);
  }

  void check(KnownChains chains, RsmId remote, RsmId at) throws IOException {
    new ForgeryCheck(openChains(), List.copyOf(chains.files()))
        .requireSafeLoosening(new StreamId(remote, at), accept::accepts);
  }
}
