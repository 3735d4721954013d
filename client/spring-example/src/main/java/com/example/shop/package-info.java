/** A shop that books the payments of each customer in order, on any number of replicas. */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
