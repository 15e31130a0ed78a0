/**
 * Checks that the broker, and the modules that it uses, have the structure that docs/architecture.md describes.
 */
package io.ottla.architecture;
