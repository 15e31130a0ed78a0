/** The files in one broker's bin: which go in, for how long they stay, and how they become logs again. */
package io.ottla.broker.bin.shelf;
