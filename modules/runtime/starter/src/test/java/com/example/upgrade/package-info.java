/**
 * What {@code scripts/rolling-upgrade --application} runs. It compiles this package against the
 * older build, so use only the API of commit 8d105fb8.
 */
package com.example.upgrade;
