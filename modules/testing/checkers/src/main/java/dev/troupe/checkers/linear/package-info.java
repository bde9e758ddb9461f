/**
 * Linearizability: is there an order of the concurrent calls that explains every response?
 *
 * <p>{@link dev.troupe.checkers.linear.Linearizability} reports broken only if no such order
 * exists, holds only if one does, and unknown if it reaches its {@link
 * dev.troupe.checkers.linear.Limits}. A call of unknown outcome may take effect at any later time,
 * or never. A counterexample is itself not linearizable, and is minimal: removing any call, or any
 * acquire together with its release, would change the reason.
 *
 * <p>A {@link dev.troupe.checkers.linear.Model} is the sequential specification of an object, and
 * {@link dev.troupe.checkers.linear.LinearModels} has the built-in ones. {@link
 * dev.troupe.checkers.linear.Overlaps} counts concurrent calls. Internally, {@code Search} looks
 * for an order, {@code Reduction} minimizes a history that has none, and {@code Explanation}
 * describes the result.
 *
 * <p>The functions and values are Jepsen's:
 *
 * <table>
 *   <caption>Models, functions, values</caption>
 *   <tr><td>register<td>{@code write v}, {@code read → v}
 *   <tr><td>cas-register<td>also {@code cas [old new]}; an answer {@code false} means "not old"
 *   <tr><td>registers<td>{@code txn [["r" k v] ["w" k v]]}, answered by the same with reads filled in
 *   <tr><td>map<td>{@code put v}, {@code append v}, {@code get → v}, each of a key: {@code [key v]}
 *   <tr><td>queue<td>{@code enqueue v}, {@code dequeue → v}, null when empty
 *   <tr><td>log<td>{@code append v → {"offset":n}} or null; {@code read {"offset":n} → v}; {@code
 *       read → [v …]}
 *   <tr><td>set<td>{@code add v}, {@code remove v}, {@code contains v → true | false}, {@code read →
 *       [v …]}
 *   <tr><td>mutex<td>{@code acquire}, {@code release}
 *   <tr><td>owned-mutex<td>the same; only the process that acquired may release
 * </table>
 *
 * <p>To check several objects in one history, write every value as {@code [key value]} or {@code
 * {"key":key,"value":value}}. Registers and maps start as null unless an initial value is given.
 * The invocation of a read may already contain its result. A function or value that the model does
 * not support causes a {@link dev.troupe.checkers.history.HistoryException}, which names the
 * operation.
 *
 * <p><b>Sources.</b> Herlihy and Wing, "Linearizability" (1990). Wing and Gong, "Testing and
 * verifying concurrent objects" (1993). Lowe, "Testing for linearizability" (2017). Zeller and
 * Hildebrandt, "Simplifying and isolating failure-inducing input" (2002). Baker, "Shallow binding
 * makes functional arrays fast" (1991). The values are those of Jepsen's Knossos.
 */
package dev.troupe.checkers.linear;
