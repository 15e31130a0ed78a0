/** The contract between the registry and a format of schemas, and the limits that hold for all formats. */
package io.ottla.registry.format;
