/** The saga of the README, and its test. */
package com.example.guides.readme;
