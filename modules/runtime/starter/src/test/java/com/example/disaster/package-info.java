/** Measures backups and restores of an application on real JVMs: {@code scripts/restore-drill}. */
package com.example.disaster;
