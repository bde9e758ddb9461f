package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.raft.TokenBase;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Grants claims, and decides who may write. From feature level 2, each claim gets the next fencing
 * token of its group. The token is part of the number that identifies the writer, so only the
 * holder of an id's highest token can write.
 *
 * <p>Stored under the key 0, 0, 'f': the numbers of {@link Tokens}, 8 bytes each. The third is left
 * out if it is 0.
 */
final class Writers {

  static final byte[] KEY = EntityKeys.ofGroup('f');

  /**
   * @param last the highest token that may have been issued; 0 if none was
   * @param lowest claims with a lower token are void
   * @param since see {@link TokenBase}, whose token is the lowest
   */
  private record Tokens(long last, long lowest, long since) {

    private static final Tokens NONE = new Tokens(0, 0);

    Tokens(long last, long lowest) {
      this(last, lowest, 0);
    }

    static Tokens of(byte[] stored) {
      var from = ByteBuffer.wrap(stored);
      return new Tokens(from.getLong(), from.getLong(), from.hasRemaining() ? from.getLong() : 0);
    }

    byte[] stored() {
      var to = ByteBuffer.allocate((since == 0 ? 2 : 3) * Long.BYTES).putLong(last).putLong(lowest);
      return (since == 0 ? to : to.putLong(since)).array();
    }

    long plus(long count) {
      return Math.max(last, Journal.FIRST_TOKEN) + count;
    }
  }

  private final LsmTree tree;

  /** Cached, because every write needs it. */
  private Tokens tokens = Tokens.NONE;

  Writers(LsmTree tree) {
    this.tree = tree;
  }

  /** Reloads the cache after the tree was replaced, or has received a parcel. */
  void reload() throws IOException {
    tokens = tree.get(KEY).map(Tokens::of).orElse(Tokens.NONE);
  }

  private void store(Tokens next) {
    tokens = next;
    tree.put(KEY, next.stored());
  }

  /**
   * Makes the sender of a claim the id's writer. A retry keeps its token, unless another claim or a
   * forced new cluster came between.
   *
   * @return the fencing token, or 0 if the claim gets none
   */
  long grant(Claim claim, EntityKeys keys, Head head, int featureLevel) {
    if (!claim.wantsToken() || featureLevel < FeatureLevel.LEVEL_2) {
      tree.put(keys.head(), head.claimedBy(claim.writer(), tokens.lowest()).bytes());
      return 0;
    }
    if (allows(head, claim.writerWith(head.token()))) {
      return head.token();
    }
    long token = tokens.plus(1);
    store(new Tokens(token, tokens.lowest(), tokens.since()));
    tree.put(keys.head(), head.claimedBy(claim.writerWith(token), token).bytes());
    return token;
  }

  boolean allows(Head head, long writer) {
    return head.writer() == writer
        && (writer == Journal.NO_WRITER || head.token() >= tokens.lowest());
  }

  /** After log entries were lost, voids all claims, and skips the tokens that were issued there. */
  void voidClaims(long floor) {
    long lowest = tokens.last() < floor ? floor : tokens.plus(PositionIndex.MAX_LOST_WRITES);
    store(new Tokens(lowest, lowest));
  }

  long lastToken() {
    return tokens.last();
  }

  /** The claims stay, because their holders may still run. */
  void lift(long clock) {
    TokenBase base = new TokenBase(tokens.lowest(), tokens.since()).liftedAt(clock);
    store(new Tokens(Math.max(tokens.last(), base.floorAt(clock)), base.token(), base.since()));
  }

  /** After a restore, voids the claims that are below the tokens of the restored journal. */
  void continueAfter(long token) {
    if (token > tokens.last()) {
      store(new Tokens(token, token));
    }
  }
}
