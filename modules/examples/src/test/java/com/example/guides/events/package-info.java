/** The programs of the guide "Events": an entity, its outbox and its view. */
package com.example.guides.events;
