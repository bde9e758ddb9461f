/** The programs of the page <i>Calling other systems</i>. */
package com.example.guides.calling;
