/** Internal. The idioms of Pekko's typed API that Troupe's actors share. */
package dev.troupe.core.actor;
