/** Turns the JSON of a schema and its imports into the model: it knows the drafts, checks keywords and resolves references. */
package io.ottla.formats.json.link;
