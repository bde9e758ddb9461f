/** The programs of the page <i>Changing your application</i>. */
package com.example.guides.changing;
