/** The programs of the page <i>Sagas</i>. */
package com.example.guides.sagas;
