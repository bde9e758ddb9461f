/** What several commands share: paths, option converters and terminal output. */
package dev.troupe.cli.support;
