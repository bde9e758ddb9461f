package dev.troupe.simulation.explain;

import dev.troupe.core.Wire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * A sharded application into which one bug can be planted. A checkout credits a payment to a wallet
 * until that is confirmed, and then asks a singleton to issue a numbered receipt.
 */
final class Wallets {

  enum Bug {
    NONE,
    CONFIRMS_BEFORE_PERSISTING,
    DEDUPLICATES_IN_MEMORY,
    COUNTS_RECEIPTS_IN_MEMORY
  }

  record Pay(String wallet, String payment) {}

  record Credit(String payment, ActorRef<Confirmed> replyTo) implements Wire {}

  record Credited(String payment) implements Wire {}

  record Confirmed(String payment) implements Wire {}

  record IssueReceipt(String payment, ActorRef<Receipt> replyTo) implements Wire {}

  record Issued() implements Wire {}

  record Receipt(int number) implements Wire {}

  private static final EntityTypeKey<Credit> WALLET = EntityTypeKey.create(Credit.class, "wallet");
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  final List<String> confirmed = new ArrayList<>();
  final List<Integer> receipts = new ArrayList<>();
  final List<String> creditedTwice = new ArrayList<>();
  private final Bug bug;

  Wallets(Bug bug) {
    this.bug = bug;
  }

  Behavior<Pay> guardian() {
    return Behaviors.setup(
        context -> {
          ClusterSharding.get(context.getSystem())
              .init(Entity.of(WALLET, entity -> new Wallet(entity.getEntityId())));
          Behavior<IssueReceipt> issuer =
              bug == Bug.COUNTS_RECEIPTS_IN_MEMORY ? countingFrom(1) : new Receipts();
          var singleton =
              ClusterSingleton.get(context.getSystem()).init(SingletonActor.of(issuer, "receipts"));
          return Behaviors.receiveMessage(
              pay -> {
                context.spawn(checkout(pay, singleton), "checkout-" + pay.payment());
                return Behaviors.same();
              });
        });
  }

  private Behavior<Object> checkout(Pay pay, ActorRef<IssueReceipt> issuer) {
    return Behaviors.setup(
        context -> {
          credit(context, pay);
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case Confirmed done -> {
                    confirmed.add(pay.payment());
                    issuer.tell(new IssueReceipt(pay.payment(), context.getSelf().narrow()));
                  }
                  case Receipt receipt -> {
                    receipts.add(receipt.number());
                    return Behaviors.stopped();
                  }
                  default -> credit(context, pay); // it timed out
                }
                return Behaviors.same();
              });
        });
  }

  private static void credit(ActorContext<Object> context, Pay pay) {
    context.ask(
        Confirmed.class,
        ClusterSharding.get(context.getSystem()).entityRefFor(WALLET, pay.wallet()),
        TIMEOUT,
        replyTo -> new Credit(pay.payment(), replyTo),
        (reply, timeout) -> reply != null ? reply : timeout);
  }

  private final class Wallet extends EventSourcedBehavior<Credit, Credited, List<String>> {
    private final Set<String> seenSinceStart = new HashSet<>();

    Wallet(String id) {
      super(PersistenceId.of("wallet", id));
    }

    @Override
    public List<String> emptyState() {
      return List.of();
    }

    @Override
    public CommandHandler<Credit, Credited, List<String>> commandHandler() {
      return (payments, credit) -> {
        var reply = new Confirmed(credit.payment());
        boolean isDuplicate =
            bug == Bug.DEDUPLICATES_IN_MEMORY
                ? !seenSinceStart.add(credit.payment())
                : payments.contains(credit.payment());
        if (isDuplicate) {
          return Effect().reply(credit.replyTo(), reply);
        }
        var persist = Effect().persist(new Credited(credit.payment()));
        if (bug == Bug.CONFIRMS_BEFORE_PERSISTING) {
          credit.replyTo().tell(reply);
          return persist;
        }
        return persist.thenReply(credit.replyTo(), state -> reply);
      };
    }

    @Override
    public EventHandler<List<String>, Credited> eventHandler() {
      return (payments, credited) -> {
        if (payments.contains(credited.payment())) {
          creditedTwice.add(credited.payment());
        }
        return Stream.concat(payments.stream(), Stream.of(credited.payment())).toList();
      };
    }
  }

  private static Behavior<IssueReceipt> countingFrom(int next) {
    return Behaviors.receiveMessage(
        issue -> {
          issue.replyTo().tell(new Receipt(next));
          return countingFrom(next + 1);
        });
  }

  private static final class Receipts extends EventSourcedBehavior<IssueReceipt, Issued, Integer> {
    Receipts() {
      super(PersistenceId.ofUniqueId("receipts"));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<IssueReceipt, Issued, Integer> commandHandler() {
      return (count, issue) ->
          Effect().persist(new Issued()).thenReply(issue.replyTo(), Receipt::new);
    }

    @Override
    public EventHandler<Integer, Issued> eventHandler() {
      return (count, issued) -> count + 1;
    }
  }
}
