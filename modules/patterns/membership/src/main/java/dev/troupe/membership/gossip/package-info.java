/**
 * <b>Gossip Dissemination</b> and gossip-based membership (Demers et al., "Epidemic algorithms for
 * replicated database maintenance", PODC 1987; van Renesse et al., "Efficient reconciliation and
 * flow control for anti-entropy protocols", LADIS 2008, the Scuttlebutt of Cassandra; Das, Gupta
 * and Motivala, "SWIM", DSN 2002; Joshi, <i>Gossip Dissemination</i>).
 *
 * <p><b>The problem.</b> Every member must learn the member list and each member's metadata, with
 * ten nodes or ten thousand, over a network with loss and partitions, without a coordinator, and
 * with bounded bandwidth.
 *
 * <p><b>Guarantees.</b>
 *
 * <ul>
 *   <li>A member's update reaches all connected members in a number of hops that is logarithmic in
 *       the cluster size. After a partition, both sides converge again if the partition was shorter
 *       than {@code tombstone-ttl} or each side has a contact.
 *   <li>Each member's {@link dev.troupe.membership.gossip.Entry} has a single writer, so merging
 *       keeps the newer entry, and views converge in any message order. Stale gossip cannot
 *       resurrect a departed member; it can only return by itself, with a newer incarnation.
 *   <li>A member is marked as failed only when several others accuse it at the same time, and it
 *       does not refute that within {@code suspicion-timeout}. A member whose process refuses
 *       connections gets no such time. In either case, a node removes a member only after its own
 *       pings have failed, so members that can reach each other keep each other.
 *   <li>{@code signatures} selects the trust model. With a shared key, outsiders can neither forge
 *       nor replay a message. With per-member Ed25519 keys, no member can change, fail or remove
 *       another's entry by forging, omitting or replaying gossip, unless {@code accusers} members
 *       collude. Rejections are counted by {@link dev.troupe.membership.gossip.Refusal}.
 *   <li>A node sends at most ten times its {@code bytes-per-second} in any ten seconds, and no
 *       message larger than {@code max-message-bytes}. Only its acks to members that are about to
 *       remove it are exempt.
 * </ul>
 *
 * <p><b>Not guaranteed.</b> Agreement at any given moment; use a quorum for that ({@code
 * dev.troupe.consensus}). Detecting a failure when fewer than {@code accusers} members are left to
 * accuse, as when most members vanish at once; a small cluster does, after a minute. A live member
 * that was marked as failed finds out and rejoins by itself.
 *
 * <p>By default nothing is signed, and any sender can write any entry. Gossip is never encrypted.
 * With per-member keys, a malicious member can still lie about itself (even differently to
 * different peers), accuse others repeatedly (they refute it), withhold gossip, and send more than
 * can be verified. Accusations that {@code accusers} honest members made at about the same time
 * fail a member even if some were withdrawn and a malicious member replays them; the victim then
 * rejoins. A message that was delayed but not replayed is accepted as current. A member that
 * restarts without its journal and with a clock behind its previous incarnation's is ignored until
 * it has been marked as failed and learns of that. Clocks that differ by more than {@code
 * clock-tolerance} keep new members from accepting each other, and accusations from adding up.
 *
 * <p><b>How it works.</b> Start reading at {@code GossipState}, which names the parts of SWIM. A
 * node pushes each update (rumour) at once to {@code fan-out} random members, who push it on. In
 * every period, it also opens an exchange with that many, or less often while nothing changes. A
 * push and an opening carry the fingerprint of the node's view and its rumours. If the peer's view
 * then has the same fingerprint, the exchange ends. Otherwise the peer replies with its own
 * rumours. If the views still differ, the two compare ranges of hashed ids, sixteen subranges at a
 * time, down to small ranges whose versions they list. Steps are stateless, so a lost message costs
 * one exchange. When many ranges differ, only a few are split per exchange, and openings leave half
 * of the budget for replies, so that exchanges can finish. Results of a comparison are not spread
 * as rumours, and neither are accusations beyond those needed to fail a member. Tombstones are not
 * compared. They are sent to peers that still list the member, so nodes can expire them at
 * different times.
 *
 * <p><b>Why ranges.</b> {@code modules/quality/benchmarks/results/rumour.tsv} compares them with a
 * list of all versions and with ten-bit Bloom filters that are salted per exchange. With 10,000
 * members and ten differences, ranges take a sixteenth of the list's bytes and a quarter of the
 * filters', in seven messages instead of three. With no differences they take one message of 130
 * bytes, and filters take 25 KB. With 1 to 10 differences among 100 members, or 10 to 90 among
 * 1,000, filters are up to a third cheaper (a few hundred bytes), but may need another exchange.
 * Rumours usually leave no differences, which favors ranges.
 *
 * <p><b>Signatures</b> travel with what they sign, so relays need not be trusted. An entry is
 * signed by its origin, and an accusation by its accuser. A DOWN entry has no signature; it is
 * valid if it contains enough accusations from distinct accusers, made at about the same time. A
 * signature covers the whole statement ({@code Statement}), a timestamp and the key's name. Entries
 * that would change nothing are not verified, and nothing is verified twice. A stale entry is
 * recognized by its version or, once its tombstone has expired, by its timestamp: every member
 * signs its entry again within a quarter of {@code tombstone-ttl}, and entries older than a
 * tombstone's lifetime are rejected. Each message is also authenticated, for one receiver and with
 * an increasing sequence number, so only members can cause verification work. A probe reply that a
 * proxy forwards is signed by the target, over an unpredictable probe number. An Ed25519 signature
 * adds about 80 bytes to an entry or accusation, and the envelope adds up to 120 bytes to a
 * message.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.membership.gossip.Gossip}: {@code Subscribe} delivers the
 * {@code Membership} and every {@code Changed} entry, and {@code GetMembership} replies once.
 * {@code GetTraffic} returns counters. {@code Describe} and {@code Leave} update this node's entry,
 * and {@code UseKeys} changes its keys at run time. Members exchange {@code Exchange}, {@code
 * Probe}, {@code ProbeFor} and {@code Alive}. Lost, duplicated and delayed messages are harmless.
 *
 * <p><b>Trace.</b> {@code member-suspected} on the accuser; {@code member-failed} on each member
 * that concludes a failure itself; {@code refuted} on the accused; {@code gossip-traffic} every ten
 * seconds, with messages and bytes sent, messages withheld, and rejections by reason; {@code
 * gossip-refused} with reason, sender and origin, for the first eight rejections in every ten
 * seconds, and {@code gossip-rejections} with their number by reason; {@code gossip-stored} with
 * the highest join position, when an event is durable; {@code gossip-not-stored} when the journal
 * starts to fail.
 *
 * <p><b>Persisted.</b> With {@code GossipKeeper.persistent}, an event in {@code
 * troupe.gossip-journal} for each change of the incarnation, the highest join position, or the
 * names of up to 32 members. Entries would be stale after a restart. A member starts without
 * waiting for the disk, with the wall-clock time in milliseconds as its incarnation, and raises
 * that above the stored one, and above its old entry in other views.
 *
 * <p>If the disk is full or fails, the member logs a warning and keeps running. A member that
 * starts without its folder, with that of another node, or without {@code troupe-journal} on the
 * class path needs a running contact. An old copy of its own folder does no harm: the member also
 * tries the nodes that are stored there, for up to {@code tombstone-ttl}.
 *
 * <p><b>Settings.</b> {@code troupe.gossip} in {@code reference.conf}.
 *
 * <p><b>Scenarios.</b> {@code rumour}, {@code churn}, {@code poison}.
 */
package dev.troupe.membership.gossip;
