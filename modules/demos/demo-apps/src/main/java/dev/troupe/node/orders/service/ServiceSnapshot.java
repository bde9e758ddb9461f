package dev.troupe.node.orders.service;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.Sessions;
import dev.troupe.node.orders.service.Service.Entry;
import dev.troupe.node.orders.service.Service.Step;
import dev.troupe.node.orders.service.Service.TakenOn;
import java.util.List;

/**
 * The snapshot of a service. It is a copy, because the state keeps changing while it is saved.
 *
 * @param tombstones the steps that were compensated before they were performed
 */
record ServiceSnapshot(
    List<Entry> entries,
    List<Step> tombstones,
    List<TakenOn> underWay,
    List<Sessions.Entry<Answer>> answers,
    List<RequestKey> floors)
    implements Wire {}
