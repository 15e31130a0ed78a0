/** Reads and prints JSON, with exact numbers and within the limits. */
package io.ottla.formats.json.text;
