/** The program {@code bench/schemas}: what the schema registry costs when it is full, when it validates, when the console searches, and when it is off. */
package io.ottla.bench.schemas;
