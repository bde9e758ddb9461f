package dev.troupe.simulation.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.explain.Entry.Kind;
import dev.troupe.simulation.explain.Entry.Position;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CausalPastTest {

  private static final Actor CLIENT = new Actor("client", "n1", false, false);
  private static final Actor LIBRARY = new Actor("troupe-participant", "n1", true, true);
  private static final Actor CART = new Actor("cart/1", "n2", true, false);
  private static final Actor MOVED_CART = new Actor("cart/1", "n3", true, false);
  private static final Actor OTHER_CART = new Actor("cart/2", "n2", true, false);

  private final List<Entry> all = new ArrayList<>();

  private Entry add(Kind kind, Actor actor, Entry cause) {
    int now = all.size();
    var at = new Position(now, now, now, actor.node());
    all.add(new Entry(at, kind, actor, cause, Description.plain("")));
    return all.getLast();
  }

  private Entry send(Actor sender, Actor receiver, long handledAt) {
    Entry message = add(Kind.MESSAGE, sender, null);
    message.addressedTo(receiver);
    message.completed(handledAt);
    return message;
  }

  @Test
  void actionDependsOnWhatItsEntityDidOnAnotherNode() {
    Entry request = send(CLIENT, CART, 1);
    Entry write = add(Kind.WRITE, CART, request);
    add(Kind.WRITE, OTHER_CART, null);
    Entry last = add(Kind.WRITE, MOVED_CART, null);
    add(Kind.WRITE, MOVED_CART, null);
    assertThat(CausalPast.of(List.of(last), all)).containsOnly(request, write, last);
  }

  @Test
  void messageCountsOnlyIfItWasHandledBefore() {
    Entry handled = send(CLIENT, CART, 1);
    send(OTHER_CART, CART, 100);
    Entry last = add(Kind.WRITE, CART, null);
    assertThat(CausalPast.of(List.of(last), all)).containsOnly(handled, last);
  }

  @Test
  void lastMessageDependsOnWhatItsReceiverHandledBefore() {
    Entry earlier = send(CLIENT, CART, 1);
    Entry last = send(OTHER_CART, CART, 2);
    assertThat(CausalPast.of(List.of(last), all)).containsOnly(earlier, last);
  }

  @Test
  void unrelatedRequestsOfALibraryAreLeftOut() {
    send(LIBRARY, OTHER_CART, 1);
    Entry request = send(LIBRARY, CART, 2);
    Entry last = add(Kind.WRITE, CART, request);
    assertThat(CausalPast.of(List.of(last), all)).containsOnly(request, last);
  }
}
