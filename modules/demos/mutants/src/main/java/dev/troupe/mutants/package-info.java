/**
 * Mutation testing with chosen mutants: realistic bugs, each of which a named test or sweep must
 * catch. It shows that the tests can fail.
 *
 * <p><b>Guarantee.</b> A mutant counts as {@code caught} only if its killer passes on the
 * unmodified code and fails with the patch, through a failed test or a broken check. A killer that
 * is missing, has no tests, does not link or times out proves nothing.
 *
 * <p><b>Classes.</b>
 *
 * <ul>
 *   <li>{@link dev.troupe.mutants.Mutant} is a patch with its header. {@link
 *       dev.troupe.mutants.MutantCatalog} finds the patches in {@code src/test/mutants/PATTERN/} of
 *       each module, and {@link dev.troupe.mutants.MutantFile} parses them.
 *   <li>{@link dev.troupe.mutants.MutantCompiler} compiles a mutant into a scratch directory; the
 *       modules are never modified.
 *   <li>{@link dev.troupe.mutants.TestKiller} and {@link dev.troupe.mutants.SweepKiller} run a
 *       {@link dev.troupe.mutants.Killer} in a child JVM, with the class path and flags of its
 *       {@link dev.troupe.mutants.BuiltModule}.
 *   <li>{@link dev.troupe.mutants.MutantRunner} combines these steps into a {@link
 *       dev.troupe.mutants.Verdict}, and {@link dev.troupe.mutants.Table} formats it.
 * </ul>
 *
 * <p><b>Errors.</b> {@link dev.troupe.mutants.MutantException} names the patch and its problem.
 *
 * <p><b>Source.</b> DeMillo, Lipton and Sayward, "Hints on Test Data Selection", Computer 11(4),
 * 1978. Here the mutants are written individually instead of generated.
 */
package dev.troupe.mutants;
