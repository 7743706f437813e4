package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.picsou.internal.bundle.BundlePage;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests {@code /v1/bundles} through the client that {@code mallard deliver} uses. */
final class BundleRoutesTest {
  @AutoClose private final RestFixture rest = new RestFixture();
  private final NodeApi node = client(rest);

  BundleRoutesTest() throws IOException {}

  private NodeApi client(RestFixture server) {
    return new NodeApi("http://127.0.0.1:" + server.port());
  }

  @Test
  void bundlesArriveUnchangedAndAPageIsBoundedInNumberAndBytes() throws IOException {
    List<CertifiedBundle> first =
        LongStream.rangeClosed(3, 66).mapToObj(FakeNodeView.BUNDLES::get).toList();
    assertEquals(new BundlePage(first, BundlePage.Next.MORE), node.bundles(FakeNodeView.OUT, 3));

    BundlePage large = node.bundles(FakeNodeView.IN, 6);
    assertEquals(List.of(6L, 7L), large.bundles().stream().map(CertifiedBundle::sequence).toList());
    assertEquals(BundlePage.Next.MORE, large.next());
  }

  @Test
  void aPageReportsWhyTheNextBundleIsMissing() throws IOException {
    assertEquals(
        new BundlePage(List.of(FakeNodeView.BUNDLES.get(100)), BundlePage.Next.UNCERTIFIED),
        node.bundles(FakeNodeView.OUT, 100));
    BundlePage pruned = new BundlePage(List.of(), BundlePage.Next.PRUNED);
    assertEquals(pruned, node.bundles(FakeNodeView.OUT, 2));
    assertEquals(pruned, node.bundles(FakeNodeView.IN, 5));
  }

  @Test
  void wrongParametersAreRefused() throws Exception {
    for (String query :
        List.of(
            "", "stream=1-2", "from=1", "stream=1-2&from=0", "stream=1-2&from=" + Long.MAX_VALUE)) {
      assertEquals(400, rest.get("/v1/bundles?" + query).statusCode(), query);
    }
    IOException unknown =
        assertThrows(IOException.class, () -> node.bundles(StreamId.parse("3-4"), 1));
    assertTrue(String.valueOf(unknown.getMessage()).contains("no bundles of stream 3-4"));
  }

  @Test
  void aNodeWithPrivatePayloadsServesNoBundles() throws Exception {
    rest.view().makePayloadsPrivate();

    HttpResponse<String> response = rest.get("/v1/bundles?stream=1-2&from=3");

    assertEquals(403, response.statusCode());
    assertTrue(response.body().contains("private-payloads"), response.body());
  }
}
