/**
 * The programs of Troupe's manual, one package for each guide. All of them sell the shop's orders.
 */
package com.example.guides;
