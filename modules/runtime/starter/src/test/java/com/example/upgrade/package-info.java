/**
 * What {@code scripts/rolling-upgrade} runs. It compiles this package against the older build, so
 * use only the API of the oldest version that allows a rolling upgrade.
 */
package com.example.upgrade;
