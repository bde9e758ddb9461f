/** The programs of the manual's page on the simulation. */
package com.example.guides.simulation;
