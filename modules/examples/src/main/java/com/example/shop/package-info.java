/** A sharded, event-sourced shop without a database server. Start reading at {@code Shop}. */
package com.example.shop;
