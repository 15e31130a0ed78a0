/**
 * The examples of {@code docs/applications.md}, and their tests. The page has each method of the classes {@code
 * *Example} word for word.
 */
package io.ottla.junit.manual;
