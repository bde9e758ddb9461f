/** {@code troupe mutants}: the options of {@link dev.troupe.mutants}. */
package dev.troupe.cli.mutation;
