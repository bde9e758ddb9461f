/**
 * <b>Replicated State</b>: a plain Java value that all members of a group hold alike. Define its
 * requests and replies as records ({@link dev.troupe.consensus.state.Ask}), implement {@link
 * dev.troupe.consensus.state.ReplicatedState}, and start it with {@link
 * dev.troupe.consensus.state.StateGroup}.
 *
 * <p><b>Guarantees.</b> A change is applied at most once, and its outcome says whether it was
 * applied or that this is unknown. A query sees all changes that were acknowledged before it began.
 * A waiting query ({@code Awaited}) is answered when it has a result, across changes of leader. A
 * request or a reply that exceeds a size limit is rejected with the name of the limit.
 *
 * <p><b>Time.</b> Things expire by the group time, which the log's entries carry.
 *
 * <p><b>Persistence.</b> Changes are stored in the log and images in snapshots, either as CBOR
 * under the names of their records ({@link dev.troupe.consensus.state.CborForm}) or in the state's
 * own format.
 *
 * <p><b>Not guaranteed.</b> Surviving an exception in {@code apply}. It stops every member that
 * applies the change.
 */
package dev.troupe.consensus.state;
