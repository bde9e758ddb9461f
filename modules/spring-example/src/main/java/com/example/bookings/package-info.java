/** Holds seats for a week, and sells them when the guest confirms. */
@NullMarked
package com.example.bookings;

import org.jspecify.annotations.NullMarked;
