/** {@code troupe run}: runs a scenario once, sweeps its seeds, or shrinks a failure. */
package dev.troupe.cli.run;
