/** {@code troupe log}: offline tools for a journal's files. */
package dev.troupe.cli.log;
