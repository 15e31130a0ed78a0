/** Reads and writes JSON, for the small files of a data folder. The console and the logins with tokens use it too. */
package io.ottla.storage.json;
