/** Lists, purges and undeletes, as a client of the cluster. The commands and the console share this code. */
package io.ottla.broker.bin.undelete;
