package dev.troupe.node.desk;

import dev.troupe.core.node.NodeContext;
import dev.troupe.node.api.Endpoint;
import dev.troupe.node.api.Endpoints;
import dev.troupe.node.api.Endpoints.BodyLimit;
import dev.troupe.node.registers.RegistersSettings;
import dev.troupe.replication.store.StoreSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** The list of all endpoint handlers of a node, shared by real and simulated nodes. */
public final class Desks {

  /** Creates a handler. */
  private interface Maker<D> {
    D make(ActorSystem<?> system, NodeContext node, DeskSettings settings);
  }

  /**
   * One handler with its endpoints.
   *
   * @param limit the size limit of request bodies
   */
  private record Kind<D>(
      List<Endpoint<D>> endpoints, Function<DeskSettings, BodyLimit> limit, Maker<D> maker) {

    Endpoints open(
        Endpoints others, ActorSystem<?> system, NodeContext node, DeskSettings settings) {
      return others.with(endpoints, maker.make(system, node, settings), limit.apply(settings));
    }
  }

  private static final List<Kind<?>> ALL =
      List.of(
          small(PeersView.ENDPOINTS, (system, node, it) -> new PeersView(system, node, it.beats())),
          small(
              GossipView.ENDPOINTS,
              (system, node, it) -> new GossipView(system, node, it.gossips())),
          small(Desk.ENDPOINTS, (system, node, it) -> new Desk(system, node, it.ledgerPatience())),
          small(
              OrderDesk.ENDPOINTS,
              (system, node, it) ->
                  new OrderDesk(system, node, it.shop().orders(), it.shop().catalog())),
          small(
              SagaDesk.ENDPOINTS,
              (system, node, it) -> new SagaDesk(system, node, it.shop().orders())),
          small(
              BooksView.ENDPOINTS,
              (system, node, it) -> new BooksView(system, node, it.shop().services())),
          small(
              PaymentsDesk.ENDPOINTS,
              (system, node, it) ->
                  new PaymentsDesk(
                      system, node, Optional.ofNullable(it.shop().services().get("payments")))),
          new Kind<>(
              StoreDesk.ENDPOINTS,
              it -> it.store().map(Desks::limit).orElse(BodyLimit.SMALL),
              (system, node, it) ->
                  new StoreDesk(system, node, it.store().map(StoreSettings::patience))),
          small(HintsView.ENDPOINTS, (system, node, it) -> new HintsView(system, node, it.homes())),
          small(
              RepairDesk.ENDPOINTS,
              (system, node, it) -> new RepairDesk(system, node, it.homes().contains(node.id()))),
          small(
              RingDesk.ENDPOINTS,
              (system, node, it) -> new RingDesk(system, node, it.sharesRing())),
          new Kind<>(
              RegistersDesk.ENDPOINTS,
              it -> limit(it.registers()),
              (system, node, it) -> new RegistersDesk(system, node, it.registers())),
          new Kind<>(
              DecreesDesk.ENDPOINTS,
              it -> DecreesDesk.LIMIT,
              (system, node, it) -> new DecreesDesk(system, node, it.paxos())),
          new Kind<>(
              CoordinationDesk.ENDPOINTS,
              it -> CoordinationDesk.LIMIT,
              (system, node, it) ->
                  new CoordinationDesk(
                      system, node, it.coordination().patience(), it.ringChanges())),
          small(
              AccountsDesk.ENDPOINTS,
              (system, node, it) ->
                  new AccountsDesk(system, node, it.accounts(), it.twoPhase().patience())),
          small(OutboxDesk.ENDPOINTS, (system, node, it) -> new OutboxDesk(system)),
          small(
              GroupsDesk.ENDPOINTS,
              (system, node, it) ->
                  new GroupsDesk(system, node, List.copyOf(it.groups().keySet()))));

  private Desks() {}

  private static <D> Kind<D> small(List<Endpoint<D>> endpoints, Maker<D> maker) {
    return new Kind<>(endpoints, settings -> BodyLimit.SMALL, maker);
  }

  /** Returns all endpoints of a node, except those about its Pekko cluster. */
  public static Endpoints of(ActorSystem<?> system, NodeContext node, DeskSettings settings) {
    var endpoints = Endpoints.none();
    for (Kind<?> kind : ALL) {
      endpoints = kind.open(endpoints, system, node, settings);
    }
    return endpoints;
  }

  /** Returns a one-line summary of each of those endpoints. */
  public static List<String> listed() {
    return ALL.stream().flatMap(kind -> kind.endpoints().stream()).map(Object::toString).toList();
  }

  private static BodyLimit limit(StoreSettings store) {
    return limit(store.maxValueBytes(), 1, "troupe.store.max-value-bytes");
  }

  private static BodyLimit limit(RegistersSettings registers) {
    return limit(registers.maxValueBytes(), 2, "troupe.registers.max-value-bytes");
  }

  private static BodyLimit limit(int bytes, int values, String key) {
    return BodyLimit.ofTexts(
        (long) values * bytes, "a value has at most %d bytes in UTF-8 (%s)".formatted(bytes, key));
  }
}
