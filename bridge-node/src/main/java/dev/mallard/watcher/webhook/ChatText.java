package dev.mallard.watcher.webhook;

/** Keeps a token's symbol or a proposal's text from becoming a link or a mention in a chat. */
public final class ChatText {
  private ChatText() {}

  public static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
