/** The regular expressions of schemas, with a bound on the work of each match. */
package io.ottla.formats.json.pattern;
