package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Alive;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.Gossip.Plain;
import dev.troupe.membership.gossip.Gossip.Probe;
import dev.troupe.membership.gossip.Gossip.ProbeFor;
import dev.troupe.membership.gossip.Gossip.Sealed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * The canonical bytes of a signed statement. They cover every field. They start with the
 * statement's type, so that one type cannot pass for another, and every string and list is
 * length-prefixed, so that content cannot move between fields.
 */
final class Statement {

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);

  private Statement(String kind) {
    text("troupe gossip 1 " + kind);
  }

  /** Encodes a member's own entry. */
  static byte[] of(Entry entry) {
    return new Statement("entry").entry(entry).end();
  }

  /** Encodes an accusation. */
  static byte[] of(Accusation accusation) {
    return new Statement("accusation").accusation(accusation).end();
  }

  /** Encodes a probe reply, independently of the proxy that forwards it. */
  static byte[] answer(Alive alive) {
    return new Statement("answer")
        .node(alive.target())
        .node(alive.asker())
        .number(alive.number())
        .end();
  }

  /** Encodes a whole message for one receiver. */
  static byte[] of(Sealed sealed, NodeId to) {
    return new Statement("message")
        .node(to)
        .number(sealed.incarnation())
        .number(sealed.number())
        .message(sealed.message())
        .end();
  }

  /** Binds a statement to a key name and a timestamp. */
  static byte[] dated(byte[] statement, String key, long at) {
    var dated = new Statement("signed").text(key).number(at);
    dated.bytes.writeBytes(statement);
    return dated.end();
  }

  private byte[] end() {
    return bytes.toByteArray();
  }

  private Statement message(Plain message) {
    return switch (message) {
      case Exchange e ->
          text("exchange")
              .node(e.from())
              .number(e.opening() ? 1 : 0)
              .list(e.entries(), entry -> entry(entry).signature(entry.signature()))
              .list(e.ranges(), this::range)
              .list(e.listings(), this::listing)
              .list(e.wanted(), this::node);
      case Probe p -> text("probe").node(p.from()).node(p.asker()).number(p.number());
      case ProbeFor p -> text("probe-for").node(p.from()).node(p.target()).number(p.number());
      case Alive a ->
          text("alive")
              .node(a.from())
              .node(a.target())
              .node(a.asker())
              .number(a.number())
              .signature(a.signature());
    };
  }

  private Statement entry(Entry entry) {
    Profile profile = entry.profile();
    return node(entry.origin())
        .number(entry.incarnation())
        .number(entry.version())
        .text(entry.status().name())
        .number(entry.joined())
        .list(profile.roles(), this::text)
        .text(profile.release())
        .number(profile.load())
        .list(profile.properties(), p -> text(p.key()).text(p.value()))
        .list(entry.accusations(), a -> accusation(a).signature(a.signature()));
  }

  private Statement accusation(Accusation accusation) {
    return node(accusation.accuser()).node(accusation.accused()).number(accusation.incarnation());
  }

  private Statement range(Range range) {
    return number(range.depth())
        .number(range.prefix())
        .number(range.size())
        .number(range.fingerprint());
  }

  private Statement listing(Listing listing) {
    return number(listing.depth())
        .number(listing.prefix())
        .list(listing.stamps(), s -> node(s.origin()).number(s.incarnation()).number(s.version()));
  }

  private Statement signature(Signature signature) {
    return text(signature.key()).number(signature.at()).bytes(signature.bytes());
  }

  private <T> Statement list(List<T> parts, Consumer<T> write) {
    number(parts.size());
    parts.forEach(write);
    return this;
  }

  private Statement node(NodeId node) {
    return text(node.name());
  }

  private Statement text(String text) {
    return bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  private Statement bytes(byte[] more) {
    number(more.length);
    bytes.writeBytes(more);
    return this;
  }

  private Statement number(long number) {
    for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
      bytes.write((int) (number >>> shift));
    }
    return this;
  }
}
