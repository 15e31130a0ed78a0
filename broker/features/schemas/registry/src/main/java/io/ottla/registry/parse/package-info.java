/** Gives schemas, with all that they refer to, to their formats, and keeps the results that are in use. */
package io.ottla.registry.parse;
