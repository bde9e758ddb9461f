/**
 * Settings are read once at startup, and an invalid value is rejected with an error that names its
 * key.
 *
 * <p>Unknown keys under {@code troupe} are rejected too, as soon as any setting is read: see {@link
 * dev.troupe.core.settings.KnownKeys}. Keep your own keys outside {@code troupe}.
 *
 * <p>A setting that was renamed is accepted under both names: see {@link
 * dev.troupe.core.settings.RenamedSettings}.
 */
package dev.troupe.core.settings;
