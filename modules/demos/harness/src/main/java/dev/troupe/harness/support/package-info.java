/** The JSON mapper and HTTP client settings that all tools share. */
package dev.troupe.harness.support;
