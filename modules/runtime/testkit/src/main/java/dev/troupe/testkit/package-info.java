/**
 * Unit tests on the real extensions: {@link dev.troupe.testkit.TroupeTestKit}. Tests of actor
 * protocols on manual time: {@link dev.troupe.testkit.ProtocolTestKit}.
 */
@NullMarked
package dev.troupe.testkit;

import org.jspecify.annotations.NullMarked;
