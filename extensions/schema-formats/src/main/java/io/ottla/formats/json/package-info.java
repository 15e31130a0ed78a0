/**
 * JSON Schema, in the drafts 4, 6, 7, 2019-09 and 2020-12.
 *
 * <pre>
 * text ──► link ──► model: a graph of rules, without drafts and addresses ──► compare: compatibility
 *                                                                        └──► check: records, by networknt
 * </pre>
 *
 * Only {@code link} sees addresses, and it looks them up among the given texts and the schemas of the drafts. So
 * nothing is ever loaded from outside.
 */
package io.ottla.formats.json;
