/** The programs of the guide "Shared state": a key, a lock, a state machine and the store. */
package com.example.guides.state;
