/** The programs of the manual's page on the test kits. */
package com.example.guides.testkits;
