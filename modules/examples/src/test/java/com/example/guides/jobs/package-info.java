/** The programs of the page <i>Jobs</i>. */
package com.example.guides.jobs;
