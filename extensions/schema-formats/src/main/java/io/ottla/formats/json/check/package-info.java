/**
 * Checks values with networknt's validator. It gets one node at a time, written in draft 2020-12, with a gate in the
 * place of each subschema. So it sees no address, and each step into a subschema is counted.
 */
package io.ottla.formats.json.check;
