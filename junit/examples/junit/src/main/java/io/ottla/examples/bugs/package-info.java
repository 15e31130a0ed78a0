/** Small applications with a common bug each, beside the mended form. Both forms pass tests without faults. */
package io.ottla.examples.bugs;
