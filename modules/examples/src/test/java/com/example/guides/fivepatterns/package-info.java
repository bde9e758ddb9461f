/** The examples of the pages on heartbeats, phi, gossip, hinted handoff and sagas. */
package com.example.guides.fivepatterns;
