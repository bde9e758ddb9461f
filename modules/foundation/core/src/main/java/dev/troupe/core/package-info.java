/**
 * Types that every protocol needs: the marker interface of remote messages, and byte values.
 *
 * <p><b>Public API.</b> In all Troupe libraries, programs may rely on everything that is public and
 * not marked {@code @API(status = INTERNAL)}. It stays available and works as documented. Anything
 * marked, whether on the member, its class or its package, is public only for other Troupe modules.
 */
package dev.troupe.core;
