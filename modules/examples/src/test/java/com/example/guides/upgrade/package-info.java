/** The upgrade test of the manual's page on the simulation. */
package com.example.guides.upgrade;
