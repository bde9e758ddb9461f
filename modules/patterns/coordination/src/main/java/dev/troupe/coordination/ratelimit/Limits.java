package dev.troupe.coordination.ratelimit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.Attached;
import dev.troupe.coordination.ReplyBudget;
import dev.troupe.coordination.Sizes;
import dev.troupe.coordination.ratelimit.Limit.Claim;
import dev.troupe.coordination.ratelimit.Limit.Look;
import dev.troupe.coordination.ratelimit.Limit.Share;
import dev.troupe.coordination.ratelimit.Limit.View;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The shares of all rate limits. */
@API(status = API.Status.INTERNAL)
public record Limits(PSortedMap<String, Entry> entries, Attached leases, long bytes) {

  /**
   * One rate limit.
   *
   * @param shares by lease
   */
  public record Entry(long perSecond, PSortedMap<Long, Claimed> shares) {}

  /**
   * One claim.
   *
   * @param share in thousandths of a permit per second
   * @param reserved the previous share if that was larger, or 0. The reply may be lost, so only the
   *     next claim proves that its node no longer uses it
   */
  public record Claimed(
      long wanted, long share, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long reserved) {}

  private static final long WHOLE = 1_000;

  /** The highest limit. Above it, a token bucket's arithmetic in nanoseconds would overflow. */
  private static final long MAX_PER_SECOND = 1_000_000;

  public static final Limits NONE = new Limits(TreePMap.empty(), Attached.NONE, 0);

  /** The heap that a share uses, apart from the characters of its limit's name. */
  private static final int SHARE_BYTES = 300;

  /** Returns this state with {@link #bytes} computed from its content, for older snapshots. */
  public Limits recounted() {
    return new Limits(
        entries,
        leases,
        entries.entrySet().stream()
            .mapToLong(it -> it.getValue().shares().size() * bytes(it.getKey()))
            .sum());
  }

  private static long bytes(String name) {
    return SHARE_BYTES + Sizes.of(name);
  }

  /** Returns the bytes without the lease's share of a limit. */
  private long bytesWithout(String name, long lease) {
    return leases.number(lease, name) == 0 ? bytes : bytes - bytes(name);
  }

  /** Returns the number of entries that count towards {@code max-entries}. */
  public int size() {
    return leases.to().size();
  }

  /** Replaces a share. From feature level 3 it includes a part of the limit that no node wants. */
  public Step<Limits> claim(Claim claim, int featureLevel) {
    if (claim.perSecond() < 1 || claim.perSecond() > MAX_PER_SECOND || claim.wanted() < 0) {
      return Step.refused(
          this,
          "invalid limit of %d per second, or share of %d: use a limit of 1 to %d and a share of 0 or more"
              .formatted(claim.perSecond(), claim.wanted(), MAX_PER_SECOND));
    }
    var known = entries.get(claim.name());
    var others =
        (known == null ? TreePMap.<Long, Claimed>empty() : known.shares()).minus(claim.lease());
    if (claim.wanted() == 0) {
      return Step.of(without(claim.name(), claim.lease()), new Share(0));
    }
    long taken =
        others.values().stream().mapToLong(it -> Math.max(it.share(), it.reserved())).sum();
    long free = Math.max(0, WHOLE * claim.perSecond() - taken);
    long share = Math.min(free, fair(claim, others));
    if (featureLevel >= FeatureLevel.LEVEL_3) {
      // A quarter stays free, so that another node's first claim gets something.
      share += Math.min((free - share) * 3 / 4, surplus(claim, others) / (others.size() + 1));
    }
    Claimed previous = known == null ? null : known.shares().get(claim.lease());
    boolean reserves =
        featureLevel >= FeatureLevel.LEVEL_5 && previous != null && previous.share() > share;
    var claimed = new Claimed(claim.wanted(), share, reserves ? previous.share() : 0);
    var now = new Entry(claim.perSecond(), others.plus(claim.lease(), claimed));
    return Step.of(
        new Limits(
            entries.plus(claim.name(), now),
            leases.plus(claim.lease(), claim.name(), 1),
            bytesWithout(claim.name(), claim.lease()) + bytes(claim.name())),
        new Share(share));
  }

  private static long surplus(Claim claim, PSortedMap<Long, Claimed> others) {
    long wanted =
        LongStream.concat(
                LongStream.of(claim.wanted()), others.values().stream().mapToLong(Claimed::wanted))
            .map(it -> Math.min(it, claim.perSecond()))
            .sum();
    return WHOLE * Math.max(0, claim.perSecond() - wanted);
  }

  /** Max-min fairness: a node that wants less than an equal part leaves the rest to the others. */
  private static long fair(Claim claim, PSortedMap<Long, Claimed> others) {
    long limit = claim.perSecond();
    long own = WHOLE * Math.min(claim.wanted(), limit);
    long left = WHOLE * limit;
    int sharing = others.size() + 1;
    for (long wanted :
        others.values().stream()
            .mapToLong(other -> WHOLE * Math.min(other.wanted(), limit))
            .sorted()
            .toArray()) {
      if (wanted * sharing >= left || wanted >= own) {
        break;
      }
      left -= wanted;
      sharing--;
    }
    return Math.min(own, left / sharing);
  }

  private Limits without(String name, long lease) {
    Entry entry = entries.get(name);
    if (entry == null) {
      return this;
    }
    var left = entry.shares().minus(lease);
    return new Limits(
        left.isEmpty()
            ? entries.minus(name)
            : entries.plus(name, new Entry(entry.perSecond(), left)),
        leases.minus(lease, name),
        bytesWithout(name, lease));
  }

  public Optional<View> answer(Look query) {
    Entry entry = entries.getOrDefault(query.name(), new Entry(0, TreePMap.empty()));
    var budget = new ReplyBudget();
    var shares = new ArrayList<Limit.Part>();
    for (var one : entry.shares().entrySet()) {
      if (!budget.add()) {
        break;
      }
      Claimed it = one.getValue();
      shares.add(new Limit.Part(one.getKey(), it.wanted(), it.share() / (double) WHOLE));
    }
    return Optional.of(new View(entry.perSecond(), shares));
  }

  /** Releases everything that is attached to a lease that has ended. */
  public Step<Limits> leaseEnded(long lease) {
    Limits left = this;
    for (String name : leases.names(lease)) {
      left = left.without(name, lease);
    }
    return Step.of(left, null);
  }
}
