/**
 * What {@code scripts/rolling-upgrade --application} runs. It compiles this package against the
 * older build, so use only the API of version 0.3.
 */
package com.example.upgrade;
