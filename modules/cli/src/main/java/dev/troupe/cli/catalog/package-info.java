/** {@code troupe patterns} and {@code troupe list}: the catalogs of patterns and scenarios. */
package dev.troupe.cli.catalog;
