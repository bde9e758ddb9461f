/** The program of the page <i>Your first saga</i>. */
package com.example.guides.firstsaga;
