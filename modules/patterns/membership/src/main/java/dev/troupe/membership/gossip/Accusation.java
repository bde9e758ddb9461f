package dev.troupe.membership.gossip;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * A member's claim that it could reach another member neither directly nor through proxies.
 *
 * @param incarnation the accused member's incarnation; a higher one refutes the accusation
 * @param signature the accuser's signature, which lets others relay the accusation, or {@link
 *     Signature#NONE}
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Accusation(NodeId accuser, NodeId accused, long incarnation, Signature signature) {

  public Accusation {
    signature = Objects.requireNonNullElse(signature, Signature.NONE);
  }

  /** Creates an unsigned accusation. */
  public Accusation(NodeId accuser, NodeId accused, long incarnation) {
    this(accuser, accused, incarnation, Signature.NONE);
  }

  Accusation signed(Signature by) {
    return new Accusation(accuser, accused, incarnation, by);
  }

  /** The wire form, which omits an absent signature. */
  @JsonValue
  List<Object> parts() {
    return signature.isNone()
        ? List.of(accuser, accused, incarnation)
        : List.of(accuser, accused, incarnation, signature);
  }

  /** Returns whether this accusation is against the entry's member and incarnation. */
  boolean isOf(Entry entry) {
    return entry.origin().equals(accused) && entry.incarnation() == incarnation;
  }
}
