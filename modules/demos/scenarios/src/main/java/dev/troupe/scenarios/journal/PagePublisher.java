package dev.troupe.scenarios.journal;

import static dev.troupe.scenarios.journal.Noting.NOTES;
import static dev.troupe.scenarios.journal.checkers.NothingNotedIsLost.AT_ONCE;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.scenarios.noting.Notebook;
import dev.troupe.scenarios.noting.Notebook.Answer;
import dev.troupe.scenarios.noting.Notebook.Command;
import dev.troupe.scenarios.noting.Notebook.Event;
import dev.troupe.scenarios.noting.Notebook.Hear;
import dev.troupe.scenarios.noting.Notebook.Note;
import dev.troupe.scenarios.noting.Notebook.Noted;
import dev.troupe.scenarios.stage.ApplicationCode;
import dev.troupe.scenarios.stage.Children;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.outbox.Receipt;
import dev.troupe.transactions.outbox.Sink;
import dev.troupe.transactions.outbox.Sink.Delivery;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Publishes each page of ten notes to a reader on another node. */
final class PagePublisher {

  static final String READER = "reader";

  private static final ProtocolKey<Delivery> KEY = new ProtocolKey<>(READER, Delivery.class);

  private PagePublisher() {}

  /** The reader, which has one notebook per sender. */
  static Behavior<Delivery> reader(NodeContext node) {
    return Behaviors.setup(
        context -> {
          node.discovery().announce(KEY, context.getSelf());
          var books = new TreeMap<String, ActorRef<Command>>();
          return Behaviors.receiveMessage(
              told -> {
                String of = told.message().key().substring(NOTES.length() + 1);
                books
                    .computeIfAbsent(
                        of,
                        name ->
                            Actors.spawnWatched(context, Notebook.create(node, name, true), name))
                    .tell(new Hear(told));
                return Behaviors.same();
              });
        });
  }

  /** Reads the notes from the journal, and resends each page until the reader acknowledges it. */
  static void startOutbox(ActorSystem<?> system, NodeContext node) {
    var reader = node.discovery().peers(KEY);
    Sink sink = Sink.actors(system, message -> reader.find(new NodeId(READER)));
    Transactions.get(system)
        .outbox(NOTES, Event.class)
        .map(Long.class, note -> page(note).orElse(null))
        .to((message, deadline) -> ApplicationCode.call(node, () -> sink.send(message, deadline)));
  }

  /** Returns the page's number if this note completes a page. */
  private static Optional<Long> page(Event note) {
    return note.number() % AT_ONCE == 0 ? Optional.of(note.number() / AT_ONCE) : Optional.empty();
  }

  /** A naive proxy for a notebook: sends a page once after it is persisted, without retries. */
  static Behavior<Command> once(NodeContext node, ActorRef<Command> notebook) {
    return Behaviors.setup(
        context -> {
          var reader = node.discovery().peers(KEY);
          ActorRef<Receipt> nobody = context.getSystem().ignoreRef();
          return Behaviors.receiveMessage(
              command -> {
                if (command instanceof Note(List<Event> notes, ActorRef<Answer> replyTo)) {
                  Consumer<Answer> then =
                      answer -> {
                        if (answer instanceof Noted) {
                          tell(node, reader, notes.getLast(), nobody);
                        }
                        replyTo.tell(answer);
                      };
                  notebook.tell(new Note(notes, Children.onReply(context, then)));
                } else {
                  notebook.tell(command);
                }
                return Behaviors.same();
              });
        });
  }

  private static void tell(
      NodeContext node, Peers<Delivery> reader, Event last, ActorRef<Receipt> nobody) {
    String key = NOTES + "|" + node.id();
    page(last)
        .map(page -> new Message(key, last.number(), page.toString(), node.wall().now()))
        .ifPresent(page -> reader.tell(new NodeId(READER), new Delivery(page, nobody)));
  }
}
