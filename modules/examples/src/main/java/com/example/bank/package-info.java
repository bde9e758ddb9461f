/** A small event-sourced bank in plain Pekko. The script {@code bank.conf} tests it. */
@NullMarked
package com.example.bank;

import org.jspecify.annotations.NullMarked;
