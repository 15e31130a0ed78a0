/** A schema as a graph of rules. Drafts, addresses and annotations are gone, and a {@code $ref} is an edge. */
package io.ottla.formats.json.model;
